namespace Lifecycle.Store.Analytics;

/// <summary>Sums of beacons. They are stored as one array, so a new counter must come last.</summary>
public sealed class ViewingCounts
{
    /// <summary>Retention is counted in hundredths of a version.</summary>
    public const int PartCount = 100;

    private const int FirstStartup = 6;
    private const int FirstPart = FirstStartup + 6;

    /// <summary>The upper bounds of all classes of <see cref="Startups"/> but the last.</summary>
    public static ReadOnlySpan<int> StartupBoundsMs => [250, 500, 1000, 2000, 5000];

    public ref long Views => ref Values[0];

    public ref long EmbeddedViews => ref Values[1];

    public ref long WatchedMs => ref Values[2];

    public ref long StartupMs => ref Values[3];

    public ref long Rebuffers => ref Values[4];

    public ref long RebufferMs => ref Values[5];

    /// <summary>Views by the time until their first frame.</summary>
    public Span<long> Startups => Values.AsSpan(FirstStartup..FirstPart);

    /// <summary>For each hundredth, the views that played some of it.</summary>
    public Span<long> Parts => Values.AsSpan(FirstPart, PartCount);

    internal long[] Values { get; init; } = new long[FirstPart + PartCount];

    public static ViewingCounts Sum(IEnumerable<ViewingCounts> all)
    {
        ViewingCounts sum = new();
        foreach (var counts in all)
        {
            for (var i = 0; i < sum.Values.Length; i++)
            {
                sum.Values[i] += counts.Values[i];
            }
        }

        return sum;
    }
}
