namespace VideoPlatform.Media.Boxes;

/// <summary>The beginning of a sequence parameter set (ITU-T H.264, 7.3.2.1.1).</summary>
/// <param name="Level">Ten times the level.</param>
/// <param name="CodedWidth">In pixels, before cropping.</param>
internal sealed record SequenceParameters(int Level, int CodedWidth, int CodedHeight)
{
    public const int MacroblockSize = 16;

    private const int Baseline = 66;
    private const int Main = 77;
    private const int High = 100;

    public int Id { get; private init; }

    public int Macroblocks => CodedWidth / MacroblockSize * (CodedHeight / MacroblockSize);

    public int FrameNumberBits { get; private init; }

    /// <summary>The size of the picture order count in a slice's header, or 0 if that has none.</summary>
    public int OrderBits { get; private init; }

    /// <summary>The bit of the unescaped unit at which pic_order_cnt_type begins.</summary>
    public int OrderPosition { get; private init; }

    /// <summary>Whether it has nothing that would change the frames of <see cref="AvcSplicer"/>.</summary>
    public bool AllowsSplice { get; private init; }

    /// <param name="unit">The NAL unit with its header.</param>
    /// <exception cref="InvalidDataException">It is malformed, or not progressive 8-bit 4:2:0 in Baseline, Main or High.</exception>
    public static SequenceParameters Parse(ReadOnlySpan<byte> unit)
    {
        BitReader bits = new(NalUnits.Unescape(unit));
        var (_, profile, _, level) = (bits.Read(8), bits.Read(8), bits.Read(8), bits.Read(8));
        Ensure(profile is Baseline or Main or High);
        var (id, hasScalingLists) = (bits.ReadGolomb(), false);
        if (profile == High)
        {
            var (chroma, lumaDepth, chromaDepth, lossless) = (bits.ReadGolomb(), bits.ReadGolomb(), bits.ReadGolomb(), bits.Read(1));
            Ensure((chroma, lumaDepth, chromaDepth, lossless) is (1, 0, 0, 0));
            hasScalingLists = SkipScalingLists(ref bits);
        }
        var frameNumberBits = bits.ReadGolomb() + 4;
        var (orderPosition, orderBits) = (bits.Position, ReadOrderBits(ref bits));
        var references = bits.ReadGolomb();
        bits.Read(1); // gaps_in_frame_num_value_allowed_flag
        var (columns, rows) = (bits.ReadGolomb() + 1, bits.ReadGolomb() + 1);
        Ensure(bits.Read(1) == 1); // frame_mbs_only_flag
        bits.Read(1); // direct_8x8_inference_flag
        var (left, _, top) = bits.Read(1) == 1 ? (bits.ReadGolomb(), bits.ReadGolomb(), bits.ReadGolomb()) : default;
        return new(level, columns * MacroblockSize, rows * MacroblockSize)
        {
            Id = id,
            FrameNumberBits = frameNumberBits,
            OrderBits = orderBits ?? 0,
            OrderPosition = orderPosition,
            AllowsSplice = !hasScalingLists && references > 0 && left + top == 0 && frameNumberBits <= 16 && orderBits <= 16,
        };
    }

    /// <returns>Whether there are any.</returns>
    private static bool SkipScalingLists(ref BitReader bits)
    {
        var lists = bits.Read(1) * 8;
        for (var list = 0; list < lists; list++)
        {
            for (int left = bits.Read(1) * (list < 6 ? 16 : 64), scale = 8; left > 0 && scale != 0; left--)
            {
                scale = (scale + bits.ReadSignedGolomb()) & 255;
            }
        }

        return lists > 0;
    }

    /// <returns><see langword="null"/> for the rare type 1, which derives the order from a cycle.</returns>
    private static int? ReadOrderBits(ref BitReader bits)
    {
        var type = bits.ReadGolomb();
        if (type != 1)
        {
            return type == 0 ? bits.ReadGolomb() + 4 : 0;
        }

        for (var (_, _, _, codes) = (bits.Read(1), bits.ReadGolomb(), bits.ReadGolomb(), bits.ReadGolomb()); codes > 0; codes--)
        {
            bits.ReadGolomb();
        }

        return null;
    }

    private static void Ensure(bool holds)
    {
        if (!holds)
        {
            throw new InvalidDataException("The video is not progressive 8-bit 4:2:0 in the Baseline, Main or High profile.");
        }
    }
}
