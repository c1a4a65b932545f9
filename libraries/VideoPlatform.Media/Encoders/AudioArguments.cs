using VideoPlatform.Media.AudioFaults;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Encodes the audio tracks. Gaps in timestamps become silence. So does the time before a track's start, and from its end to the
/// picture's: players stall on a track that starts late.
/// </summary>
internal static class AudioArguments
{
    private const int FragmentMicroseconds = 2_000_000;

    /// <summary>Writes each fragment when it is finished. By default ffmpeg collects 256 KiB, which is 16 s of sound.</summary>
    private static readonly string[] _writtenImmediately = ["-flush_packets", "1"];

    /// <summary>What is encoded after the end of a part. The encoder looks two frames ahead.</summary>
    private const int TrailSamples = 8 * AudioPart.FrameSamples;

    /// <summary>Opus does not support 44.1 kHz.</summary>
    private const int OpusRate = 48_000;

    /// <summary>AAC is cut into segments at its frames. Opus stays in one file, because no WebM segments are needed.</summary>
    public static bool IsSegmented(MediaPlan plan) => plan.Settings.AudioCodec == "aac";

    public static string OutputName(MediaPlan plan, AudioTrackPlan track) => $"{track.Name}.{(IsSegmented(plan) ? "mp4" : "webm")}";

    public static IReadOnlyList<string> Build(MediaPlan plan, string sourcePath) => Build(plan, AudioPart.Whole, sourcePath);

    public static IReadOnlyList<string> Build(MediaPlan plan, AudioPart part, string sourcePath) =>
        [
            .. FfmpegArguments.Quiet,
            "-copyts",
            .. Input(plan, part.StartTicks, sourcePath),
            .. part.EndTicks is { } next ? Input(plan, next, sourcePath) : [],
            .. plan.Audio.SelectMany(track => Track(plan, track, part)),
        ];

    private static string[] Input(MediaPlan plan, long startTicks, string sourcePath) =>
        [
            .. FfmpegArguments.Input(plan.Demuxer),
            .. Seek(plan, startTicks),
            "-reinit_filter", // restarted filters would fill the time before them with silence again
            "0",
            "-vn",
            "-sn",
            "-dn",
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
        ];

    private static string[] Seek(MediaPlan plan, long startTicks) =>
        AudioPart.SeekSeconds(plan, startTicks) is { } seconds
            ? ["-noaccurate_seek", "-seek_timestamp", "1", "-ss", $"{seconds:0.000}"]
            : [];

    /// <summary>Returns the arguments that decode all tracks to a file in which they never change, and the plan for that file.</summary>
    public static (IReadOnlyList<string> Arguments, MediaPlan Plan) Steady(MediaPlan plan, AudioPart part, string sourcePath, string output)
    {
        var inputs = plan.Audio.SelectMany(track => track.Inputs, (track, input) => (Track: track, input.StreamIndex)).ToList();
        string[] arguments =
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(plan.Demuxer),
            "-copyts",
            .. Seek(plan, part.StartTicks),
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
            .. inputs.SelectMany(
                (each, i) =>
                    AudioFilters.Steady(each.StreamIndex, i, Shifted(plan, each.Track), ChannelsOf(each.Track), each.Track.SampleRate)
            ),
            .. part.EndTicks is { } end
                ? ["-to", OutputClock.SecondsOfTicks(OutputClock.ShiftTicks + end + VideoPlan.Timescale)]
                : Array.Empty<string>(),
            .. FfmpegArguments.OnlyMedia,
            "-f",
            "matroska",
            output,
        ];
        var tracks = plan.Audio.Select(track =>
            track with
            {
                StreamIndex = IndexOf(track.StreamIndex),
                Parts = track.Parts?.Select(input => input with { StreamIndex = IndexOf(input.StreamIndex) }).ToList(),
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

    private static string Gain(AudioTrackPlan track) => track.GainDb == 0 ? "" : $",volume={track.GainDb}dB";

    private static string Phase(AudioTrackPlan track) =>
        track.PhaseFix switch
        {
            PhaseFix.InvertRight => ",pan=stereo|c0=c0|c1=-1*c1",
            PhaseFix.LeftOnly => ",pan=stereo|c0=c0|c1=c0",
            _ => "",
        };

    private static int ChannelsOf(AudioTrackPlan track) => track.Parts is null ? track.Channels : 1;

    private static IEnumerable<string> Track(MediaPlan plan, AudioTrackPlan track, AudioPart part) =>
        [
            "-filter_complex",
            $"{Filters(plan, track, part)}{Phase(track)}{Gain(track)}"
                + (plan.Settings.MeasuresAudio ? LevelMeter.Branch(track) : $"[{track.Name}]"),
            "-map",
            $"[{track.Name}]",
            .. EncoderProfile.Audio(plan.Settings.AudioCodec, track.Kbps),
            .. IsSegmented(plan) ? [.. FragmentedMuxer, .. _writtenImmediately] : (string[])[.. FfmpegArguments.OnlyMedia, "-f", "webm"],
            OutputName(plan, track),
            .. plan.Settings.MeasuresAudio ? LevelMeter.Output(track) : [],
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

    private static int RateOf(MediaPlan plan, AudioTrackPlan track) => IsSegmented(plan) ? track.SampleRate : OpusRate;

    private static string Filters(MediaPlan plan, AudioTrackPlan track, AudioPart part)
    {
        var rate = RateOf(plan, track);
        var lead = AudioPart.LeadAt(part.StartTicks, rate);
        var skipped = plan.Settings.SkippedTicks * rate / VideoPlan.Timescale;
        var end = skipped + (long)(plan.EndOf(track) * rate) - lead;
        var toEnd =
            part.EndTicks is { } next ? HandOver(plan, track, lead, next)
            : plan.Settings.Joins ? $",{CutFilters.Audio(plan.Settings.Range, rate, end - skipped)}"
            : plan.Settings.Trims ? $",apad=whole_len={end},atrim=start_sample={skipped}:end_sample={end}"
            : plan.Video is null ? ""
            : $",apad=whole_len={end}";
        return $"{Decoded(plan, track, 0, lead)}{toEnd},asetpts=N+{((long)OutputClock.ShiftSeconds * rate) + lead}";
    }

    /// <summary>
    /// Ends a part with exactly the samples that begin the next, by reading the source a second time as that part does. Where timestamps
    /// are rounded or jitter, the two readings are a little apart, so one fades into the other. Elsewhere the fade changes nothing.
    /// </summary>
    private static string HandOver(MediaPlan plan, AudioTrackPlan track, long lead, long nextTicks)
    {
        const int Fade = 2 * AudioPart.FrameSamples;
        var nextLead = AudioPart.LeadAt(nextTicks, track.SampleRate);
        var own = nextLead - lead;
        var shared = AudioPart.SampleAt(nextTicks, track.SampleRate) + TrailSamples - nextLead;
        return $",{Exactly(own + shared)},afade=t=out:ss={own}:ns={Fade}[own];"
            + $"{Decoded(plan, track, 1, nextLead)},{Exactly(shared)},afade=t=in:ns={Fade},adelay={own}S:all=1[next];"
            + "[own][next]amix=normalize=0";

        static string Exactly(long samples) => $"apad=whole_len={samples},asetpts=N,atrim=end_sample={samples}";
    }

    /// <summary>Returns the filters that give a track's samples from <paramref name="lead"/> on, without gaps.</summary>
    private static string Decoded(MediaPlan plan, AudioTrackPlan track, int input, long lead)
    {
        var rate = RateOf(plan, track);
        var first = ((long)OutputClock.ShiftSeconds * rate) + lead;
        // The second aresample fills gaps with silence, so after it the number of samples gives the time.
        var aligned =
            $"{Shifted(plan, track)}aresample={rate},{(lead > 0 ? $"atrim=start_pts={first}," : "")}"
            + $"aresample={rate}:async=1:min_hard_comp={MinGapSeconds(plan)}:first_pts={first}";
        var whole = track.Parts is { } parts
            ? string.Concat(
                parts.Select((part, i) => $"[{input}:{part.StreamIndex}]{AudioFilters.Place(part.Speaker!)},{aligned}[p{input}_{i}];")
            ) + $"{string.Concat(parts.Select((_, i) => $"[p{input}_{i}]"))}amix=inputs={parts.Count}:normalize=0,{AudioFilters.Limiter}"
            : $"[{input}:{track.StreamIndex}]{aligned}";
        return $"{whole},{AudioFilters.Format(track.Channels, rate, IsSegmented(plan) ? "fltp" : "flt")}";
    }
}
