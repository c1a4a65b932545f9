using System.Buffers.Binary;
using System.Text;

namespace VideoPlatform.Media.Boxes;

/// <summary>
/// The place and time of every sample of a track in an MP4 without fragments (ISO/IEC 14496-12, 8.6 and 8.7), in decode order. Times are in
/// the track's timescale. Only plain tracks are read: one sample description, samples stored in order, one edit after an optional delay.
/// </summary>
internal sealed class SampleTable
{
    private readonly (long Start, long End) _shown;
    private readonly int _timescale;

    /// <param name="track">The body of a <c>trak</c>.</param>
    /// <param name="movie">The body of its <c>moov</c>.</param>
    /// <exception cref="InvalidDataException">The track is malformed, is not plain, or has too many samples.</exception>
    public SampleTable(ReadOnlyMemory<byte> track, ReadOnlyMemory<byte> movie, int maxSamples)
    {
        var tables = Box.Find(track, "mdia/minf/stbl").Body;
        var sizes = Box.Find(tables, "stsz");
        var (size, count) = (Word(sizes, 1), Word(sizes, 2));
        var descriptions = Box.Find(tables, "stsd");
        Ensure(count > 0 && count <= maxSamples && Word(descriptions, 1) == 1 && descriptions.Body.Length >= 16);
        Coding = Encoding.Latin1.GetString(descriptions.Body.Span[12..16]);
        (Sizes, Times) = (new int[count], new long[count]);
        Durations = Expand(Box.Find(tables, "stts"), count);
        var reordering = Box.TryFind(tables, "ctts") is { } ctts ? Expand(ctts, count) : new int[count];
        IsVideo = Box.HandlerType(Box.Find(track, "mdia/hdlr").Body) == "vide";
        _timescale = Timescale(Box.Find(track, "mdia/mdhd"));
        (var decoded, _shown) = ReadEdit(track, movie, _timescale);
        for (var i = 0; i < count; i++)
        {
            (Sizes[i], Times[i]) = (size == 0 ? Word(sizes, 3 + i) : size, decoded + reordering[i]);
            Ensure(Sizes[i] > 0 && Durations[i] >= 0);
            decoded += Durations[i];
        }

        Offsets = ReadOffsets(tables, Sizes);
        SyncSamples = Box.TryFind(tables, "stss") is { } stss
            ? [.. Enumerable.Range(0, Math.Clamp(Word(stss, 1), 0, count)).Select(i => Word(stss, 2 + i) - 1)]
            : [.. Enumerable.Range(0, count)];
        Ensure(SyncSamples is [0, ..] && SyncSamples[^1] < count);
        for (var i = 1; i < SyncSamples.Length; i++)
        {
            Ensure(SyncSamples[i] > SyncSamples[i - 1]);
        }
    }

    public bool IsVideo { get; }

    /// <summary>The type of the sample entry, such as <c>avc1</c>.</summary>
    public string Coding { get; }

    public int Count => Sizes.Length;

    /// <summary>Positions in the file, increasing.</summary>
    public long[] Offsets { get; }

    public int[] Sizes { get; }

    /// <summary>Presentation times, after the edit.</summary>
    public long[] Times { get; }

    public int[] Durations { get; }

    /// <summary>Indexes of the samples at which decoding can begin, increasing from 0.</summary>
    public int[] SyncSamples { get; }

    public double SecondsOf(int sample) => (double)Times[sample] / _timescale;

    /// <summary>Whether any part of a sample is within the edit.</summary>
    public bool IsShown(int sample) => Times[sample] + Durations[sample] > _shown.Start && Times[sample] < _shown.End;

    /// <summary>Returns the position after a sample, or after the last one if there are fewer.</summary>
    public long EndOf(int sample) => sample < Count ? Offsets[sample] + Sizes[sample] : EndOf(Count - 1);

    /// <returns>The presentation time of media time 0, and the times that are shown.</returns>
    private static (long Shift, (long, long) Shown) ReadEdit(ReadOnlyMemory<byte> track, ReadOnlyMemory<byte> movie, int timescale)
    {
        if (Box.TryFind(track, "edts/elst") is not { } list)
        {
            return (0, (long.MinValue, long.MaxValue));
        }

        var scale = (double)timescale / Timescale(Box.Find(movie, "mvhd"));
        var isDelayed = Edit(0).MediaTime == -1;
        var (delay, edit) = isDelayed ? (Edit(0).Duration, Edit(1)) : (0, Edit(0));
        Ensure(Word(list, 1) == (isDelayed ? 2 : 1) && edit.MediaTime >= 0);
        return (delay - edit.MediaTime, (delay, delay + edit.Duration));

        (long Duration, long MediaTime) Edit(int i) =>
            IsWide(list)
                ? (Scaled(Wide(list, 2 + (5 * i))), Wide(list, 4 + (5 * i)))
                : (Scaled((uint)Word(list, 2 + (3 * i))), Word(list, 3 + (3 * i)));

        long Scaled(long duration) => (long)Math.Round(duration * scale, MidpointRounding.AwayFromZero);
    }

    private static long[] ReadOffsets(ReadOnlyMemory<byte> tables, int[] sizes)
    {
        var (runs, chunks) = (Box.Find(tables, "stsc"), Box.TryFind(tables, "co64") ?? Box.Find(tables, "stco"));
        var offsets = new long[sizes.Length];
        var (sample, run, end) = (0, 0, 0L);
        for (var chunk = 0; sample < sizes.Length; chunk++)
        {
            if (run + 1 < Word(runs, 1) && Word(runs, 2 + (3 * (run + 1))) == chunk + 1)
            {
                run++;
            }

            var start = chunks.Type == "co64" ? Wide(chunks, 2 + (2 * chunk)) : (uint)Word(chunks, 2 + chunk);
            var samples = Word(runs, 3 + (3 * run));
            Ensure(start >= end && start < long.MaxValue / 2 && samples > 0 && samples <= sizes.Length - sample);
            for (end = start; samples > 0; samples--)
            {
                offsets[sample] = end;
                end += sizes[sample++];
            }
        }
        return offsets;
    }

    /// <summary>Expands a table of (count, value) to a value for each sample.</summary>
    private static int[] Expand(Box table, int samples)
    {
        var values = new int[samples];
        for (int entry = 0, filled = 0; filled < samples; entry++)
        {
            var count = Word(table, 2 + (2 * entry));
            Ensure(count > 0 && count <= samples - filled);
            Array.Fill(values, Word(table, 3 + (2 * entry)), filled, count);
            filled += count;
        }
        return values;
    }

    public static int Timescale(Box header)
    {
        var timescale = Word(header, IsWide(header) ? 5 : 3);
        Ensure(timescale > 0);
        return timescale;
    }

    /// <summary>Version 1 of a box has times of 64 bits.</summary>
    public static bool IsWide(Box box) => Word(box, 0) >> 24 == 1;

    public static long Wide(Box box, int index) => ((long)Word(box, index) << 32) | (uint)Word(box, index + 1);

    /// <summary>Reads 32 bits. Word 0 has the version and flags, word 1 of a table the number of entries.</summary>
    public static int Word(Box box, int index)
    {
        Ensure(index < box.Body.Length / 4);
        return BinaryPrimitives.ReadInt32BigEndian(box.Body.Span[(4 * index)..]);
    }

    private static void Ensure(bool holds)
    {
        if (!holds)
        {
            throw new InvalidDataException("A track's sample tables are malformed or not supported.");
        }
    }
}
