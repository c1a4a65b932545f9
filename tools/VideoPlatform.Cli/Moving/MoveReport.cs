namespace VideoPlatform.Cli.Moving;

/// <param name="Outcome">uploaded, exported, skipped, ignored, withheld or failed; in a dry run, planned instead of uploaded.</param>
/// <param name="Status">The video's.</param>
/// <param name="Detail">Why it is ignored, what it would become, or what was changed.</param>
internal sealed record MovedFile(
    string File,
    string Outcome,
    Guid? Id = null,
    string? Status = null,
    string? Url = null,
    string? Error = null,
    string? Detail = null
);

/// <summary>Collects what became of each file. A bad one does not stop the others, and is listed at the end.</summary>
internal sealed class MoveReport(Printer print)
{
    private readonly OrderedDictionary<string, MovedFile> _files = [];

    public Printer Print => print;

    /// <summary>Whether a private video's link has its playback token. An export's lines often end up in a log or a mail.</summary>
    public bool PrintsTokens { get; init; } = true;

    public IEnumerable<MovedFile> Files => _files.Values;

    public void Add(string file, string outcome, Video? video = null, string? shownAs = null, string? detail = null)
    {
        _files[file] = new(file, outcome, video?.Id, video?.Status, video?.Playback?.Watch, Detail: detail);
        var link = PrintsTokens ? video?.Playback?.Watch : video?.Playback?.Watch?.Split('?')[0];
        string?[] columns = [(shownAs ?? outcome).PadRight(8), file, link ?? video?.Id.ToString(), detail];
        print.Line(string.Join("  ", columns.OfType<string>()));
    }

    /// <summary>Adds to the detail of a file that is already listed.</summary>
    public void Note(string file, string note)
    {
        _files[file] = _files[file] with { Detail = $"{_files[file].Detail} {note}".TrimStart() };
        print.Line($"note      {file}  {note}");
    }

    public async Task TryAsync(string file, Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception failure) when (ExitException.StatusOf(failure) == ExitStatus.Failed)
        {
            _files[file] = new(file, "failed", _files.GetValueOrDefault(file)?.Id, Error: failure.Message);
        }
    }

    public Task TryAsync(string file, Action work) => TryAsync(file, () =>
        {
            work();
            return Task.CompletedTask;
        });

    /// <summary>Prints the summary, also of a run that had to stop.</summary>
    public async Task ConcludeAsync(Task run)
    {
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var failed = Files.Where(each => each.Error is not null).Select(each => $"failed    {each.File}: {each.Error}").ToList();
        var counts = Files.CountBy(each => each.Outcome).Select(count => $"{count.Value} {count.Key}").DefaultIfEmpty("No files");
        print.Result(Files, [$"{string.Join(", ", counts)}.", .. failed]);
        await run;
        if (failed.Count > 0)
        {
            throw new ExitException(ExitStatus.Failed, $"{failed.Count} of {_files.Count} files failed.");
        }
    }
}
