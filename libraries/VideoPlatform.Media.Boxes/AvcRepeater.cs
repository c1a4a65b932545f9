namespace VideoPlatform.Media.Boxes;

/// <summary>
/// Adds frames that repeat the previous one to an H.264 track, without an encoder (ADR 86). Each is a P slice that skips all its
/// macroblocks. No frame refers to it, so the encoded ones decode as before, and only need their place in the order (ITU-T H.264, 7.3.3).
/// </summary>
internal sealed class AvcRepeater
{
    /// <summary>The frames that x264 must make. Without B-frames, each is a reference that a repeat can show.</summary>
    public const string EncoderParameters = "cabac=1:weightp=0:bframes=0";

    private const int LengthBytes = 4;
    private const int OnlyPSlices = 5;

    /// <summary>The size of the picture order count that each slice gets. With whole bytes, its data stays aligned.</summary>
    private const int OrderBits = 16;

    private readonly int _frameNumberBits;
    private readonly int _qpDelta;
    private readonly byte[] _skips;

    /// <exception cref="InvalidDataException">The track was not encoded with <see cref="EncoderParameters"/>.</exception>
    public AvcRepeater(TrackInit encoded)
    {
        var sets = AvcParameterSets.Of(encoded);
        var sequence = SequenceParameters.Parse(sets.Sequence);
        BitReader picture = new(NalUnits.Unescape(sets.Pictures[0]).AsSpan(1));
        var (id, _, hasCabac, _) = (picture.ReadGolomb(), picture.ReadGolomb(), picture.Read(1), picture.Read(1));
        var (_, _, _, isWeighted, _) = (picture.ReadGolomb(), picture.ReadGolomb(), picture.ReadGolomb(), picture.Read(1), picture.Read(2));
        if ((sets.LengthBytes, sequence.OrderBits, id, hasCabac, isWeighted) is not (LengthBytes, 0, 0, 1, 0))
        {
            throw new InvalidDataException("The parameter sets of a rendition do not allow repeated frames.");
        }

        _qpDelta = SkippedMacroblocks.Qp - 26 - picture.ReadSignedGolomb();
        (_frameNumberBits, _skips) = (sequence.FrameNumberBits, SkippedMacroblocks.Encode(sequence.Macroblocks));
        Init = (sets with { Sequence = WithOrder(NalUnits.Unescape(sets.Sequence), sequence.OrderPosition) }).WriteTo(encoded);
    }

    /// <summary>Decodes the frames of <see cref="Fill"/>.</summary>
    public TrackInit Init { get; }

    /// <param name="encoded">One group of pictures.</param>
    /// <param name="times">When frames are shown, from its first one on. Those without an encoded frame get a repeat.</param>
    public List<Sample> Fill(IReadOnlyList<Sample> encoded, IEnumerable<long> times)
    {
        List<Sample> samples = [];
        var next = 0;
        foreach (var time in times.Union(encoded.Select(each => each.Presentation)).Order())
        {
            var order = 2 * samples.Count;
            samples.Add(
                next < encoded.Count && encoded[next].Presentation == time
                    ? encoded[next] with
                    {
                        Data = NalUnits.ConvertSlices(encoded[next++].Data.Span, slice => Place(slice, order)),
                    }
                    : new(time, 0, IsSync: false, Repeat(next, order))
            );
        }
        return samples;
    }

    /// <summary>Without B-frames, x264 derives the order from the frame numbers. That allows only one repeat after each frame.</summary>
    private static byte[] WithOrder(byte[] sequence, int position)
    {
        BitReader old = new(sequence);
        BitWriter written = new();
        written.Copy(ref old, position);
        old.ReadGolomb();
        written.WriteGolomb(0); // pic_order_cnt_type
        written.WriteGolomb(OrderBits - 4);
        return written.EndWith(sequence, old.Position);
    }

    /// <param name="number">That of the next encoded frame.</param>
    private byte[] Repeat(int number, int order)
    {
        BitWriter slice = new();
        slice.Write(NalUnits.Slice, 8);
        slice.WriteGolomb(0); // first_mb_in_slice
        slice.WriteGolomb(OnlyPSlices);
        slice.WriteGolomb(0); // pic_parameter_set_id
        slice.Write(number, _frameNumberBits);
        slice.Write(order, OrderBits);
        slice.Write(0b110, 3); // only one reference, which is the latest
        slice.WriteGolomb(SkippedMacroblocks.InitTable);
        slice.WriteGolomb(Math.Max(0, (2 * _qpDelta) - 1)); // the code of a value that is not negative
        slice.WriteGolomb(1); // disable_deblocking_filter_idc
        slice.AlignWithOnes();
        return NalUnits.Sized(slice.EndWith(_skips, 0));
    }

    private byte[] Place(byte[] unit, int order)
    {
        BitReader header = new(unit);
        _ = (header.Read(8), header.ReadGolomb(), header.ReadGolomb(), header.ReadGolomb(), header.Read(_frameNumberBits));
        if ((unit[0] & 31) == NalUnits.IdrSlice)
        {
            header.ReadGolomb(); // idr_pic_id
        }

        BitReader old = new(unit);
        BitWriter written = new();
        written.Copy(ref old, header.Position);
        written.Write(order, OrderBits);
        return written.EndWith(unit, old.Position);
    }
}
