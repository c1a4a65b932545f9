using System.Text;
using System.Text.Json;
using FFMpegCore;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Probes a file with ffprobe: in the sandbox, with only the file protocol and with demuxers that open no second file. FFMpegCore parses
/// the result.
/// </summary>
internal sealed class SourceProbe(FfmpegRunner ffmpeg, MediaSettings settings, string workDir, int niceness = FfmpegSandbox.DefaultNiceness)
{
    /// <summary>Far more than the streams, tags and side data of any legitimate file, and enough for about 50,000 packets.</summary>
    private const int MaxOutputChars = 8 << 20;

    /// <summary>ffmpeg's AVPROBE_SCORE_RETRY. Up to this score the content only resembles the format: text files pass as MP3.</summary>
    private const int MinAudioScore = 25;

    /// <summary>
    /// The entries to print, and no others. FFMpegCore also converts tags that are not needed, and throws on a non-numeric <c>rotate</c>,
    /// on a <c>DURATION</c> of a billion hours, and on two names that differ only in case. Any file can have them.
    /// </summary>
    public static IReadOnlyList<string> Entries { get; } =
    [
        "-of",
        "json",
        "-show_entries",
        "format=format_name,probe_score,duration,start_time:chapter=start_time:chapter_tags=title:"
            + "stream=index,duration,codec_type,codec_name,profile,pix_fmt,width,height,sample_aspect_ratio,field_order,color_range,"
            + "color_space,color_transfer,color_primaries,time_base,r_frame_rate,avg_frame_rate,channels,sample_rate,"
            + "sample_fmt,channel_layout,codec_tag_string:"
            + "stream_disposition=default,attached_pic,forced,hearing_impaired,visual_impaired,descriptions:"
            + "stream_tags=language,title,alpha_mode:stream_side_data=side_data_type,rotation,displaymatrix,projection,type,dv_profile,"
            + "crop_top,crop_bottom,crop_left,crop_right,max_luminance,max_content",
    ];

    /// <summary>Probes a file as it was uploaded, and checks that it can become a video.</summary>
    /// <exception cref="MediaUnusableException">It cannot.</exception>
    public async Task<IMediaAnalysis> ProbeUploadAsync(string path, CancellationToken ct)
    {
        await ContentSniffer.CheckAsync(path, ct); // before ffprobe parses an index
        var probe = await ProbeAsync(path, null, ct);
        Check(probe);
        return probe;
    }

    /// <exception cref="MediaUnusableException">FFMpegCore cannot parse the output, or ffprobe ran out of memory.</exception>
    public async Task<IMediaAnalysis> ProbeAsync(string path, string? demuxer, CancellationToken ct) =>
        Parse(await PrintAsync(CommandOf(path, Arguments(path, demuxer)), ct));

    /// <summary>Like <see cref="ProbeUploadAsync"/>, for a file that <see cref="ContentSniffer"/> has checked.</summary>
    /// <param name="intervals">The packets to report, as for ffprobe's <c>-read_intervals</c>.</param>
    /// <exception cref="MediaUnusableException">The file cannot become a video, or the intervals have too many packets.</exception>
    public async Task<(IMediaAnalysis Probe, IReadOnlyList<ProbedPacket> Packets)> ProbeWithPacketsAsync(
        string path,
        string intervals,
        CancellationToken ct
    )
    {
        var command = CommandOf(path, ["-read_intervals", intervals, "-show_entries", ProbedPacket.Entries, .. Arguments(path, null)]);
        var json = await PrintAsync(command, ct);
        var probe = Parse(json);
        Check(probe);
        return (probe, JsonSerializer.Deserialize(json, ProbeJson.Default.ProbedPackets)!.Packets ?? []);
    }

    private FfmpegCommand CommandOf(string path, IReadOnlyList<string> arguments) =>
        FfmpegCommand.Of(settings, arguments, workDir, path) with
        {
            Tool = "ffprobe",
            Niceness = niceness,
            TotalTimeout = TimeSpan.FromSeconds(settings.StallTimeoutSeconds),
        };

    /// <summary>Runs ffprobe and passes on the fields of each line that it prints.</summary>
    /// <returns>The end of its error messages.</returns>
    public Task<string> ReadAsync(
        string path,
        string demuxer,
        IEnumerable<string> arguments,
        Action<string[]> onLine,
        CancellationToken ct
    ) =>
        ffmpeg.RunAsync(
            FfmpegCommand.Of(
                settings,
                [
                    "-hide_banner",
                    "-v",
                    "error",
                    .. FfmpegArguments.Input(demuxer),
                    .. arguments.Contains("-of") ? arguments : [.. arguments, "-of", "csv=p=0"],
                    FfmpegArguments.FileUrl(path),
                ],
                workDir,
                path
            ) with
            {
                Tool = "ffprobe",
                OnLine = line =>
                {
                    onLine(line.Split(','));
                    return true;
                },
            },
            ct
        );

    private async Task<string> PrintAsync(FfmpegCommand command, CancellationToken ct)
    {
        var json = new StringBuilder();
        try
        {
            await ffmpeg.RunAsync(
                command with
                {
                    OnLine = line =>
                    {
                        if (json.Length + line.Length > MaxOutputChars)
                        {
                            throw new MediaUnusableException("Not a video: the file has too much metadata.");
                        }
                        json.AppendLine(line);
                        return true;
                    },
                },
                ct
            );
        }
        catch (MediaFailureException failure)
            when (failure.Failure is { Category: FailureCategory.Resources, StderrTail: { Length: > 0 } messages }
                && messages.Contains(FfmpegFailures.NoMemory)
            )
        {
            throw new MediaUnusableException(
                $"The file cannot be read: that would need more than {FfmpegPrograms.ProbeMemory >> 30} GiB of memory.",
                messages
            );
        }
        return json.ToString();
    }

    private static IMediaAnalysis Parse(string json)
    {
        try
        {
            return FFProbe.FromJson(json);
        }
        catch (Exception exception) // any exception is caused by the file's content
        {
            throw new MediaUnusableException($"The file's metadata cannot be read: {exception.Message}");
        }
    }

    public static IReadOnlyList<string> Arguments(string path, string? demuxer) =>
        [
            "-hide_banner",
            "-v",
            "error",
            .. demuxer is null ? FfmpegArguments.AnyInput : FfmpegArguments.Input(demuxer),
            .. Entries,
            FfmpegArguments.FileUrl(path),
        ];

    /// <exception cref="MediaUnusableException">The file cannot become a video.</exception>
    public void Check(IMediaAnalysis probe)
    {
        var (streams, video) = (probe.Raw.Streams.Count, probe.Video);
        if (streams == 0)
        {
            throw new MediaUnusableException("Not a video: no known media format was found in the file.");
        }
        if (streams > settings.MaxStreams)
        {
            throw new MediaUnusableException($"The file has {streams} streams; at most {settings.MaxStreams} are accepted.");
        }
        if (video is null && (!probe.Audio.Any() || probe.Format.ProbeScore <= MinAudioScore))
        {
            throw probe.VideoTracks.Any() ? probe.Undecodable()
            : probe.Format.ProbeScore > MinAudioScore && probe.AudioStreams is [var audio, ..]
                ? new(
                    $"The file's audio cannot be decoded: it is damaged, or its codec, {probe.RawOf(audio).CodecLabel}, is not supported."
                )
            : new MediaUnusableException("Not a video: the file has no picture and no sound.");
        }
        if (probe.DurationSeconds > settings.MaxDurationSeconds && !settings.EndsAtMaxDuration && !Normalizer.JoinsTimes(probe))
        {
            throw new MediaUnusableException(
                $"The video lasts {probe.DurationSeconds:0} s; at most {settings.MaxDurationSeconds:0} s are accepted."
            );
        }
        if (video is not null && Math.Max(video.Size.Width, video.Size.Height) > settings.MaxSide)
        {
            throw new MediaUnusableException(
                $"The picture is {video.Width}x{video.Height}; at most {settings.MaxSide} pixels a side are accepted."
            );
        }
    }
}
