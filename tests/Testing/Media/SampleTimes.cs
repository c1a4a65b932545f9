using System.Buffers.Binary;
using System.Numerics;
using System.Text;
using Xunit;

namespace Testing.Media;

/// <summary>The times of a fragmented track as a browser reads them, in ticks. It shares no code with the product's parser.</summary>
/// <param name="Delay">What the edit list skips. The samples' times are without it.</param>
/// <param name="Samples">In decode order.</param>
public sealed record SampleTimes(int Timescale, int Delay, IReadOnlyList<(long Decode, long Shown, long Duration)> Samples)
{
    public double DelaySeconds => (double)Delay / Timescale;

    public double EndSeconds => (double)Samples.Max(sample => sample.Shown + sample.Duration) / Timescale;

    /// <param name="files">An initialization segment, then media segments.</param>
    public static SampleTimes Read(IEnumerable<byte[]> files)
    {
        var boxes = files.SelectMany(Boxes).ToLookup(box => box.Type, box => box.Body, StringComparer.Ordinal);
        var delay = boxes["elst"].Select(elst => Field(elst, 3)).SingleOrDefault();
        List<(long, long, long)> samples = [];
        foreach (var (tfdt, trun) in boxes["tfdt"].Zip(boxes["trun"]))
        {
            var (decode, flags) = (BinaryPrimitives.ReadInt64BigEndian(tfdt.AsSpan(4)) - delay, (uint)Field(trun, 0));
            Assert.NotEqual(0u, flags & 0x100); // each sample has a duration, as the first of its fields
            var (first, size) = (2 + BitOperations.PopCount(flags & 0x5), BitOperations.PopCount(flags & 0xf00));
            for (var at = first; at < first + (size * Field(trun, 1)); at += size)
            {
                samples.Add((decode, decode + ((flags & 0x800) == 0 ? 0 : Field(trun, at + size - 1)), Field(trun, at)));
                decode += Field(trun, at);
            }
        }

        return new(Field(boxes["mdhd"].Single(), 3), delay, samples);
    }

    /// <summary>Checks that the samples neither overlap nor leave gaps, in decode order and in presentation order.</summary>
    public void AssertSeamless()
    {
        Assert.All(Samples, sample => Assert.True(sample.Shown >= sample.Decode && sample.Duration > 0, $"{sample}"));
        Assert.All(Samples.Zip(Samples.Skip(1)), pair => Assert.Equal(pair.First.Decode + pair.First.Duration, pair.Second.Decode));
        var shown = Samples.OrderBy(sample => sample.Shown).ToList();
        Assert.All(shown.Zip(shown.Skip(1)), pair => Assert.Equal(pair.First.Shown + pair.First.Duration, pair.Second.Shown));
    }

    private static int Field(byte[] body, int index) => BinaryPrimitives.ReadInt32BigEndian(body.AsSpan(4 * index));

    private static IEnumerable<(string Type, byte[] Body)> Boxes(byte[] content)
    {
        for (var rest = content.AsMemory(); !rest.IsEmpty; )
        {
            var (length, type) = (BinaryPrimitives.ReadInt32BigEndian(rest.Span), Encoding.ASCII.GetString(rest.Span[4..8]));
            var body = type == "mdat" ? [] : rest[8..length].ToArray();
            foreach (var box in type is "moov" or "trak" or "edts" or "mdia" or "moof" or "traf" ? Boxes(body) : [(type, body)])
            {
                yield return box;
            }

            rest = rest[length..];
        }
    }
}
