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
            "-reinit_filter", // restarted filters would fill the time before them with silence again
            "0",
            "-vn",
            "-sn",
            "-dn",
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
            .. plan.Audio.SelectMany(track => Track(plan, track, seconds)),
        ];

    /// <summary>Returns the arguments that decode all tracks to a file in which they never change, and the plan for that file.</summary>
    public static (IReadOnlyList<string> Arguments, MediaPlan Plan) Steady(MediaPlan plan, string sourcePath, string output)
    {
        var inputs = plan.Audio.SelectMany(track => track.Inputs, (track, input) => (Track: track, input.StreamIndex)).ToList();
        string[] arguments =
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(plan.Demuxer),
            "-copyts",
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
            .. inputs.SelectMany(
                (each, i) =>
                    AudioFilters.Steady(each.StreamIndex, i, Shifted(plan, each.Track), ChannelsOf(each.Track), each.Track.SampleRate)
            ),
            .. FfmpegArguments.OnlyMedia,
            "-f",
            "matroska",
            output,
        ];
        var tracks = plan.Audio.Select(track =>
            track with
            {
                StreamIndex = IndexOf(track.StreamIndex),
                Parts = track.Parts?.Select(part => part with { StreamIndex = IndexOf(part.StreamIndex) }).ToList(),
                Mix = ChannelMix.ByLayout,
                SourceChannels = ChannelsOf(track),
            }
        );
        return (
            arguments,
            plan with
            {
                Demuxer = "matroska",
                OriginTicks = OutputClock.ShiftTicks + plan.Settings.SkippedTicks,
                Audio = [.. tracks],
            }
        );

        int IndexOf(int stream) => inputs.FindIndex(each => each.StreamIndex == stream);
    }

    private static int ChannelsOf(AudioTrackPlan track) => track.Parts is null ? track.Channels : 1;

    private static IEnumerable<string> Track(MediaPlan plan, AudioTrackPlan track, double? seconds) =>
        [
            "-filter_complex",
            $"{Filters(plan, track)}{(seconds is null ? "" : $",atrim=end_sample={(long)(seconds * track.SampleRate)}")}[{track.Name}]",
            "-map",
            $"[{track.Name}]",
            .. EncoderProfile.Audio(plan.Settings.AudioCodec, track.Kbps),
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

    /// <summary>Audio is aligned as without a trim and cut afterwards, so that a trim cannot move it against the video.</summary>
    private static long ShiftTicks(MediaPlan plan) => OutputClock.ShiftTicks - plan.OriginTicks + plan.Settings.SkippedTicks;

    private static string Shifted(MediaPlan plan, AudioTrackPlan track) =>
        AudioFilters.Mix(track.Mix, track.SourceChannels)
        + $"asetpts=PTS{ShiftTicks(plan) / (decimal)VideoPlan.Timescale:+0.000000;-0.000000}/TB,";

    private static string Filters(MediaPlan plan, AudioTrackPlan track)
    {
        var isOpus = !IsSegmented(plan);
        var rate = isOpus ? OpusRate : track.SampleRate;
        var first = (long)OutputClock.ShiftSeconds * rate;
        var skipped = plan.Settings.SkippedTicks * rate / VideoPlan.Timescale;
        var end = skipped + (long)(plan.EndOf(track) * rate);
        var toEnd =
            plan.Settings.Trims ? $",apad=whole_len={end},atrim=start_sample={skipped}:end_sample={end}"
            : plan.Video is null ? ""
            : $",apad=whole_len={end}";
        // The second aresample fills gaps with silence, so after it the number of samples gives the time.
        var aligned =
            $"{Shifted(plan, track)}aresample={rate},aresample={rate}:async=1:min_hard_comp={MinGapSeconds(plan)}:first_pts={first}";
        var whole = track.Parts is { } parts
            ? string.Concat(parts.Select((part, i) => $"[0:{part.StreamIndex}]{AudioFilters.Place(part.Speaker!)},{aligned}[p{i}];"))
                + $"{string.Concat(parts.Select((_, i) => $"[p{i}]"))}amix=inputs={parts.Count}:normalize=0,{AudioFilters.Limiter}"
            : $"[0:{track.StreamIndex}]{aligned}";
        return $"{whole},{AudioFilters.Format(track.Channels, rate, isOpus ? "flt" : "fltp")}{toEnd},asetpts=N+{first}";
    }
}
