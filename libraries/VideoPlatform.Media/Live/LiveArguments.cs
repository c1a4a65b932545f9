using FFMpegCore;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Live;

/// <summary>
/// Builds the arguments of a generation's two processes. The puller only copies bytes, so that the process that parses them needs no
/// network. The encoder writes all tracks into one stream of small fragments, which <see cref="SegmentCutter"/> cuts at key frames.
/// </summary>
internal static class LiveArguments
{
    /// <summary>
    /// Output time of the input's first sample. The audio encoder's first frame is earlier, and times cannot be negative.
    /// </summary>
    public const int OffsetSeconds = 10;

    /// <summary>Length of a fragment, which is the delay that it adds to a segment.</summary>
    private const int FragmentMicroseconds = 200_000;

    private const int LowLatencyFragmentMicroseconds = 30_000;

    /// <summary>Keeps the input's times and key frames, and every second frame above 30 a second.</summary>
    private const string AtMost30 = "select='key+gte(t-prev_selected_t,0.025)'";

    private const string RecordedAudio = "-c:a aac -b:a 192k -ar 48000 -ac 2";

    /// <summary>Debian's CA file. On other systems the TLS library uses its own default.</summary>
    private const string SystemCaFile = "/etc/ssl/certs/ca-certificates.crt";

    /// <summary>Silence as a separate input: a filter without an input would not end with the picture (measured with ffmpeg 5.1).</summary>
    private static readonly string[] _silence = $"-f lavfi -i anullsrc=r={LivePlan.AudioRate}:cl=stereo".Split(' ');

    /// <summary>
    /// SRT's receive buffers in packets and bytes. A fast input fills the default of 8,192 packets within a second, and the connection then
    /// hangs permanently.
    /// </summary>
    private static readonly string[] _srtBuffers = ["-ffs", "32768", "-rcvbuf", "43000000"];

    private static readonly string[] _quiet = ["-hide_banner", "-nostats", "-v", "error"];

    private static readonly string[] _audio = EncoderProfile.Audio("aac", LivePlan.AudioKbps);

    /// <summary>
    /// Copies the input without demuxing it: ffmpeg 5.1 would choose the tracks in the first second and leave out those that change or come
    /// later.
    /// </summary>
    /// <param name="url">An rtmp, rtmps or srt URL. It can contain a key.</param>
    /// <param name="caFile">PEM file of the certificate authorities for rtmps. Empty means the system's.</param>
    public static IReadOnlyList<string> Puller(string url, string caFile) =>
        [
            .. _quiet,
            "-nostdin",
            "-protocol_whitelist",
            ProtocolsOf(url),
            .. Trust(url, caFile),
            .. IsTransportStream(url) ? _srtBuffers : [],
            "-f",
            "data",
            "-i",
            url,
            .. "-map 0 -c copy -f data -flush_packets 1 pipe:1".Split(' '),
        ];

    /// <summary>True for SRT, which carries a transport stream. RTMP carries FLV tags.</summary>
    public static bool IsTransportStream(string url) => url.StartsWith("srt:", StringComparison.OrdinalIgnoreCase);

    public static IReadOnlyList<string> Encoder(LivePlan plan, IEnumerable<string> input, string output, bool dropsCaptions = false) =>
        [
            .. input,
            .. plan.HasAudio ? [] : _silence,
            "-filter_complex",
            Filters(plan),
            .. _audio, // first, or its one thread would apply to the video too
            .. plan.Renditions.SelectMany((rendition, i) => Rendition(plan, rendition, i)),
            .. dropsCaptions && plan.Renditions.Any(each => !each.IsCopied) ? (string[])["-a53cc", "0"] : [],
            .. (plan.HasAudio ? "-map [a]" : "-map 1:a:0 -shortest").Split(' '),
            .. $"-map_metadata -1 -video_track_timescale {VideoPlan.Timescale}".Split(' '),
            .. FfmpegArguments.BitExact,
            .. (
                $"-avoid_negative_ts disabled -output_ts_offset {OffsetSeconds} -use_editlist 0 -max_interleave_delta 2000000"
                + $" -flush_packets 1 -f mp4 -frag_duration {(plan.IsLowLatency ? LowLatencyFragmentMicroseconds : FragmentMicroseconds)}"
                + " -movflags +empty_moov+default_base_moof+separate_moof+frag_discont+skip_trailer"
            ).Split(' '),
            output,
        ];

    /// <summary>
    /// Moves a recorded generation to its time in the recording, in seconds. A track cannot change its codec, so if the generations differ,
    /// all become H.264 or AAC.
    /// </summary>
    /// <param name="needsAudio">Whether the output has audio. It is silence if the generation has none.</param>
    public static IReadOnlyList<string> Remux(
        string path,
        IMediaAnalysis own,
        IReadOnlyList<IMediaAnalysis> all,
        double offset,
        bool needsAudio,
        string output
    )
    {
        var (video, audio) = (own.Video!.CodecName, own.Audio.FirstOrDefault()?.CodecName);
        var keepsVideo = video == "h264" || (video != "av1" && all.All(each => each.Video!.CodecName == video));
        var keepsAudio = audio == "aac" || all.All(each => each.Audio.FirstOrDefault()?.CodecName == audio);
        return
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(own.Format.FormatName.Split(',')[0]),
            "-i",
            FfmpegArguments.FileUrl(path),
            .. !needsAudio ? ["-map", "0:v:0"]
            : audio is not null ? $"-map 0:v:0 -map 0:a:0? {(keepsAudio ? "-c:a copy" : RecordedAudio)}".Split(' ')
            : [.. _silence, "-map", "0:v:0", "-map", "1:a:0", .. _audio, "-shortest"],
            .. (keepsVideo ? "-c:v copy" : "-c:v libx264 -threads 1 -preset veryfast -crf 18 -bf 0 -g 120 -pix_fmt yuv420p").Split(' '),
            .. $"-muxdelay 0 -muxpreload 0 -output_ts_offset {offset:0.000000}".Split(' '),
            .. $"-mpegts_flags +initial_discontinuity -f mpegts {output}".Split(' '), // packet counters restart
        ];
    }

    /// <summary>Gives a recording of AV1 a duration and an index. Audio is encoded, because its parameters cannot change there.</summary>
    public static IReadOnlyList<string> IndexAv1(string path, bool needsAudio, string output) =>
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input("matroska"),
            "-i",
            FfmpegArguments.FileUrl(path),
            .. FfmpegArguments.BitExact,
            .. $"-c:v copy {(needsAudio ? RecordedAudio : "-an")} -f matroska {output}".Split(' '),
        ];

    /// <summary>A slot is one core, so there is one thread for each.</summary>
    public static IEnumerable<string> Input(string name, string protocol, string format = "mpegts", int threads = 1) =>
        [
            .. _quiet,
            .. (
                $"-protocol_whitelist {protocol} -format_whitelist {format} -f {format} -probesize 1000000 -analyzeduration 1000000"
                + $" -threads {threads} -filter_complex_threads {threads}"
            ).Split(' '),
            .. FfmpegArguments.BoundedPictures,
            "-i",
            name,
        ];

    private static string Filters(LivePlan plan)
    {
        List<string> graph = [];
        var deinterlace = plan.Picture.Interlaced ? "bwdif=mode=send_frame:parity=auto:deint=interlaced," : "";
        var from = plan.PassesThrough ? $"[0:v:0]{AtMost30}," : $"[0:v:0]{deinterlace}fps=fps={plan.Rate}:start_time=0,";
        foreach (var (i, rendition) in plan.Renditions.Index().Where(each => !each.Item.IsCopied))
        {
            var scale =
                graph.Count == 0 ? FilterGraph.First(plan.Picture, rendition) : FilterGraph.Scale(rendition.Width, rendition.Height);
            graph.Add($"{from}{scale},setsar=1{(i == plan.Renditions.Count - 1 ? $"[r{i}]" : $",split=2[r{i}][n{i}]")}");
            from = $"[n{i}]";
        }

        // Gaps in the input's sound become silence, and so does the time from 0 to its start. "flags=res" resamples from the beginning:
        // otherwise ffmpeg 5.1 starts with the first drift and inserts the silence from 0 again.
        if (plan.HasAudio)
        {
            graph.Add($"[0:a:0]aresample={LivePlan.AudioRate}:async=1000:first_pts=0:flags=res,aformat=channel_layouts=stereo[a]");
        }
        return string.Join(';', graph);
    }

    private static string[] Rendition(LivePlan plan, RenditionPlan rendition, int index) =>
        rendition.IsCopied
            ?
            [
                "-map",
                "0:v:0",
                $"-c:v:{index}",
                "copy",
                $"-bsf:v:{index}",
                $"{ChunkArguments.Metadata}{ChunkArguments.TickRate(plan.Rate.PerSecond)}",
            ]
            : ["-map", $"[r{index}]", .. plan.Profile.Video(rendition, plan.RateOf(rendition), plan.Picture.Colours, index)];

    /// <summary>By default, ffmpeg accepts any certificate. For the host name, see <see cref="FfmpegBuild.ChecksHostNames"/>.</summary>
    private static string[] Trust(string url, string caFile)
    {
        if (!url.StartsWith("rtmps:", StringComparison.OrdinalIgnoreCase))
        {
            return [];
        }
        if (caFile.Length == 0 && File.Exists(SystemCaFile))
        {
            caFile = SystemCaFile;
        }
        return caFile.Length == 0 ? ["-tls_verify", "1"] : ["-tls_verify", "1", "-ca_file", caFile];
    }

    private static string ProtocolsOf(string url) =>
        url.Split(':')[0].ToLowerInvariant() switch
        {
            "rtmp" => "rtmp,tcp",
            "rtmps" => "rtmps,tls,tcp",
            "srt" => "srt,udp",
            _ => throw new InputRefusedException("The input's URL must begin with rtmp, rtmps or srt."),
        };
}
