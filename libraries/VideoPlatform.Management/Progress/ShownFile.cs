using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Progress;

/// <summary>The part of a file that a version shows. It converts what a player has played to the file's times.</summary>
/// <param name="File">Its key, or empty for the first upload.</param>
/// <param name="Seconds">The version's length, or 0 while that is unknown.</param>
internal sealed record ShownFile(Guid VideoId, string File, SourceRange Range, double Seconds)
{
    /// <summary>SQL: the columns that <see cref="Read"/> reads, of the version <c>p</c>.</summary>
    public const string Columns = $"p.video_id, coalesce(p.source_key, ''), p.range_start, p.range_end, p.range_cuts, {SecondsSql}";

    public const string SecondsSql = "coalesce(nullif((p.media ->> 'durationSeconds')::float8, 0), 1)";

    /// <summary>Players begin a little after the start, stop a little before the end, and jump over small gaps.</summary>
    private const double SlackSeconds = 0.5;

    /// <summary>Played times are rounded to this many parts of a version, which bounds the stored ranges.</summary>
    private const int Steps = 2000;

    /// <summary>All that it shows, as an <c>int4multirange</c>.</summary>
    public string Times => TimesOf([(0, Seconds)]);

    public static ShownFile Read(NpgsqlDataReader row) => new(row.GetGuid(0), row.GetString(1), ServedRange.Read(row, 2), row.GetDouble(5));

    public static ShownFile Of(VideoDetails video)
    {
        var seconds = video.Media is { } media ? JsonSerializer.Deserialize(media, VideoJson.Default.SourceFacts)!.DurationSeconds : 0;
        return new(video.Id, video.ReplacementKey ?? "", video.Range, seconds > 0 || video.Served is null ? seconds : 1);
    }

    /// <param name="parts">A digit for each hundredth: 1 if it was played.</param>
    public string TimesOf(string parts) =>
        TimesOf(
            parts.Index().Where(part => part.Item == '1').Select(part => (part.Index * Seconds / 100, (part.Index + 1) * Seconds / 100))
        );

    /// <param name="duration">The length as the player sees it.</param>
    public string TimesOf(IEnumerable<PlayedRange> played, double duration)
    {
        List<(double From, double To)> joined = [];
        foreach (var (start, end) in played.OrderBy(range => range.Start))
        {
            var to = end >= duration - SlackSeconds ? Seconds : Math.Min(end, Seconds);
            if (joined is [.., var last] && start <= last.To + SlackSeconds)
            {
                joined[^1] = (last.From, Math.Max(last.To, to));
            }
            else if (start < to)
            {
                joined.Add((start <= SlackSeconds ? 0 : start, to));
            }
        }

        return TimesOf(joined.Select(range => (Rounded(range.From), Rounded(range.To))));

        double Rounded(double seconds) => Math.Round(seconds / Seconds * Steps, MidpointRounding.ToEven) * Seconds / Steps;
    }

    public int MillisecondsOf(double seconds) => InMilliseconds(Range.ToSource(seconds));

    /// <summary>Converts a time of the file to the nearest position in this version.</summary>
    public double PositionOf(int milliseconds) => Math.Clamp(Math.Round(Range.PositionOf(milliseconds / 1000.0), 3), 0, Seconds);

    private static int InMilliseconds(double time) => (int)Math.Round(1000 * time, MidpointRounding.ToEven);

    /// <summary>What was cut has not been played, even if the player has crossed its join.</summary>
    private string TimesOf(IEnumerable<(double From, double To)> ranges)
    {
        var times = ranges.SelectMany(range => Range.ToSource(range.From, range.To));
        return $"{{{string.Join(',', times.Select(each => $"[{InMilliseconds(each.Start)},{InMilliseconds(each.End)})"))}}}";
    }
}
