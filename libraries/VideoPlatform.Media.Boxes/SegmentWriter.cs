using System.Buffers;

namespace VideoPlatform.Media.Boxes;

/// <summary>Writes one CMAF segment: a moof with one track and one run, and its mdat.</summary>
internal static class SegmentWriter
{
    private const uint SyncFlags = 0x0200_0000;
    private const uint NonSyncFlags = 0x0101_0000;
    private const uint DefaultBaseIsMoof = 0x02_0000;
    private const uint Version1 = 1 << 24;

    /// <param name="sequence">Starts at 1.</param>
    /// <param name="samples">In decode order. In a video segment only the first is a sync sample.</param>
    /// <param name="end">End of the last sample, which is the next segment's decode time.</param>
    /// <returns>The segment, and the number of bytes up to the end of its first sample.</returns>
    public static (ReadOnlyMemory<byte> Content, long FirstSampleEnd) Write(
        uint trackId,
        uint sequence,
        IReadOnlyList<Sample> samples,
        ReadOnlySpan<long> decode,
        long end
    )
    {
        var allSync = samples.All(sample => sample.IsSync);
        var composed = !decode.SequenceEqual(samples.Select(sample => sample.Presentation).ToArray());
        var runFlags = 0x1u | 0x100 | 0x200 | (allSync ? 0u : 0x4) | (composed ? 0x800u : 0);
        List<uint> run = allSync ? [] : [samples[0].IsSync ? SyncFlags : NonSyncFlags];
        for (var i = 0; i < samples.Count; i++)
        {
            run.Add(checked((uint)((i + 1 < samples.Count ? decode[i + 1] : end) - decode[i])));
            run.Add((uint)samples[i].Data.Length);
            if (composed)
            {
                run.Add(checked((uint)(samples[i].Presentation - decode[i])));
            }
        }

        var mfhd = Box.Write("mfhd", Box.Fields(0, sequence));
        var tfhd = Box.Write("tfhd", Box.Fields(DefaultBaseIsMoof | 0x20, trackId, allSync ? SyncFlags : NonSyncFlags));
        var tfdt = Box.Write("tfdt", Box.Fields(Version1, (uint)(decode[0] >> 32), (uint)decode[0]));
        var dataLength = samples.Sum(sample => sample.Data.Length);
        var head = Head(dataOffset: Head(0).Length);
        var output = new ArrayBufferWriter<byte>(head.Length + dataLength);
        output.Write(head);
        foreach (var sample in samples)
        {
            output.Write(sample.Data.Span);
        }
        return (output.WrittenMemory, head.Length + samples[0].Data.Length);

        byte[] Head(int dataOffset)
        {
            var trun = Box.Write("trun", Box.Fields([runFlags, (uint)samples.Count, (uint)dataOffset, .. run]));
            return [.. Box.Write("moof", [.. mfhd, .. Box.Write("traf", [.. tfhd, .. tfdt, .. trun])]), .. Box.Header("mdat", dataLength)];
        }
    }
}
