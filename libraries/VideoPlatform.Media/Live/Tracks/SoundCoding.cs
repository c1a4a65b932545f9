using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Describes the coding of sound that a transport stream can carry: AAC, MPEG audio or Opus.</summary>
/// <param name="Profile">
/// The audio object type (ISO/IEC 14496-3, table 1.17): 1 to 4 for AAC, 33 and 34 for MPEG's layers II and III.
/// </param>
/// <param name="SampleRate">The core's rate, which a high-efficiency profile doubles.</param>
/// <param name="Layout">AAC's channel configuration, 1 to 7; for MPEG audio the number of channels.</param>
internal sealed record SoundCoding(byte Profile, int SampleRate, int Layout)
{
    /// <summary>The stream type of private data.</summary>
    public const byte Opus = 0x06;

    private const int AdtsBytes = 7;

    private static readonly int[] _rates =
    [
        96_000,
        88_200,
        64_000,
        48_000,
        44_100,
        32_000,
        24_000,
        22_050,
        16_000,
        12_000,
        11_025,
        8_000,
        7_350,
    ];

    /// <summary>An AAC frame for each channel configuration in which each channel has a spectrum without bands.</summary>
    private static readonly string[] _silences =
    [
        "",
        "00000007",
        "2000000000000e",
        "0000000100000000000070",
        "000000010000000000000100000380",
        "0000000100000000000011000000000007",
        "000000010000000000001100000000000300000038",
        "00000001000000000000110000000000012000000000003000000380",
    ];

    /// <summary>Coding of the silence before any sound has arrived.</summary>
    public static SoundCoding Usual { get; } = new(Profile: 2, LivePlan.AudioRate, Layout: 2);

    public string Name =>
        IsAac ? "AAC"
        : IsOpus ? "Opus"
        : Profile == MpegAudio.LayerTwo ? "MP2"
        : "MP3";

    public int Channels => IsAac && Layout == 7 ? 8 : Layout;

    /// <summary>Stream type (ISO/IEC 13818-1, table 2-34).</summary>
    public byte StreamType =>
        IsAac ? (byte)0x0F
        : IsOpus ? Opus
        : SampleRate >= 32_000 ? (byte)0x03
        : (byte)0x04;

    /// <summary>Duration of a frame in ticks of 1/90000 s.</summary>
    public long FrameTicks =>
        (
            IsAac ? 1024
            : IsOpus ? 960
            : MpegAudio.SamplesOf(this)
        )
        * TrackClock.Second
        / SampleRate;

    private bool IsAac => Profile < MpegAudio.LayerTwo;

    private bool IsOpus => Profile == OpusAudio.Profile;

    /// <summary>A packed frame of silence.</summary>
    public byte[] Silence =>
        IsAac ? Pack(Convert.FromHexString(_silences[Layout]))
        : IsOpus ? Pack(OpusAudio.Silence)
        : MpegAudio.Silence(this);

    /// <summary>Returns the duration of a packed frame. Only in Opus can it differ from <see cref="FrameTicks"/>.</summary>
    public long TicksOf(ReadOnlySpan<byte> packed) => IsOpus ? OpusAudio.TicksOf(OpusAudio.Unpack(packed)) : FrameTicks;

    /// <param name="config">AudioSpecificConfig (ISO/IEC 14496-3, 1.6.2.1).</param>
    /// <returns>The coding, or <see langword="null"/> if an ADTS header cannot express its profile, rate or layout.</returns>
    public static SoundCoding? OfAac(ReadOnlySpan<byte> config)
    {
        BitReader bits = new(config);
        var profile = ProfileOf(ref bits);
        var rate = RateOf(ref bits);
        var layout = bits.Read(4);
        if (profile is 5 or 29)
        {
            RateOf(ref bits);
            profile = ProfileOf(ref bits); // high efficiency: the core's profile follows
        }

        return profile is >= 1 and <= 4 && layout is >= 1 and <= 7 && Array.IndexOf(_rates, rate) >= 0
            ? new((byte)profile, rate, layout)
            : null;
    }

    /// <summary>Reads the header of the first frame: ADTS for AAC (ISO/IEC 14496-3, 1.A.2), or that of MPEG audio.</summary>
    /// <returns>
    /// The frame's coding, the bytes to skip before its data, and its length, or <see langword="null"/> if no frame begins here.
    /// </returns>
    public static (SoundCoding Coding, int HeaderBytes, int Bytes)? Read(ReadOnlySpan<byte> frames)
    {
        if (frames.Length < AdtsBytes || frames[0] != 0xFF || (frames[1] & 0xF6) != 0xF0)
        {
            return MpegAudio.Read(frames) is var (coding, bytes) ? (coding, 0, bytes) : null;
        }

        var (rate, layout, length) = (
            (frames[2] >> 2) & 0x0F,
            ((frames[2] & 1) << 2) | (frames[3] >> 6),
            ((frames[3] & 3) << 11) | (frames[4] << 3) | (frames[5] >> 5)
        );
        var header = (frames[1] & 1) != 0 ? AdtsBytes : AdtsBytes + 2; // with a checksum
        return rate < _rates.Length && layout > 0 && length > header
            ? (new((byte)((frames[2] >> 6) + 1), _rates[rate], layout), header, length)
            : null;
    }

    /// <summary>Packs a frame for a transport stream. AAC gets an ADTS header (ISO/IEC 14496-3, 1.A.2).</summary>
    public byte[] Pack(ReadOnlySpan<byte> frame)
    {
        if (!IsAac)
        {
            return IsOpus ? OpusAudio.Pack(frame) : frame.ToArray();
        }

        var length = AdtsBytes + frame.Length;
        return
        [
            0xFF,
            0xF1,
            (byte)(((Profile - 1) << 6) | (Array.IndexOf(_rates, SampleRate) << 2) | (Layout >> 2)),
            (byte)(((Layout & 3) << 6) | (length >> 11)),
            (byte)(length >> 3),
            (byte)(((length & 7) << 5) | 0x1F),
            0xFC,
            .. frame,
        ];
    }

    private static int ProfileOf(ref BitReader bits) => bits.Read(5) is var type && type == 31 ? 32 + bits.Read(6) : type;

    private static int RateOf(ref BitReader bits) =>
        bits.Read(4) is var index && index == 15 ? bits.Read(24)
        : index < _rates.Length ? _rates[index]
        : 0;
}
