namespace VideoPlatform.Media.Live.Tracks;

/// <summary>
/// Reads and creates frames of MPEG audio, layers II and III, each with its own header (ISO/IEC 11172-3, 2.4.2.3; 13818-3 halves the
/// rates).
/// </summary>
internal static class MpegAudio
{
    public const byte LayerTwo = 33;
    public const byte LayerThree = 34;

    private const int SilentKbps = 64;

    private static readonly int[] _rates = [44_100, 48_000, 32_000];

    /// <summary>Bit rates in kbit/s by their number in the header, from 1 on.</summary>
    private static readonly int[] _layerTwo = [32, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320, 384];

    private static readonly int[] _layerThree = [32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320];
    private static readonly int[] _halved = [8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160];

    /// <returns>The frame's coding and its length with the header, or <see langword="null"/> if no frame begins here.</returns>
    public static (SoundCoding Coding, int Bytes)? Read(ReadOnlySpan<byte> frame)
    {
        if (frame.Length < 4 || frame[0] != 0xFF || (frame[1] & 0xE0) != 0xE0)
        {
            return null;
        }

        // version 3: MPEG-1, 2: MPEG-2, 0: MPEG-2.5
        var (version, layer, kbps, rate) = ((frame[1] >> 3) & 3, (frame[1] >> 1) & 3, frame[2] >> 4, (frame[2] >> 2) & 3);
        if (version == 1 || layer is not (1 or 2) || kbps is 0 or 15 || rate == 3)
        {
            return null;
        }

        SoundCoding coding = new(
            layer == 2 ? LayerTwo : LayerThree,
            _rates[rate]
                >> (
                    version == 3 ? 0
                    : version == 2 ? 1
                    : 2
                ),
            frame[3] >> 6 == 3 ? 1 : 2
        );
        return (coding, LengthOf(coding, KbpsOf(coding)[kbps - 1]) + ((frame[2] >> 1) & 1));
    }

    /// <summary>Creates a silent frame, which has no bands.</summary>
    public static byte[] Silence(SoundCoding coding)
    {
        var halvings =
            coding.SampleRate >= 32_000 ? 0
            : coding.SampleRate >= 16_000 ? 1
            : 2;
        var frame = new byte[LengthOf(coding, SilentKbps)];
        frame[0] = 0xFF;
        frame[1] = (byte)(
            halvings switch
            {
                0 => 0xF9,
                1 => 0xF1,
                _ => 0xE1,
            } | (coding.Profile == LayerTwo ? 4 : 2)
        );
        frame[2] = (byte)(
            ((Array.IndexOf(KbpsOf(coding), SilentKbps) + 1) << 4) | (Array.IndexOf(_rates, coding.SampleRate << halvings) << 2)
        );
        frame[3] = coding.Layout == 1 ? (byte)0xC0 : (byte)0;
        return frame;
    }

    /// <summary>Returns the number of samples in a frame.</summary>
    public static int SamplesOf(SoundCoding coding) => coding.SampleRate >= 32_000 || coding.Profile == LayerTwo ? 1152 : 576;

    private static int LengthOf(SoundCoding coding, int kbps) => SamplesOf(coding) / 8 * kbps * 1000 / coding.SampleRate;

    private static int[] KbpsOf(SoundCoding coding) =>
        coding.SampleRate < 32_000 ? _halved
        : coding.Profile == LayerTwo ? _layerTwo
        : _layerThree;
}
