using Lifecycle.Contracts.Jobs;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Makes all video encoders write the same kind of stream: closed groups of pictures, IDR frames only where requested, a fixed number of
/// threads, decodable as 8-bit 4:2:0.
/// </summary>
internal static class VideoEncoders
{
    /// <summary>VBV buffer in seconds of the maximum rate.</summary>
    private const double BufferSeconds = 1.5;

    /// <summary>Maximum rate relative to a requested average rate.</summary>
    private const double PeakOfAverage = 1.5;

    /// <summary>Rate factors that give about the same picture as x264's: an offset for HEVC, fixed values for VP9 and AV1.</summary>
    private const double HevcCrfOffset = 4;
    private const double Vp9Crf = 33;
    private const double Av1Crf = 38;

    /// <summary>SVT-AV1 refuses a higher frame rate. Without an explicit one, ffmpeg 7 passes the time base.</summary>
    private const double MaxAv1Rate = 240;

    /// <summary>Whether forced key frames are exact. If not, each chunk has only one segment.</summary>
    public static bool ForcesKeyFrames(string encoder) => encoder == "libx264";

    /// <summary>Returns the highest bit rate that a segment can have without a requested average rate, in bit/s.</summary>
    public static int MaxBandwidth(MediaSettings settings, RenditionPlan rendition) =>
        (int)(rendition.MaxKbps * 1000 * (1 + (BufferSeconds / settings.SegmentSeconds)));

    /// <param name="isHalf">Each half of a segment starts with half of the VBV buffer, so that <see cref="MaxBandwidth"/> holds.</param>
    public static IReadOnlyList<string> Arguments(MediaSettings settings, RenditionPlan rendition, double frameRate, bool isHalf)
    {
        var preset = Math.Max(0, TranscodeFormats.Presets.IndexOf(settings.Preset));
        var fps = $"fps={(int)Math.Round(frameRate * 1000)}/1000";
        var maxRate = settings.VideoBitrate is { } average ? (long)(average * PeakOfAverage) : rendition.MaxKbps * 1000L;
        var bits = (long)(maxRate * BufferSeconds);
        string[] start = isHalf ? ["-rc_init_occupancy", $"{bits / 2}"] : [];
        string[] buffer = ["-maxrate", $"{maxRate}", "-bufsize", $"{bits}", .. start];
        string[] Rate(double crf) => settings.VideoBitrate is { } bitrate ? ["-b:v", $"{bitrate}"] : ["-crf", $"{crf}"];
        static string[] Constant(string bitrate) => ["-minrate", bitrate, "-maxrate", bitrate, "-bufsize", bitrate];
        string[] own = settings.VideoCodec switch
        {
            "libx264" =>
            [
                "-preset",
                settings.Preset,
                "-profile:v",
                "high",
                "-level:v",
                rendition.Level,
                .. Rate(settings.Crf),
                .. buffer,
                "-forced-idr",
                "1",
                "-x264-params",
                $"open_gop=0:scenecut=0:{fps}",
            ],
            "libx265" =>
            [
                "-preset",
                settings.Preset,
                "-tag:v",
                "hvc1",
                .. Rate(settings.Crf + HevcCrfOffset),
                .. buffer,
                "-forced-idr",
                "1",
                "-x265-params",
                $"log-level=error:open-gop=0:scenecut=0:info=0:pools={settings.Threads}:frame-threads=1:{fps}",
            ],
            "libvpx-vp9" =>
            [
                "-deadline",
                "good",
                "-cpu-used",
                $"{Math.Max(1, 8 - preset)}",
                "-row-mt",
                "0",
                "-auto-alt-ref",
                "1",
                "-lag-in-frames",
                "16",
                .. Rate(Vp9Crf),
                // With a rate factor, VP9 takes the bit rate as a maximum.
                // A requested rate is constant: in its variable mode, libvpx 1.17 exceeds an average by 70%.
                .. settings.VideoBitrate is null ? ["-b:v", $"{rendition.MaxKbps}k"] : Constant($"{settings.VideoBitrate}"),
            ],
            "libsvtav1" =>
            [
                "-preset",
                $"{Math.Max(4, 12 - preset)}",
                .. Rate(Av1Crf),
                "-svtav1-params",
                $"{(settings.VideoBitrate is null ? "" : "rc=1:")}scd=0:lp={settings.Threads}"
                    + $":fps-num={(int)Math.Round(Math.Clamp(frameRate, 1, MaxAv1Rate) * 1000)}:fps-denom=1000",
            ],
            var other => throw new ArgumentException($"The video encoder {other} is not supported.", nameof(settings)),
        };
        return ["-c:v", settings.VideoCodec, "-threads", $"{settings.Threads}", "-g", "9999", .. own];
    }
}
