using System.Runtime.Intrinsics.X86;
using Lifecycle.Contracts.Jobs;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Makes the arguments of the video and audio encoders, for files and live streams. All video encoders write the same kind of stream:
/// closed groups of pictures, IDR frames only where requested, a fixed number of threads.
/// </summary>
/// <param name="BufferSeconds">VBV buffer in seconds of the maximum rate.</param>
/// <param name="LiveFrames">Frames in a live segment, or <see langword="null"/> for a file, whose key frames are forced.</param>
internal sealed record EncoderProfile(int Threads, double SegmentSeconds, double BufferSeconds, int? LiveFrames)
{
    /// <summary>x264 and x265 hold back two frames: a P-frame, and the B-frame that the others refer to.</summary>
    public const int ReorderDepth = 2;

    /// <summary>Maximum rate relative to a requested average rate.</summary>
    private const double PeakOfAverage = 1.5;

    /// <summary>SVT-AV1 refuses a higher frame rate. Without an explicit one, ffmpeg 7 passes the time base.</summary>
    private const double MaxAv1Rate = 240;

    /// <summary>Each half of a segment starts with half of the VBV buffer, so that <see cref="MaxBandwidth"/> holds.</summary>
    public bool IsHalf { get; init; }

    /// <summary>Whether a live rendition has the times and key frames of the input, which is passed through beside it.</summary>
    public bool FollowsSource { get; init; }

    /// <summary>False if the plan's delay is too short for them.</summary>
    public bool AllowsBFrames { get; init; } = true;

    /// <summary>False if frames are left out, and for a plan of an earlier release, whose finished chunks declare none.</summary>
    public bool DeclaresRate { get; init; } = true;

    /// <summary>Whether x264 holds no frames back.</summary>
    public bool IsLowLatency { get; init; }

    public static EncoderProfile ForFile(MediaSettings settings) => new(settings.Threads, settings.SegmentSeconds, 1.5, null);

    /// <summary>A slot is one core. The buffer is short, to keep segments of 2 s near the rate in the playlist.</summary>
    public static EncoderProfile ForLive(int segmentFrames) => new(Threads: 1, SegmentSeconds: 2, BufferSeconds: 0.5, segmentFrames);

    /// <returns>
    /// The beginning of the RFC 6381 string; whether forced key frames are exact, without which each chunk has only one segment; whether
    /// frames are decoded out of order; and the rate factor that gives about the quality of one of x264.
    /// </returns>
    public static (string Tag, bool ForcesKeyFrames, bool HasBFrames, Func<double, double> CrfLike) Codec(string encoder) =>
        encoder switch
        {
            "libx264" => ("avc1", true, true, crf => crf),
            "libx265" => ("hvc1", false, true, crf => crf + 4),
            "libvpx-vp9" => ("vp09", false, false, _ => 33),
            "libsvtav1" => ("av01", false, false, _ => 38),
            _ => throw new ArgumentException($"The video encoder {encoder} is not supported.", nameof(encoder)),
        };

    /// <summary>Returns the highest bit rate that a segment can have without a requested average rate, in bit/s.</summary>
    public int MaxBandwidth(RenditionPlan rendition) => (int)(rendition.MaxKbps * 1000 * (1 + (BufferSeconds / SegmentSeconds)));

    public static string[] Audio(string encoder, int kbps) =>
        $"-c:a {encoder} -b:a {kbps}k -threads 1{(encoder == "aac" ? " -profile:a aac_low" : "")}".Split(' ');

    public static string[] Jpeg(int quality) =>
        ["-c:v", "mjpeg", "-threads", "1", "-q:v", $"{quality}", .. FfmpegArguments.BitExact, "-f", "mjpeg"];

    /// <param name="colours"><see langword="null"/> keeps those of the decoded frames.</param>
    /// <param name="stream">The rendition's index, if its output has several.</param>
    public IEnumerable<string> Video(RenditionPlan rendition, double frameRate, OutputColours? colours, int? stream = null)
    {
        var groups =
            FollowsSource ? $"-bf 0 -g 9999 -force_key_frames source -fps_mode passthrough -enc_time_base 1/{VideoPlan.Timescale}"
            : LiveFrames is { } frames ? $"-bf 0 -g {frames} -keyint_min {frames}"
            : "-g 9999";
        var options =
            $"-pix_fmt {rendition.Encoding.PixelFormat} -c:v {rendition.Encoding.Codec} -threads {Threads} {groups}"
            + $" {CodecOptions(rendition, frameRate)}"
            + (colours is null ? "" : $" -colorspace {colours.Matrix} -color_primaries {colours.Primaries} -color_trc {colours.Transfer}")
            + " -color_range tv";
        return options.Split(' ').Select((word, i) => stream is not null && i % 2 == 0 ? $"{word.Split(':')[0]}:v:{stream}" : word);
    }

    private string CodecOptions(RenditionPlan rendition, double frameRate)
    {
        var (codec, _, preset, crf, bitrate) = rendition.Encoding;
        var effort = Math.Max(0, TranscodeFormats.Presets.IndexOf(preset));
        var rate = bitrate is null ? $"-crf {crf}" : $"-b:v {bitrate}";
        var maxRate = bitrate is { } average ? (long)(average * PeakOfAverage) : rendition.MaxKbps * 1000L;
        var bits = (long)(maxRate * BufferSeconds);
        var capped = $"{rate} -maxrate {maxRate} -bufsize {bits}{(IsHalf ? $" -rc_init_occupancy {bits / 2}" : "")} -forced-idr 1";
        var fps = $"fps={(int)Math.Round(frameRate * 1000)}/1000";
        var lookahead = IsLowLatency ? "rc-lookahead=0:sync-lookahead=0:mbtree=0:sliced-threads=1" : "rc-lookahead=10";
        var timing =
            LiveFrames is null ? fps
            : FollowsSource ? $"{fps}:{lookahead}"
            : lookahead;
        // Without force-cfr, x264 declares its time base as the frame rate, and GStreamer gives each frame a duration of 11 µs.
        var declared = DeclaresRate ? ":force-cfr=1" : "";
        var order = AllowsBFrames ? "" : ":bframes=0";
        // With AVX-512, x264 reads uninitialized memory, and the same frames can get other bytes.
        var processor = Avx512F.IsSupported ? ":asm=AVX2" : "";
        return codec switch
        {
            "libx264" => $"-preset {preset} -profile:v high -level:v {rendition.Level} {capped}"
                + $" -x264-params open_gop=0:scenecut=0:{timing}{declared}{processor}"
                + $"{(rendition.Encoding.Tuning is { } tuning ? $":{tuning}" : "")}{order}",
            "libx265" => $"-preset {preset} -tag:v hvc1 {capped}"
                + $" -x265-params log-level=error:open-gop=0:scenecut=0:info=0:pools={Threads}:frame-threads=1:{timing}{order}",
            // With a rate factor, VP9 takes the bit rate as a maximum.
            // A requested rate is constant: in its variable mode, libvpx 1.17 exceeds an average by 70%.
            "libvpx-vp9" => $"-deadline good -cpu-used {Math.Max(1, 8 - effort)} -row-mt 0 -auto-alt-ref 1 -lag-in-frames 16 {rate} "
                + (bitrate is null ? $"-b:v {rendition.MaxKbps}k" : $"-minrate {bitrate} -maxrate {bitrate} -bufsize {bitrate}"),
            "libsvtav1" => $"-preset {Math.Max(4, 12 - effort)} {rate} -svtav1-params {(bitrate is null ? "" : "rc=1:")}scd=0:lp={Threads}"
                + $":fps-num={(int)Math.Round(Math.Clamp(frameRate, 1, MaxAv1Rate) * 1000)}:fps-denom=1000"
                + (rendition.Encoding.Tuning is { } more ? $":{more}" : ""),
            _ => throw new ArgumentException($"The video encoder {codec} is not supported.", nameof(rendition)),
        };
    }
}
