namespace VideoPlatform.Media.Ffmpeg;

/// <summary>Determines whether the file or the machine made a process fail.</summary>
internal static class FfmpegFailures
{
    public const string NoMemory = "Cannot allocate memory";

    private const string NoQuota = "Disk quota exceeded";
    private const string Lacking = "The worker's ffmpeg lacks an encoder, a filter or an option that this video needs.";
    private const string NoDecoder = "The media uses a codec that is not supported.";

    private const int SignalBase = 128;
    private const int MaxSignal = 31;

    /// <summary>
    /// Texts in ffmpeg's messages and their meaning. The first match counts, so faults of the machine come before those of the file.
    /// </summary>
    private static readonly (string Text, FailureCategory Category, string Message)[] _known =
    [
        ("failed to execute", FailureCategory.Resources, "The worker could not start its media tools."),
        ("error while loading shared libraries", FailureCategory.Resources, "The worker could not start its media tools."),
        ("No space left on device", FailureCategory.Storage, "The worker's disk is full."),
        (NoQuota, FailureCategory.Storage, "The worker's disk is full."),
        ("Input/output error", FailureCategory.Storage, "The worker could not read or write a file."),
        ("Read-only file system", FailureCategory.Storage, "The worker could not write a file."),
        ("Permission denied", FailureCategory.Storage, "The worker could not open a file."),
        (NoMemory, FailureCategory.Resources, "The worker ran out of memory."),
        ("Resource temporarily unavailable", FailureCategory.Resources, "The worker ran out of processes or threads."),
        ("Unknown encoder", FailureCategory.Resources, Lacking),
        ("Unknown decoder", FailureCategory.Media, NoDecoder),
        ("No such filter", FailureCategory.Resources, Lacking),
        ("Option not found", FailureCategory.Resources, Lacking),
        ("Decoder (codec", FailureCategory.Media, NoDecoder),
        ("no decoder found", FailureCategory.Media, NoDecoder),
        ("Picture size", FailureCategory.Media, "A picture in the video is larger than 8192x8192 pixels."),
        ("moov atom not found", FailureCategory.Media, "Not a video, or a truncated file: it has no index (moov)."),
        ("Format not on whitelist", FailureCategory.Media, "Not a video, or a format that is not supported."),
        ("not on whitelist", FailureCategory.Media, "Not a video: the file refers to other files."),
        ("Invalid data found when processing input", FailureCategory.Media, "Not a video: no known media format was found in the file."),
        ("Invalid argument", FailureCategory.Media, "The media could not be processed."),
        ("Numerical result out of range", FailureCategory.Media, "A picture in the video has invalid dimensions."),
        ("Error while processing the decoded data", FailureCategory.Media, "The media could not be decoded."),
        ("Error while filtering", FailureCategory.Media, "The media could not be decoded."),
        ("does not contain any stream", FailureCategory.Media, "Not a video: the file has no picture and no sound."),
        ("End of file", FailureCategory.Media, "The file is truncated."),
    ];

    /// <summary>ffmpeg 5.1 exits with 0 even if it could not write the end of a file.</summary>
    public static bool HasFailed(int exitCode, string stderrTail) =>
        exitCode != 0 || stderrTail.Contains("Error writing trailer") || stderrTail.Contains("Error closing file");

    /// <summary>Where 5.1 leaves an output without frames empty, later versions fail.</summary>
    public static bool HasEmptyOutput(MediaFailure failure) => failure.IsPermanent && failure.StderrTail.Contains("received no packets");

    /// <summary>With <c>-reinit_filter 0</c>, ffmpeg fails where a stream changes its channels or sample rate.</summary>
    public static bool HasChangedAudio(MediaFailure failure) => failure.StderrTail.Contains("Changing audio frame properties");

    /// <summary>Checks for errors of an audio stream's decoder, in the words of ffmpeg 5.1 and in those of later versions.</summary>
    public static bool ReportsDamagedAudio(string stderrTail, int streamIndex) =>
        stderrTail.Contains($"decoding stream #0:{streamIndex}:") || stderrTail.Contains($"[aist#0:{streamIndex}/");

    public static MediaFailure Classify(int exitCode, string stderrTail)
    {
        // Newer versions exit with 256 minus the error number: 228 for a full disk, and for a full quota 134, which is also SIGABRT.
        if (exitCode is > SignalBase and <= SignalBase + MaxSignal && !stderrTail.Contains(NoQuota))
        {
            var (category, message) = (exitCode - SignalBase) switch
            {
                9 or 15 => (FailureCategory.Resources, "The media process was killed."),
                24 => (FailureCategory.Resources, "The media process used up its CPU time."),
                25 => (FailureCategory.Resources, "The media process reached its file size limit."),
                var signal => (FailureCategory.Crash, $"The media process crashed with signal {signal}."),
            };
            return new MediaFailure(category, message, stderrTail);
        }

        foreach (var (text, category, message) in _known)
        {
            if (stderrTail.Contains(text))
            {
                return new MediaFailure(category, message, stderrTail);
            }
        }
        return new MediaFailure(FailureCategory.Unknown, $"The media process ended with code {exitCode}.", stderrTail);
    }
}
