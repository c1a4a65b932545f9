namespace VideoPlatform.Media.Ffmpeg;

/// <summary>What the installed ffmpeg can do, by its own account. Plans do not depend on it: see ADR 37.</summary>
/// <param name="Banner">Its version, its build options and the versions of its libraries.</param>
public sealed record FfmpegBuild(string Banner, IReadOnlyList<string> VideoEncoders)
{
    /// <summary>The major version of libavformat in ffmpeg 9. Unlike ffmpeg's own version, it is also a number in a snapshot.</summary>
    private const int FormatLibraryOf9 = 63;

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    /// <inheritdoc cref="FfmpegPipeCommand.Tool"/>
    public string Tool { get; init; } = "ffmpeg";

    public IReadOnlyList<string> AudioEncoders { get; init; } = [];

    public string Version => WordAfter("version") ?? "of an unknown version";

    public bool HasSrt => Words.Contains("--enable-libsrt");

    /// <summary>With OpenSSL, 7.1 accepts a trusted certificate of any host, and 9 does not. Versions between count as 7.1.</summary>
    public bool ChecksHostNames =>
        !Words.Contains("--enable-openssl")
        || (int.TryParse(WordAfter("libavformat")?.Split('.')[0], out var major) && major >= FormatLibraryOf9);

    /// <summary>
    /// While one output of a filter graph waits for a frame, 7.1 keeps those of the others in memory, and loses them if the graph restarts.
    /// </summary>
    public bool HoldsBackFrames => string.Concat(Words).Contains("libavformat61.7.", StringComparison.Ordinal);

    private string[] Words => Banner.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    /// <exception cref="MediaFailureException">ffmpeg does not run.</exception>
    public static async Task<FfmpegBuild> ReadAsync(FfmpegRunner ffmpeg, string workDir, CancellationToken ct) =>
        ffmpeg.Build = await ReadAsync(ffmpeg, "ffmpeg", workDir, ct);

    /// <summary>
    /// Chooses the build that fetches a live input: the first on the PATH that can, otherwise this one. conda-forge's has no SRT, and the
    /// distribution's often follows it.
    /// </summary>
    public async Task<FfmpegBuild> ChoosePullerAsync(FfmpegRunner ffmpeg, string url, string workDir, CancellationToken ct)
    {
        foreach (var tool in RefusalOf(url) is null ? [] : ffmpeg.OtherBuilds)
        {
            try
            {
                var other = await ReadAsync(ffmpeg, tool, workDir, ct);
                if (other.RefusalOf(url) is null)
                {
                    return other;
                }
            }
            catch (MediaFailureException)
            {
                // A build that does not run is no choice.
            }
        }

        return this;
    }

    private static async Task<FfmpegBuild> ReadAsync(FfmpegRunner ffmpeg, string tool, string workDir, CancellationToken ct)
    {
        List<string> video = [];
        List<string> audio = [];
        var banner = await ffmpeg.RunAsync(
            new FfmpegCommand
            {
                Tool = tool,
                Arguments = ["-encoders"],
                WorkDir = workDir,
                StallTimeout = _within,
                TotalTimeout = _within,
                OnLine = line =>
                {
                    // " V....D libx264              libx264 H.264 ...": kind and abilities, name, description.
                    if (
                        line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                        is [[('V' or 'A') and var kind, ..], not "=" and var name, _, ..]
                    )
                    {
                        (kind == 'V' ? video : audio).Add(name);
                    }
                    return true;
                },
            },
            ct
        );
        return new(banner, video) { Tool = tool, AudioEncoders = audio };
    }

    /// <returns>Why this build cannot pull a live input, for the stream's owner, or <see langword="null"/> if it can.</returns>
    public string? RefusalOf(string url) =>
        url.Split(':')[0].ToLowerInvariant() switch
        {
            "srt" when !HasSrt => "The worker's ffmpeg was built without SRT. Use RTMP, or ask the operator for an ffmpeg with libsrt.",
            "rtmps" when !ChecksHostNames =>
                "The worker's ffmpeg cannot verify the host in an RTMPS certificate. Ask the operator for ffmpeg 9 or one with GnuTLS.",
            _ => null,
        };

    private string? WordAfter(string word) => Words.SkipWhile(other => other != word).ElementAtOrDefault(1);
}
