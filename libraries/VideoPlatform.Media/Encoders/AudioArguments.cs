using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Encodes each track as a whole. Gaps in its timestamps become silence. So does the time before its start, and from its end to the
/// picture's: players stall on a track that starts late.
/// </summary>
internal static class AudioArguments
{
    private const int FragmentMicroseconds = 2_000_000;

    /// <summary>Writes each fragment when it is finished. By default ffmpeg collects 256 KiB, which is 16 s of sound.</summary>
    private static readonly string[] _writtenImmediately = ["-flush_packets", "1"];

    /// <summary>Opus does not support 44.1 kHz.</summary>
    private const int OpusRate = 48_000;

    /// <summary>AAC is cut into segments at its frames. Opus stays in one file, because no WebM segments are needed.</summary>
    public static bool IsSegmented(MediaPlan plan) => plan.Settings.AudioCodec == "aac";

    public static string OutputName(MediaPlan plan, AudioTrackPlan track) => $"{track.Name}.{(IsSegmented(plan) ? "mp4" : "webm")}";

    /// <param name="seconds">How much to encode, or <see langword="null"/> for all.</param>
    public static IReadOnlyList<string> Build(MediaPlan plan, string sourcePath, double? seconds = null) =>
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(plan.Demuxer),
            "-copyts",
            "-vn",
            "-sn",
            "-dn",
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
            .. plan.Audio.SelectMany(track => Track(plan, track, seconds)),
        ];

    private static IEnumerable<string> Track(MediaPlan plan, AudioTrackPlan track, double? seconds) =>
        [
            "-map",
            $"0:{track.StreamIndex}",
            .. EncoderProfile.Audio(plan.Settings.AudioCodec, track.Kbps),
            "-af",
            Filters(plan, track) + (seconds is null ? "" : $",atrim=end_sample={(long)(seconds * track.SampleRate)}"),
            .. IsSegmented(plan) ? [.. FragmentedMuxer, .. _writtenImmediately] : (string[])[.. FfmpegArguments.OnlyMedia, "-f", "webm"],
            OutputName(plan, track),
        ];

    public static IEnumerable<string> FragmentedMuxer =>
        [
            .. ChunkArguments.Muxer.Select(argument => argument.Replace("frag_keyframe", "frag_discont")),
            "-frag_duration",
            $"{FragmentMicroseconds}",
        ];

    /// <summary>
    /// The shortest gap that is filled, in seconds. Phones write timestamps that jitter by up to 25 ms, which must not be heard as clicks.
    /// Containers that are normalized count time exactly; there, sound and picture stay within 15 ms of each other.
    /// </summary>
    private static string MinGapSeconds(MediaPlan plan) => plan.Normalized is null ? "0.03" : "0.015";

    private static string Filters(MediaPlan plan, AudioTrackPlan track)
    {
        var isOpus = !IsSegmented(plan);
        var shift = $"{(OutputClock.ShiftTicks - plan.OriginTicks) / (decimal)VideoPlan.Timescale:+0.000000;-0.000000}";
        var rate = isOpus ? OpusRate : track.SampleRate;
        var first = (long)OutputClock.ShiftSeconds * rate;
        var layout = track.Channels == 1 ? "mono" : "stereo";
        // More than eight channels have no layout for mixing. Such recordings have their programme on the first two.
        var chosen = track.SourceChannels > 8 ? "pan=stereo|c0=c0|c1=c1," : "";
        var toEnd = plan.Video is null ? "" : $",apad=whole_len={(long)(plan.EndOf(track) * rate)}";
        var format = $"aformat=sample_fmts={(isOpus ? "flt" : "fltp")}:sample_rates={rate}:channel_layouts={layout}";
        // The second aresample fills gaps with silence, so after it the number of samples gives the time.
        return $"{chosen}asetpts=PTS{shift}/TB,aresample={rate},"
            + $"aresample={rate}:async=1:min_hard_comp={MinGapSeconds(plan)}:first_pts={first},"
            + $"{format}{toEnd},asetpts=N+{first}";
    }
}
