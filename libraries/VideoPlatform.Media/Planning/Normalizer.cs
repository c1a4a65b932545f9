using FFMpegCore;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Remuxes a source whose container has no exact index into Matroska by stream copy. When chunks were read from the middle of MPEG-TS, AVI
/// and FLV files, frames were lost or doubled (measured with ffmpeg 5.1). Matroska does not have this problem.
/// </summary>
internal sealed class Normalizer(FfmpegRunner ffmpeg, MediaSettings settings)
{
    public const string FileName = "normalized.mkv";

    /// <summary>Codecs that are copied into Matroska. Others are converted to FLAC, which is lossless.</summary>
    private static readonly HashSet<string> _copiedAudio =
    [
        "aac",
        "ac3",
        "eac3",
        "dts",
        "mp2",
        "mp3",
        "opus",
        "vorbis",
        "flac",
        "alac",
        "truehd",
        "pcm_s16le",
        "pcm_s24le",
        "pcm_u8",
        "wmav2",
    ];

    /// <summary>Raises the gap, in seconds, that ffmpeg takes for a clock change.</summary>
    private static readonly string[] _trustsTimes = ["-dts_delta_threshold", "1000000"];

    public static bool IsNeeded(IMediaAnalysis probe) => probe.Demuxer is not ("mov" or "matroska") && probe.Video is not null;

    /// <summary>Timestamps of broadcasts can restart within a file. The duration is known only after ffmpeg has joined them.</summary>
    public static bool JoinsTimes(IMediaAnalysis probe) => probe.Demuxer is "mpegts" or "mpeg";

    /// <summary>AVI numbers pictures in storage order. With these codecs, only the decoder knows the presentation order.</summary>
    public static bool MayLackTimes(IMediaAnalysis probe) => probe is { Demuxer: "avi", Video.CodecName: "h264" or "hevc" };

    /// <param name="lacksTimes">Whether to decode the pictures and encode them again, at a higher quality than any rendition.</param>
    public async Task<MediaFile> RemuxAsync(
        string path,
        IMediaAnalysis probe,
        bool lacksTimes,
        string workDir,
        string scratchDir,
        CancellationToken ct
    )
    {
        var scan = probe.Demuxer == "mpegts" ? await TransportStreamScan.ReadAsync(path, ct) : new();
        var progress = new FfmpegProgress("out_time_us", probe.DurationSeconds * 1e6, 0, null);
        await ffmpeg.RunAsync(
            FfmpegCommand.Of(settings, Arguments(path, probe, lacksTimes, scan, settings.MaxAudioTracks), workDir, path) with
            {
                OnLine = progress.Accept,
            },
            ct
        );
        File.Move(Path.Combine(workDir, FileName), Path.Combine(scratchDir, FileName), overwrite: true);
        return await MediaFile.DescribeAsync(scratchDir, FileName, "video/x-matroska", ct);
    }

    /// <summary>
    /// Broadcasts can change their channels and sample rate within a track, but Matroska describes a track only once. A copy would continue
    /// at a wrong pitch, and every later filter would restart. A decoded track keeps its first channels and rate.
    /// </summary>
    /// <param name="fillsGaps">
    /// Gaps become silence here, to the sample. FLAC collects 96 ms in a frame, so a gap within a frame would move the sound before it.
    /// </param>
    private static IEnumerable<string> Audio(AudioStream stream, int number, bool mayChange, bool fillsGaps) =>
        mayChange
            ?
            [
                .. fillsGaps ? [$"-filter:a:{number}", "aresample=async=1:min_hard_comp=0.01"] : Array.Empty<string>(),
                $"-c:a:{number}",
                "flac",
                $"-ac:a:{number}",
                stream.Channels == 1 ? "1" : "2",
                $"-ar:a:{number}",
                $"{(stream.SampleRateHz is > 0 and <= 48_000 ? stream.SampleRateHz : 48_000)}",
            ]
            : [$"-c:a:{number}", _copiedAudio.Contains(stream.CodecName!) ? "copy" : "flac"];

    private static IEnumerable<string> Picture(VideoStream video, bool lacksTimes) =>
        lacksTimes ? ["-c:v", "libx264", "-preset", "ultrafast", "-crf", "10", "-vf", "setpts=PTS-STARTPTS", "-fps_mode", "passthrough"]
        : video.CodecName == "rawvideo" ? ["-c:v", "ffv1", "-level", "3"] // Matroska has no raw RGB; FFV1 is lossless
        : ["-c:v", "copy"];

    private static IReadOnlyList<string> Arguments(
        string path,
        IMediaAnalysis probe,
        bool lacksTimes,
        TransportStreamScan scan,
        int maxAudioTracks
    )
    {
        var video = probe.Video!;
        var audio = probe.Audio.Take(maxAudioTracks).ToList();
        var mayChange = probe.Demuxer is "mpegts" or "mpeg" or "flv";
        var fillsGaps = probe.Demuxer == "mpegts" && !scan.HasLongGap;
        return
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(probe.Demuxer),
            .. scan.HasLongGap ? _trustsTimes : [],
            // With nofillin, frames without a time get theirs from the decoder, which knows their sample rate.
            .. lacksTimes ? [] : (string[])["-fflags", scan.ChangesSampleRate ? "+genpts+nofillin" : "+genpts"],
            "-i",
            FfmpegArguments.FileUrl(path),
            "-map",
            $"0:{video.Index}",
            .. Picture(video, lacksTimes),
            .. audio.SelectMany((stream, i) => (string[])["-map", $"0:{stream.Index}", .. Audio(stream, i, mayChange, fillsGaps)]),
            // Packed B-frames (two frames in a packet, then an empty one) are common in old AVI files.
            .. video.CodecName == "mpeg4" ? ["-bsf:v", "mpeg4_unpack_bframes"] : Array.Empty<string>(),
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
