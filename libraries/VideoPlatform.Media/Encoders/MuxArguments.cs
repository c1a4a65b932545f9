using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Encoders;

/// <summary>Muxes finished tracks into one file, a playlist and its media file, or chunks for the chunk store.</summary>
internal static class MuxArguments
{
    public const string VideoInput = "video.mp4";

    public const string Playlist = "output.m3u8";

    private const string PlaylistMedia = "output.m4s";

    /// <summary>Prefix of the media file's name in the playlist. It matches the end of the playlist's route.</summary>
    private const string PlaylistBase = "output/";

    /// <summary>Key frames are one segment apart, so half a segment's length cuts at each.</summary>
    private const double CutAfterShare = 0.5;

    /// <summary>A time after the end of every video. The muxer requires at least one.</summary>
    private const string Never = "1000000";

    /// <summary>A last piece of audio shorter than this fraction of a chunk joins the chunk before it.</summary>
    private const double MinLastPart = 1.0 / 6;

    public static string AudioInput(MediaPlan plan, int track) => $"audio-{track}.{(AudioArguments.IsSegmented(plan) ? "mp4" : "webm")}";

    /// <summary>Returns the input that exists in every plan: the picture, or else the first audio track.</summary>
    public static string FirstInput(MediaPlan plan) => plan.Video is null ? AudioInput(plan, 0) : VideoInput;

    /// <summary>The output files, the one to download first.</summary>
    public static IReadOnlyList<(string Name, string ContentType)> Outputs(string format) =>
        format switch
        {
            "mp4" => [("output.mp4", "video/mp4")],
            "webm" => [("output.webm", "video/webm")],
            "mkv" => [("output.mkv", "video/x-matroska")],
            "hls" => [(Playlist, "application/vnd.apple.mpegurl"), (PlaylistMedia, "video/mp4")],
            _ => throw new ArgumentException($"Unknown format {format}. Use mp4, webm, mkv or hls.", nameof(format)),
        };

    public static IReadOnlyList<string> Build(MediaPlan plan, string format)
    {
        var audio = plan.Audio.Take(format == "hls" ? 1 : plan.Audio.Count).ToList(); // a single playlist has one audio track
        return
        [
            .. Copy(plan, audio),
            .. audio.SelectMany(
                (track, i) => (string[])[$"-metadata:s:a:{i}", $"title={track.Label}", $"-disposition:a:{i}", DispositionOf(track)]
            ),
            .. Container(plan, format),
        ];
    }

    /// <summary>Adds the base URL to the initialization segment's name. ffmpeg's muxer adds it only to the names of the segments.</summary>
    public static string FixPlaylist(string playlist) =>
        playlist.Replace($"URI=\"{PlaylistMedia}\"", $"URI=\"{PlaylistBase}{PlaylistMedia}\"");

    private static string DispositionOf(AudioTrackPlan track) =>
        (track.IsDefault ? "default" : "0") + (track.IsDescription ? "+visual_impaired" : "");

    private static IEnumerable<string> Copy(MediaPlan plan, List<AudioTrackPlan> audio) =>
        [
            .. FfmpegArguments.Quiet,
            "-copyts", // otherwise each input would begin at its own first frame
            .. plan.Video is null ? [] : Input("mov", VideoInput),
            .. audio.SelectMany(
                (_, track) =>
                    AudioArguments.IsSegmented(plan)
                        ? Input("mov", AudioInput(plan, track))
                        : ["-itsoffset", $"-{OutputClock.ShiftSeconds}", .. Input("matroska", AudioInput(plan, track))]
            ),
            .. Enumerable.Range(0, audio.Count + (plan.Video is null ? 0 : 1)).SelectMany(input => (string[])["-map", $"{input}:0"]),
            "-c",
            "copy",
            .. FfmpegArguments.OnlyMedia,
        ];

    private static IEnumerable<string> Input(string demuxer, string name) =>
        ["-protocol_whitelist", "file", "-f", demuxer, "-i", FfmpegArguments.FileUrl(name)];

    private static string[] Container(MediaPlan plan, string format) =>
        format switch
        {
            "mp4" => ["-movflags", "+faststart", "-f", "mp4", "output.mp4"],
            "webm" => ["-f", "webm", "output.webm"],
            "mkv" => ["-f", "matroska", "output.mkv"],
            _ =>
            [
                "-f",
                "hls",
                "-hls_time",
                $"{plan.Settings.SegmentSeconds * CutAfterShare}",
                "-hls_playlist_type",
                "vod",
                "-hls_segment_type",
                "fmp4",
                // To fit a segment index, the muxer would move each key frame to where it thinks that the segment before ends.
                "-hls_segment_options",
                "movflags=+skip_sidx",
                "-hls_flags",
                "single_file",
                "-hls_base_url",
                PlaylistBase,
                "-hls_segment_filename",
                PlaylistMedia,
                Playlist,
            ],
        };

    public static IReadOnlyList<string> Chunks(MediaPlan plan, double seconds, string names) =>
        [
            .. Copy(plan, [.. plan.Audio.Take(1)]),
            // Without an edit list, both tracks begin late by the delay, because decode times cannot be negative.
            "-output_ts_offset",
            OutputClock.SecondsOfTicks(plan.Video?.Delay ?? 0),
            "-f",
            "segment",
            "-segment_times",
            string.Join(',', Cuts(plan, seconds).Append(Never)),
            "-reset_timestamps",
            "0",
            "-segment_format",
            "mp4",
            // frag_discont: decode times are those of the stream, not of the file. No edit list, because a player would shift by it.
            "-segment_format_options",
            "movflags=+frag_keyframe+empty_moov+default_base_moof+frag_discont+skip_trailer:use_editlist=0:"
                + "avoid_negative_ts=disabled:fflags=+bitexact",
            names,
        ];

    /// <summary>The cuts in seconds: the start of each segment but the first, or at even distances if there is no video.</summary>
    private static IEnumerable<string> Cuts(MediaPlan plan, double seconds) =>
        plan.Video is { } video
            ? video.Segments.Skip(1).Select(segment => OutputClock.Seconds(segment.Cut - (plan.OriginTicks * 100 / 9)))
            : Enumerable.Range(1, (int)Math.Max(0, (plan.DurationSeconds / seconds) - MinLastPart)).Select(i => $"{i * seconds}");
}
