using FFMpegCore;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Planning;

/// <param name="Streams">The original's index of each stream.</param>
/// <param name="Damaged">The audio streams among them that could not be decoded completely.</param>
internal sealed record NormalizedSource(MediaFile File, List<int> Streams, IReadOnlyList<int> Damaged)
{
    /// <summary>When a GIF ends, if all its frames were decoded. ffmpeg 5.1 does not write the last one's delay into Matroska.</summary>
    public long? EndTicks { get; init; }
}

/// <summary>
/// Remuxes a source whose container has no exact index into Matroska by stream copy. When chunks were read from the middle of MPEG-TS, AVI
/// and FLV files, frames were lost or doubled (measured with ffmpeg 5.1). Matroska does not have this problem. Audio is decoded, because
/// Matroska describes a track only once.
/// </summary>
internal sealed class Normalizer(FfmpegRunner ffmpeg, MediaSettings settings)
{
    public const string FileName = "normalized.mkv";

    /// <summary>Raises the gap, in seconds, that ffmpeg takes for a clock change.</summary>
    private static readonly string[] _trustsTimes = ["-dts_delta_threshold", "1000000"];

    /// <summary>Audio alone is read from its beginning, so it needs no index: only timestamps that never restart.</summary>
    public static bool IsNeeded(IMediaAnalysis probe, SourceHeader header) =>
        probe.VideoTracks.Any()
            ? probe.Video is not null && (header.IsRetimed || probe.Demuxer is not ("mov" or "matroska"))
            : header.IsRetimed || probe.Demuxer is "ogg" or "mpegts" or "mpeg" or "flv" or "aac";

    /// <summary>Returns how many files of about the source's size exist together during the remux, besides the source.</summary>
    public static int CopiesOf(IMediaAnalysis probe) => HasAspectInFrames(probe) ? 2 : 1;

    /// <summary>Timestamps of broadcasts can restart within a file. The duration is known only after ffmpeg has joined them.</summary>
    public static bool JoinsTimes(IMediaAnalysis probe) => probe.Demuxer is "mpegts" or "mpeg";

    /// <summary>AVI numbers pictures in storage order. With these codecs, only the decoder knows the presentation order.</summary>
    public static bool MayLackTimes(IMediaAnalysis probe) => probe is { Demuxer: "avi", Video.CodecName: "h264" or "hevc" };

    /// <param name="lacksTimes">Whether to decode the pictures and encode them again, at a higher quality than any rendition.</param>
    public async Task<NormalizedSource> RemuxAsync(
        string path,
        IMediaAnalysis probe,
        SourceHeader header,
        bool lacksTimes,
        IReadOnlyList<int> widening,
        string workDir,
        string scratchDir,
        CancellationToken ct
    )
    {
        var scan =
            probe.Demuxer == "mpegts" ? await TransportStreamScan.ReadAsync(path, ct) : new(ChangesSampleRate: probe.Demuxer == "aac");
        var audio = AudioPlanner.KeptTracks(probe.Audio, settings.MaxAudioTracks).SelectMany(track => track).ToList();
        var progress = new FfmpegProgress("out_time_us", probe.DurationSeconds * 1e6, 0, null);
        var command = FfmpegCommand.Of(settings, Arguments(path, probe, header, lacksTimes, scan, audio, widening), workDir, path);
        var messages = await ffmpeg.RunAsync(command with { OnLine = progress.Accept }, ct);
        var (written, target) = (Path.Combine(workDir, FileName), Path.Combine(scratchDir, FileName));
        if (HasAspectInFrames(probe))
        {
            await MatroskaHeader.CopyWithoutAspectAsync(written, target, ct);
            File.Delete(written);
        }
        else
        {
            File.Move(written, target, overwrite: true);
        }

        var streams = audio.ConvertAll(stream => stream.Index);
        return new(
            await MediaFile.DescribeAsync(scratchDir, FileName, "video/x-matroska", ct),
            probe.Video is { } video ? [video.Index, .. streams] : streams,
            // The Ogg demuxer stops at a chained stream that it cannot continue.
            streams.FindAll(stream =>
                FfmpegFailures.ReportsDamagedAudio(messages, stream) || messages.Contains("[ogg @") || messages.Contains("[in#0/ogg @")
            )
        )
        {
            EndTicks = probe.Demuxer == "gif" && messages == "" ? (long)Math.Round(probe.DurationSeconds * VideoPlan.Timescale) : null,
        };
    }

    /// <summary>These containers declare no aspect, and a broadcast changes it between programmes.</summary>
    private static bool HasAspectInFrames(IMediaAnalysis probe) => probe is { Video: not null, Demuxer: "mpegts" or "mpeg" or "flv" };

    private static string[] Picture(IMediaAnalysis probe, VideoStream video, string? retiming)
    {
        const string Timed = "-fps_mode passthrough -enc_time_base:v 1/90000";
        var codec = video.CodecName switch
        {
            _ when retiming is not null =>
                $"libx264 -preset ultrafast -crf 10 {Timed} -vf {retiming}{(video.IsInterlaced ? " -flags:v +ildct" : "")}",
            "gif" => $"ffv1 {Timed}",
            // Matroska has no raw RGB; FFV1 is lossless. The fourth byte of a Windows bitmap is padding, not alpha.
            "rawvideo" => $"ffv1 -level 3{(video.PixelFormat == "bgra" ? " -pix_fmt bgr0" : "")}",
            // Packed B-frames (two frames in a packet, then an empty one) are common in old AVI files.
            "mpeg4" => "copy -bsf:v mpeg4_unpack_bframes",
            _ => "copy",
        };
        // Any unusual aspect makes the muxer write the element that is changed afterwards.
        return $"-map 0:{video.Index} -c:v {codec}{(HasAspectInFrames(probe) ? " -aspect 97 -write_crc32 0" : "")}".Split(' ');
    }

    private static IReadOnlyList<string> Arguments(
        string path,
        IMediaAnalysis probe,
        SourceHeader header,
        bool lacksTimes,
        TransportStreamScan scan,
        List<AudioStream> audio,
        IReadOnlyList<int> widening
    )
    {
        IReadOnlyList<Edit> EditsOf(MediaStream stream) => header.Tracks.GetValueOrDefault(stream.Index)?.Edits ?? [];

        int ChannelsOf(AudioStream stream) => widening.Contains(stream.Index) ? 2 : stream.Channels ?? 0;

        string FiltersOf(AudioStream stream) =>
            AudioFilters.Mix(AudioSources.MixOf(stream), stream.Channels ?? 0)
            + (header.IsRetimed ? $"{SpeedFilters.Audio(EditsOf(stream))}," : "")
            // A broadcast's times are exact, so its gaps become silence to the sample.
            + (probe.Demuxer == "mpegts" && !scan.HasLongGap ? "aresample=async=1:min_hard_comp=0.01," : "");

        string? RetimingOf(VideoStream video) =>
            lacksTimes ? "setpts=PTS-STARTPTS"
            : header.IsRetimed ? SpeedFilters.Video(EditsOf(video))
            : null;

        return
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(probe.Demuxer),
            .. scan.HasLongGap ? _trustsTimes : [],
            .. header.IsRetimed ? (string[])["-copyts", "-ignore_editlist", "1"] : [],
            // ffmpeg 9 predicts times with the first sample rate, and takes each error for a clock change.
            .. scan is { ChangesSampleRate: true, IsContinuous: true } ? (string[])["-copyts", "-start_at_zero"] : [],
            // With nofillin, frames without a time get theirs from the decoder, which knows their sample rate.
            .. lacksTimes ? [] : (string[])["-fflags", scan.ChangesSampleRate ? "+genpts+nofillin" : "+genpts"],
            "-i",
            FfmpegArguments.FileUrl(path),
            .. probe.Video is { } main ? Picture(probe, main, RetimingOf(main)) : [],
            .. audio.SelectMany(
                (each, i) => AudioFilters.Steady(each.Index, i, FiltersOf(each), ChannelsOf(each), AudioPlanner.RateOf(each))
            ),
            "-sn",
            "-dn",
            "-map_chapters",
            "-1",
            "-avoid_negative_ts",
            "make_zero",
            "-max_interleave_delta",
            "0",
            "-fflags",
            "+bitexact",
            "-f",
            "matroska",
            FileName,
        ];
    }
}
