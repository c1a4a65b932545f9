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

    /// <param name="unit">The NAL unit with its header.</param>
    /// <exception cref="InvalidDataException">It is malformed, or not progressive 8-bit 4:2:0 in Baseline, Main or High.</exception>
    public static SequenceParameters Parse(ReadOnlySpan<byte> unit)
    {
        BitReader bits = new(Unescape(unit));
        var (_, profile, _, level) = (bits.Read(8), bits.Read(8), bits.Read(8), bits.Read(8));
        Ensure(profile is Baseline or Main or High);
        bits.ReadGolomb(); // seq_parameter_set_id
        if (profile == High)
        {
            var (chroma, lumaDepth, chromaDepth, lossless) = (bits.ReadGolomb(), bits.ReadGolomb(), bits.ReadGolomb(), bits.Read(1));
            Ensure((chroma, lumaDepth, chromaDepth, lossless) is (1, 0, 0, 0));
            SkipScalingLists(ref bits);
        }
        bits.ReadGolomb(); // log2_max_frame_num_minus4
        SkipFrameOrder(ref bits);
        bits.ReadGolomb(); // max_num_ref_frames
        bits.Read(1); // gaps_in_frame_num_value_allowed_flag
        var (columns, rows) = (bits.ReadGolomb() + 1, bits.ReadGolomb() + 1);
        Ensure(bits.Read(1) == 1); // frame_mbs_only_flag
        return new(level, columns * MacroblockSize, rows * MacroblockSize);
    }

    private static void SkipScalingLists(ref BitReader bits)
    {
        var lists = bits.Read(1) * 8;
        for (var list = 0; list < lists; list++)
        {
            for (int left = bits.Read(1) * (list < 6 ? 16 : 64), scale = 8; left > 0 && scale != 0; left--)
            {
                var code = bits.ReadGolomb();
                scale = (scale + (code % 2 == 0 ? -code / 2 : (code + 1) / 2)) & 255;
            }
        }
    }

    private static void SkipFrameOrder(ref BitReader bits)
    {
        var type = bits.ReadGolomb();
        var codes = type == 0 ? 1 : 0;
        if (type == 1)
        {
            (_, _, _, codes) = (bits.Read(1), bits.ReadGolomb(), bits.ReadGolomb(), bits.ReadGolomb());
        }
        for (; codes > 0; codes--)
        {
            bits.ReadGolomb();
        }
    }

    private static byte[] Unescape(ReadOnlySpan<byte> unit)
    {
        List<byte> bytes = [];
        for (var i = 0; i < unit.Length; i++)
        {
            if (unit[..(i + 1)] is not [.., 0, 0, 3])
            {
                bytes.Add(unit[i]);
            }
        }
        return [.. bytes];
    }

    private static void Ensure(bool holds)
    {
        if (!holds)
        {
            throw new InvalidDataException("The video is not progressive 8-bit 4:2:0 in the Baseline, Main or High profile.");
        }
    }
}
