namespace VideoPlatform.Media.Ffmpeg;

internal sealed record FfmpegCommand
{
    /// <summary><c>ffmpeg</c>, <c>ffprobe</c>, or the name or path of another program.</summary>
    public string Tool { get; init; } = "ffmpeg";

    public required IReadOnlyList<string> Arguments { get; init; }

    /// <summary>Relative names in the arguments refer to this folder. The sandbox's user can write to it.</summary>
    public required string WorkDir { get; init; }

    /// <summary>The input file, or <see langword="null"/> if it is in <see cref="WorkDir"/>.</summary>
    public string? SourcePath { get; init; }

    public required TimeSpan StallTimeout { get; init; }

    public required TimeSpan TotalTimeout { get; init; }

    /// <summary>Of address space, if it needs less than ffmpeg gets.</summary>
    public long MaxMemoryBytes { get; init; } = long.MaxValue;

    public int Niceness { get; init; } = FfmpegSandbox.DefaultNiceness;

    /// <summary>Receives every line of standard output. Returns <see langword="true"/> if the line shows progress.</summary>
    public Func<string, bool> OnLine { get; init; } = _ => true;

    /// <summary>Creates a command with a task's time limits.</summary>
    public static FfmpegCommand Of(MediaSettings settings, IReadOnlyList<string> arguments, string workDir, string? sourcePath) =>
        new()
        {
            Arguments = arguments,
            WorkDir = workDir,
            SourcePath = sourcePath,
            Niceness = settings.IsAwaited ? 0 : FfmpegSandbox.DefaultNiceness,
            StallTimeout = TimeSpan.FromSeconds(settings.StallTimeoutSeconds + settings.CutSeconds),
            TotalTimeout = TimeSpan.FromSeconds(settings.TaskTimeoutSeconds + settings.CutSeconds),
        };
}

/// <summary>One run of ffmpeg between pipes, which lasts until its caller ends it.</summary>
internal sealed record FfmpegPipeCommand
{
    /// <summary><c>ffmpeg</c>, or the path of another build.</summary>
    public string Tool { get; init; } = "ffmpeg";

    public required IReadOnlyList<string> Arguments { get; init; }

    public required string WorkDir { get; init; }

    /// <inheritdoc cref="FfmpegCommand.SourcePath"/>
    public string? SourcePath { get; init; }

    /// <summary>Only for processes that fetch an input and parse nothing but its container.</summary>
    public bool HasNetwork { get; init; }

    /// <summary>Determines the CPU time limit.</summary>
    public required TimeSpan AtMost { get; init; }

    /// <summary>Text to remove from ffmpeg's messages, such as an address that contains a key.</summary>
    public string? Secret { get; init; }
}

internal static class FfmpegArguments
{
    /// <summary>
    /// The only demuxers allowed for sources, which are untrusted. None of them opens a second file (mov's data references are off). A
    /// playlist, in contrast, names files and addresses to read.
    /// </summary>
    public const string AllowedDemuxers =
        "mov,matroska,mpegts,avi,flv,ogg,mpeg,asf,mxf,ivf,dv,wav,w64,aiff,mp3,flac,aac,ac3,eac3,caf,amr,gif";

    /// <summary>Arguments before an untrusted input with a known demuxer.</summary>
    public static IEnumerable<string> Input(string demuxer) =>
        demuxer == "mov" ? [.. AnyInput, "-f", demuxer, "-enable_drefs", "0", "-use_absolute_path", "0"] : [.. AnyInput, "-f", demuxer];

    /// <summary>The same for an unknown demuxer.</summary>
    public static IReadOnlyList<string> AnyInput { get; } =
    [
        "-protocol_whitelist",
        "file",
        "-format_whitelist",
        AllowedDemuxers,
        .. BoundedPictures,
        // Bytes and microseconds within which a track must appear. Equal for all tools, so that they find the same tracks.
        "-probesize",
        "20000000",
        "-analyzeduration",
        "20000000",
    ];

    /// <summary>8192 by 8192, for every picture: the first one's size says nothing about the others.</summary>
    public static IReadOnlyList<string> BoundedPictures => ["-max_pixels", "67108864"];

    /// <summary>Names the protocol explicitly, so that no file name is mistaken for an address of another protocol.</summary>
    public static string FileUrl(string path) => $"file:{path}";

    /// <summary>Output without version strings and dates: the same source gives the same bytes.</summary>
    public static IReadOnlyList<string> BitExact { get; } = ["-fflags", "+bitexact", "-flags", "+bitexact"];

    /// <summary>The same, and without the source's metadata.</summary>
    public static IReadOnlyList<string> OnlyMedia { get; } = ["-map_metadata", "-1", "-map_chapters", "-1", .. BitExact];

    public static IReadOnlyList<string> Quiet { get; } =
    // The caller decides how much damage is acceptable, not ffmpeg.
    ["-hide_banner", "-nostdin", "-nostats", "-y", "-v", "error", "-progress", "pipe:1", "-stats_period", "0.5", "-max_error_rate", "1"];
}
