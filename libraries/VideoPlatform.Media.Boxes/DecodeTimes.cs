namespace VideoPlatform.Media.Boxes;

/// <summary>
/// Assigns decode times to the samples of one closed group of pictures.
/// <para>
/// B-frames are decoded before they are shown, so decoding must run ahead of presentation. The usual solutions shift something: a constant
/// delay starts video late against audio, players disagree on edit lists, and with negative composition offsets ffmpeg's demuxer shifts
/// every timestamp by the largest offset seen.
/// </para>
/// <para>
/// Here nothing shifts. The first sample is decoded when it is shown. The next few follow at less than a frame's distance until decoding is
/// far enough ahead. The last one lasts until the next segment starts. So tfdt is the presentation start, composition offsets are never
/// negative, and the durations add up to the segment's.
/// </para>
/// </summary>
internal static class DecodeTimes
{
    /// <param name="presentation">Presentation times in decode order. All differ, and the earliest comes first.</param>
    /// <param name="start">Decode time of the first sample, at most its presentation time.</param>
    /// <returns>Strictly increasing, each at most the sample's presentation time.</returns>
    public static long[] Assign(ReadOnlySpan<long> presentation, long start)
    {
        var count = presentation.Length;
        var sorted = presentation.ToArray();
        Array.Sort(sorted);

        // The number of samples by which decoding must run ahead of presentation. It is a count, not a time: a single long-lasting picture
        // would otherwise move all decode times so far ahead that ffmpeg takes it for a discontinuity.
        var lead = 0;
        for (var i = 0; i < count; i++)
        {
            lead = Math.Max(lead, i - Array.BinarySearch(sorted, presentation[i]));
        }

        var latest = new long[count];
        for (var i = count - 1; i >= 0; i--)
        {
            latest[i] = i == count - 1 ? presentation[i] : Math.Min(presentation[i], latest[i + 1] - 1);
        }

        var ramp = Math.Max(1, lead);
        while (ramp < count && sorted[ramp - lead] - start < ramp)
        {
            ramp++;
        }

        var decode = new long[count];
        for (var i = 0; i < count; i++)
        {
            var wanted =
                i >= ramp ? sorted[i - lead]
                : ramp == count ? start + i
                : start + (i * (sorted[ramp - lead] - start) / ramp);
            decode[i] = i == 0 ? start : Math.Max(decode[i - 1] + 1, Math.Min(wanted, latest[i]));
        }
        return decode;
    }
}
