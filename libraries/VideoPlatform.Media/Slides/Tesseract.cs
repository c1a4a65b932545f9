using Lifecycle.Contracts.Captions;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Slides;

/// <summary>Runs Tesseract in ffmpeg's sandbox, because it parses frames of untrusted files.</summary>
/// <param name="program">A name on the PATH, or a path.</param>
public sealed class Tesseract(FfmpegRunner sandbox, string program)
{
    /// <summary>Of address space. Four languages need a fifth of it.</summary>
    private const long MemoryBytes = 2L << 30;

    private const int MaxRows = 5000;
    private const int MaxRowChars = 500;

    /// <summary>A slide takes a few seconds.</summary>
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(60);

    /// <summary>Chooses among the installed languages: the video's, and then the operator's.</summary>
    /// <param name="tag">The video's language, as BCP 47.</param>
    /// <param name="usual">Tesseract's names, joined by <c>+</c>.</param>
    public static string LanguagesFor(string? tag, string usual, IReadOnlyList<string> installed)
    {
        IEnumerable<string> own = LanguageTags.PrimaryOf(tag ?? "") switch
        {
            "zh" => ["chi_sim", "chi_tra"],
            "nb" or "nn" => ["nor"],
            var primary => LanguageTags.FindByCode(primary)?.Codes ?? [],
        };
        return string.Join('+', own.Concat(usual.Split('+')).Intersect(installed, StringComparer.Ordinal).DefaultIfEmpty(installed[0]));
    }

    /// <returns>Its languages. Empty if it is not installed.</returns>
    /// <exception cref="MediaFailureException">It is installed, but does not run.</exception>
    public async Task<IReadOnlyList<string>> ListLanguagesAsync(string workDir, CancellationToken ct) =>
        Executables.Find(program) is null
            ? []
            : (await RunAsync(["--list-langs"], workDir, ct)).FindAll(line => line is not ("" or "osd") && !line.Contains(' '));

    /// <param name="image">A file in the work folder.</param>
    /// <returns>See <see cref="SlideText.Of"/>.</returns>
    /// <exception cref="MediaFailureException">It failed, or reached a limit.</exception>
    internal async Task<string?> ReadAsync(string workDir, string image, Cells moving, string languages, CancellationToken ct) =>
        SlideText.Of(
            await RunAsync([image, "-", "-l", languages, .. "--psm 11 --dpi 200 -c tessedit_create_tsv=1".Split(' ')], workDir, ct),
            moving
        );

    private async Task<List<string>> RunAsync(string[] arguments, string workDir, CancellationToken ct)
    {
        List<string> lines = [];
        FfmpegCommand command = new()
        {
            Tool = program,
            Arguments = arguments,
            WorkDir = workDir,
            StallTimeout = _timeout,
            TotalTimeout = _timeout,
            MaxMemoryBytes = MemoryBytes,
            OnLine = line =>
            {
                lines.AddRange(lines.Count < MaxRows && line.Length <= MaxRowChars ? [line] : []);
                return true;
            },
        };
        await sandbox.RunAsync(command, ct);
        return lines;
    }
}
