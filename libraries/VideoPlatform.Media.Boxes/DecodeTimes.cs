namespace VideoPlatform.Media.Boxes;

/// <summary>
/// Assigns decode times so that each sample lasts until the next one is shown (ADR 63). In MP4, a sample's duration is also the distance to
/// the next decode time, and browsers take it for the time on screen.
/// </summary>
internal static class DecodeTimes
{
    /// <param name="presentation">Presentation times in decode order.</param>
    /// <param name="start">
    /// Decode time of the first sample. If it is not far enough ahead for the B-frames, samples are shortened until it is, because ffmpeg
    /// and GStreamer shift a whole track by its negative composition offsets.
    /// </param>
    /// <param name="others">When other samples are shown: the one that follows all of these, and any that lie between them.</param>
    /// <returns>Strictly increasing, each at most the sample's presentation time.</returns>
    public static long[] Assign(ReadOnlySpan<long> presentation, long start, params ReadOnlySpan<long> others)
    {
        var count = presentation.Length;
        long[] shown = [.. presentation, .. others];
        Array.Sort(shown);

        var latest = new long[count];
        for (var i = count - 1; i >= 0; i--)
        {
            latest[i] = i == count - 1 ? presentation[i] : Math.Min(presentation[i], latest[i + 1] - 1);
        }

        var decode = new long[count];
        decode[0] = start;
        for (var i = 1; i < count; i++)
        {
            var duration = shown[Array.BinarySearch(shown, presentation[i - 1]) + 1] - presentation[i - 1];
            decode[i] = Math.Max(decode[i - 1] + 1, Math.Min(decode[i - 1] + duration, latest[i]));
        }
        return decode;
    }

    /// <summary>Returns the largest gap or overlap in presentation order, also at both ends of the span that they must fill.</summary>
    public static long Misfit(IEnumerable<RunEntry> samples, long start, long end)
    {
        var (misfit, reached) = (0L, start);
        foreach (var (presentation, duration) in samples.Select(sample => (sample.Decode + sample.Composition, sample.Duration)).Order())
        {
            (misfit, reached) = (Math.Max(misfit, Math.Abs(presentation - reached)), presentation + duration);
        }
        return Math.Max(misfit, Math.Abs(end - reached));
    }
}
