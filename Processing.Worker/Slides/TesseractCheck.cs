using Lifecycle.Store.Slides;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Slides;

namespace Processing.Worker.Slides;

/// <summary>Finds out whether this worker can read slides, and lets the other services know.</summary>
public sealed partial class TesseractCheck(
    Tesseract tesseract,
    SlideJobs jobs,
    ScratchSpace scratch,
    TimeProvider time,
    ILogger<TesseractCheck> logger
)
{
    private static readonly TimeSpan _every = TimeSpan.FromMinutes(2);

    private volatile IReadOnlyList<string>? _languages;
    private long? _checkedAt;

    /// <summary>Empty without a Tesseract that works.</summary>
    public IReadOnlyList<string> Languages => _languages ?? [];

    /// <summary>What the worker adds to its encoders when it claims a task.</summary>
    public string[] Capabilities => Languages.Count > 0 ? [SlideJobs.Capability] : [];

    public async Task PassAsync(CancellationToken ct)
    {
        if (_checkedAt is { } last && time.GetElapsedTime(last) < _every)
        {
            return;
        }

        if (Languages.Count == 0)
        {
            var (languages, fault) = await ListLanguagesAsync(ct);
            if (languages.Count == 0 && _languages is null)
            {
                Log.Missing(logger, fault);
            }

            _languages = languages;
        }

        await (Languages.Count > 0 ? jobs.AnnounceReaderAsync(ct) : Task.CompletedTask);
        _checkedAt = time.GetTimestamp();
    }

    private async Task<(IReadOnlyList<string> Languages, string Fault)> ListLanguagesAsync(CancellationToken ct)
    {
        try
        {
            using ScratchFolder folder = new(scratch, FfmpegRunner.CreateWorkDir(scratch.Root));
            return (await tesseract.ListLanguagesAsync(folder.Path, ct), "It is not installed, or has no language.");
        }
        catch (Exception failure) when (failure is MediaFailureException or IOException or UnauthorizedAccessException)
        {
            return ([], failure.Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "This worker reads no slides, because Tesseract is unavailable (Slides:TesseractPath). {Fault}")]
        public static partial void Missing(ILogger logger, string fault);
    }
}
