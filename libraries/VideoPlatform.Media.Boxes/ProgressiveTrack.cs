using System.Runtime.InteropServices;

namespace VideoPlatform.Media.Boxes;

/// <summary>Collects the sample tables of an unfragmented track (ISO/IEC 14496-12, 8.6 and 8.7). Each segment becomes a chunk.</summary>
/// <param name="start">The first decode time, in the track's timescale.</param>
internal sealed class ProgressiveTrack(TrackInit init, long start)
{
    private readonly List<uint> _durations = [];
    private readonly List<uint> _compositions = [];
    private readonly List<uint> _sizes = [];
    private readonly List<uint> _syncs = [];
    private readonly List<uint> _chunks = [];
    private readonly List<long> _offsets = [];
    private int _firstComposition;

    public TrackInit Init => init;

    public long Start => start;

    /// <summary>The sum of the sample durations.</summary>
    public long Duration { get; private set; }

    /// <summary>How long the track plays. Its edit list skips the priming frames of audio, but no frame of video.</summary>
    public long ShownDuration => Duration - init.Delay + _firstComposition;

    /// <summary>The name in a player's menu.</summary>
    public string? Label { get; init; }

    /// <summary>Three lower-case letters (ISO 639-2).</summary>
    public string Language { get; init; } = "und";

    /// <summary>The bytes of a segment that are certain to contain its moof.</summary>
    public static int HeadBytes(int samples) => 256 + (16 * samples);

    /// <param name="head">The beginning of a segment of <see cref="SegmentWriter"/>.</param>
    /// <param name="offset">Where its samples are in the content of the new mdat.</param>
    /// <returns>Where its samples are in the segment.</returns>
    public (long Start, long Length) Add(ReadOnlyMemory<byte> head, long offset)
    {
        var entries = FragmentReader.Entries(head);
        _firstComposition = _sizes.Count == 0 ? Math.Min(entries[0].Composition, init.Delay) : _firstComposition;
        foreach (var entry in entries)
        {
            Repeat(_durations, entry.Duration);
            Repeat(_compositions, checked((uint)entry.Composition));
            _sizes.Add((uint)entry.Size);
            Duration += entry.Duration;
            if (entry.IsSync)
            {
                _syncs.Add((uint)_sizes.Count);
            }
        }

        _offsets.Add(offset);
        _chunks.AddRange([(uint)_offsets.Count, (uint)entries.Count, 1]);
        return (entries[0].Offset, entries.Sum(entry => (long)entry.Size));
    }

    /// <summary>Writes the boxes that follow stsd.</summary>
    /// <param name="dataStart">The file offset of mdat's content.</param>
    public void WriteTables(Stream target, long dataStart, bool isLarge)
    {
        Write("stts", _durations, 2);
        if (_compositions is not [_, 0])
        {
            Write("ctts", _compositions, 2);
        }

        if (_syncs.Count < _sizes.Count)
        {
            Write("stss", _syncs, 1);
        }

        Write("stsc", _chunks, 3);
        Write("stsz", _sizes, 1);
        var offsets = _offsets.Select(offset => dataStart + offset);
        Write(
            isLarge ? "co64" : "stco",
            [.. offsets.SelectMany<long, uint>(at => isLarge ? [(uint)(at >> 32), (uint)at] : [(uint)at])],
            isLarge ? 2 : 1
        );

        void Write(string type, List<uint> fields, int perEntry)
        {
            var count = (uint)(fields.Count / perEntry);
            var head = type == "stsz" ? Box.Fields(0, 0, count) : Box.Fields(0, count);
            target.Write([.. Box.Header(type, head.Length + (4 * fields.Count)), .. head]);
            target.Write(Box.Fields(CollectionsMarshal.AsSpan(fields)));
        }
    }

    /// <summary>Appends to a table of pairs: a count and a value.</summary>
    private static void Repeat(List<uint> runs, uint value)
    {
        if (runs.Count > 0 && runs[^1] == value)
        {
            runs[^2]++;
        }
        else
        {
            runs.AddRange([1, value]);
        }
    }
}
