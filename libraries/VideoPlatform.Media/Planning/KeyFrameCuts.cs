namespace VideoPlatform.Media.Planning;

/// <summary>Chooses among a source's key frames those that give segments nearest to the target length.</summary>
internal static class KeyFrameCuts
{
    /// <summary>Twice 6 s admits x264's default of 250 frames at 24 a second, and a short remainder.</summary>
    public const double MaxPart = 2;

    /// <summary>A shorter segment is little more than its key frame, and would inflate the playlist's peak bit rate.</summary>
    private const double MinPart = 0.16;

    /// <summary>One long segment raises the target duration of the whole playlist.</summary>
    private const double LongWeight = 4;

    /// <summary>A viewer waits for the first segment.</summary>
    private const double LongFirstWeight = 100;

    /// <param name="ticks">The increasing times of the key frames, and then the end.</param>
    /// <returns>Indexes of the chosen times, with the first and the last. <see langword="null"/> if they are too far apart.</returns>
    public static List<int>? Choose(IReadOnlyList<long> ticks, double segmentSeconds)
    {
        var best = new (double Cost, int Previous)[ticks.Count];
        for (var end = 1; end < ticks.Count; end++)
        {
            best[end].Cost = double.PositiveInfinity;
            for (var start = end - 1; start >= 0 && PartOf(start, end) is var part and <= MaxPart; start--)
            {
                var weight = start == 0 ? LongFirstWeight : LongWeight;
                var cost = best[start].Cost + (Math.Pow(part - 1, 2) * (part > 1 ? weight : 1));
                if (cost < best[end].Cost && (part >= MinPart || end - start == ticks.Count - 1))
                {
                    best[end] = (cost, start);
                }
            }
        }

        List<int> chosen = [ticks.Count - 1];
        while (chosen[^1] > 0)
        {
            chosen.Add(best[chosen[^1]].Previous);
        }
        chosen.Reverse();
        return double.IsFinite(best[^1].Cost) ? chosen : null;

        double PartOf(int start, int end) => VideoPlan.SecondsOf(ticks[end] - ticks[start]) / segmentSeconds;
    }
}
