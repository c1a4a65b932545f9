using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace VideoPlatform.Media.Boxes;

/// <summary>A sample as its moof describes it.</summary>
/// <param name="Offset">From the beginning of the moof.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct RunEntry(long Decode, int Composition, uint Duration, bool IsSync, int Offset, int Size);

/// <summary>Reads fragmented MP4, one fragment at a time. Memory use is bounded by the largest fragment.</summary>
/// <param name="isLive">Whether the stream is an encoder's pipe. An incomplete box ends it, because a killed encoder leaves one.</param>
internal sealed class FragmentReader(Stream stream, bool isLive = false)
{
    /// <summary>Far above the peak of any rung. A fragment holds at most one segment, and a live one a fifth of a second.</summary>
    private long MaxBoxLength => (isLive ? 16L : 512L) << 20;

    private const uint NonSync = 0x0001_0000;

    /// <summary>The track of the fragment that was read last.</summary>
    public uint TrackId { get; private set; }

    public async Task<TrackInit> ReadInitAsync(CancellationToken ct) =>
        TrackInit.Parse(await ReadHeaderAsync(ct) ?? throw new InvalidDataException("The file has no moov box."));

    /// <returns>Everything up to the end of moov, or <see langword="null"/> if the stream ended first.</returns>
    public async Task<byte[]?> ReadHeaderAsync(CancellationToken ct)
    {
        using var init = new MemoryStream();
        while (await ReadBoxAsync(ct) is { } box)
        {
            init.Write(box.Content.Span);
            if (box.Type == "moov")
            {
                return init.ToArray();
            }
        }
        return null;
    }

    /// <returns>The samples of the next moof and mdat in decode order, or <see langword="null"/> at the end of the file.</returns>
    public async Task<IReadOnlyList<Sample>?> ReadFragmentAsync(CancellationToken ct)
    {
        while (await ReadBoxAsync(ct) is { } box)
        {
            if (box.Type != "moof")
            {
                continue;
            }
            TrackId = BinaryPrimitives.ReadUInt32BigEndian(Box.Find(box.Content, "moof/traf/tfhd").Body.Span[4..]);
            var mdat = await ReadBoxAsync(ct);
            return mdat is { Type: "mdat" } ? Samples(box.Content, mdat.Value.Content)
                : isLive ? null
                : throw new InvalidDataException("A moof box is not followed by an mdat box.");
        }
        return null;
    }

    /// <summary>Returns the samples of a segment of <see cref="SegmentWriter"/>, without copying them.</summary>
    public static List<Sample> SamplesOf(ReadOnlyMemory<byte> segment)
    {
        var length = Box.Find(segment, "moof").Length;
        return Samples(segment[..length], segment[length..]);
    }

    /// <summary>The samples of one moof and its mdat, both with their headers.</summary>
    private static List<Sample> Samples(ReadOnlyMemory<byte> moof, ReadOnlyMemory<byte> mdat) =>
        Entries(moof)
            .ConvertAll(each => new Sample(
                each.Decode + each.Composition,
                each.Duration,
                each.IsSync,
                mdat.Slice(each.Offset - moof.Length, each.Size)
            )
            {
                Composition = each.Composition,
            });

    /// <param name="moof">With its header. What follows it can be incomplete.</param>
    public static List<RunEntry> Entries(ReadOnlyMemory<byte> moof)
    {
        var traf = Box.Find(moof, "moof/traf").Body;
        var defaults = Defaults(Box.Find(traf, "tfhd").Body.Span);
        var tfdt = Box.Find(traf, "tfdt").Body.Span;
        var decode = tfdt[0] == 1 ? BinaryPrimitives.ReadInt64BigEndian(tfdt[4..]) : BinaryPrimitives.ReadUInt32BigEndian(tfdt[4..]);

        var samples = new List<RunEntry>();
        foreach (var trun in Box.Enumerate(traf).Where(box => box.Type == "trun"))
        {
            decode = AddRun(trun.Body.Span, defaults, decode, samples);
        }
        return samples;
    }

    private static long AddRun(
        ReadOnlySpan<byte> trun,
        (uint Duration, uint Size, uint Flags) defaults,
        long decode,
        List<RunEntry> samples
    )
    {
        var flags = Next(ref trun) & 0xFF_FFFF;
        var count = Next(ref trun);
        var offset = (flags & 0x1) != 0 ? (int)Next(ref trun) : throw new InvalidDataException("A trun box has no data offset.");
        var firstFlags = (flags & 0x4) != 0 ? Next(ref trun) : (uint?)null;
        for (var i = 0; i < count; i++)
        {
            var duration = (flags & 0x100) != 0 ? Next(ref trun) : defaults.Duration;
            var size = (int)((flags & 0x200) != 0 ? Next(ref trun) : defaults.Size);
            var sampleFlags =
                (flags & 0x400) != 0 ? Next(ref trun)
                : i == 0 && firstFlags is { } first ? first
                : defaults.Flags;
            var composition = (flags & 0x800) != 0 ? (int)Next(ref trun) : 0;
            samples.Add(new(decode, composition, duration, (sampleFlags & NonSync) == 0, offset, size));
            decode += duration;
            offset += size;
        }
        return decode;
    }

    private static (uint Duration, uint Size, uint Flags) Defaults(ReadOnlySpan<byte> tfhd)
    {
        var flags = Next(ref tfhd) & 0xFF_FFFF;
        tfhd = tfhd[(4 + ((flags & 0x1) != 0 ? 8 : 0) + ((flags & 0x2) != 0 ? 4 : 0))..];
        return (
            (flags & 0x8) != 0 ? Next(ref tfhd) : 0,
            (flags & 0x10) != 0 ? Next(ref tfhd) : 0,
            (flags & 0x20) != 0 ? Next(ref tfhd) : 0
        );
    }

    private static uint Next(ref ReadOnlySpan<byte> fields)
    {
        var value = BinaryPrimitives.ReadUInt32BigEndian(fields);
        fields = fields[4..];
        return value;
    }

    /// <summary>Reads the next box, including its header.</summary>
    private async Task<(string Type, ReadOnlyMemory<byte> Content)?> ReadBoxAsync(CancellationToken ct)
    {
        var start = new byte[8];
        var read = await stream.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, ct);
        if (read == 0 || (isLive && read < start.Length))
        {
            return null;
        }
        var header = BoxHeader.Parse(start.AsSpan(0, read), isLive ? -1 : stream.Length - stream.Position + read);
        if (header.Length > MaxBoxLength)
        {
            throw new InvalidDataException($"Box {header.Type} of {header.Length} bytes is larger than any fragment.");
        }
        var content = new byte[header.Length];
        start.CopyTo(content, 0);
        var rest = content.AsMemory(start.Length);
        read = await stream.ReadAtLeastAsync(rest, rest.Length, throwOnEndOfStream: !isLive, ct);
        return read < rest.Length ? null : (header.Type, content);
    }
}
