using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live.Tracks;

/// <summary>The profile and the largest frame size of a sequence header (AV1 bitstream specification, 5.5).</summary>
internal sealed record Av1Sequence(int Profile, int Width, int Height)
{
    /// <summary>Damaged input gives wrong values, which the decoder then refuses.</summary>
    public static Av1Sequence Read(ReadOnlySpan<byte> payload)
    {
        BitReader bits = new(payload);
        var profile = bits.Read(3);
        var isReduced = (bits.Read(2) & 1) == 1;
        if (isReduced)
        {
            bits.Read(5); // the level
        }
        else
        {
            var delayBits = bits.Read(1) == 1 ? SkipTiming(ref bits) : 0;
            SkipOperatingPoints(ref bits, delayBits);
        }

        var (widthBits, heightBits) = (bits.Read(4) + 1, bits.Read(4) + 1);
        return new(profile, bits.Read(widthBits) + 1, bits.Read(heightBits) + 1);
    }

    /// <returns>The length of a buffer delay, or 0 without a decoder model.</returns>
    private static int SkipTiming(ref BitReader bits)
    {
        bits.Read(64); // the tick and the time scale
        if (bits.Read(1) == 1)
        {
            var length = 0;
            while (length < 32 && bits.Read(1) == 0)
            {
                length++;
            }
            bits.Read(length); // the ticks of a picture
        }
        if (bits.Read(1) == 0)
        {
            return 0;
        }

        var delayBits = bits.Read(5) + 1;
        bits.Read(42); // the decoding tick, and two more lengths
        return delayBits;
    }

    private static void SkipOperatingPoints(ref BitReader bits, int delayBits)
    {
        var hasDisplayDelays = bits.Read(1) == 1;
        for (var points = bits.Read(5) + 1; points > 0; points--)
        {
            bits.Read(12); // the layers
            var hasTier = bits.Read(5) > 7;
            bits.Read(hasTier ? 1 : 0);
            var hasModel = delayBits > 0 && bits.Read(1) == 1;
            bits.Read(hasModel ? (2 * delayBits) + 1 : 0);
            var hasDisplayDelay = hasDisplayDelays && bits.Read(1) == 1;
            bits.Read(hasDisplayDelay ? 4 : 0);
        }
    }
}
