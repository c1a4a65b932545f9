using Lifecycle.Contracts.Captions;
using VideoPlatform.Captions;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Moving;

/// <summary>Reports what an upload would make of each file, and changes nothing.</summary>
/// <param name="client">Shows what is uploaded already. Without it, everything counts as new.</param>
internal sealed class DryRun(VideoPlatformClient? client, MoveReport report)
{
    public async Task RunAsync(LocalLibrary local, CancellationToken ct)
    {
        var remote = client is null ? null : await RemoteLibrary.ReadAsync(client, local.Videos, ct);
        foreach (var name in local.Urls.Keys)
        {
            Plan(name, "A video that the platform fetches.");
        }

        foreach (var file in local.Videos)
        {
            await report.TryAsync(file.Files.Path, async () =>
                await PlanAsync(file, remote is null ? null : await remote.TakeAsync(file, ct))
            );
        }

        var paths = local.Videos.Select(file => Path.GetFullPath(file.Files.Path)).ToHashSet();
        foreach (var playlist in local.Playlists)
        {
            var (title, videos, _, _) = playlist.Content;
            await report.TryAsync(playlist.Name, () =>
                Plan(
                    playlist.Name,
                    $"The playlist \"{title}\", with {videos.Select(playlist.PathOf).Count(paths.Contains)} of {videos.Count} videos."
                )
            );
        }
    }

    private static string DescribeCaptions(LocalVideo file, string language, string path)
    {
        try
        {
            var cues = CaptionFile.Read(LocalFiles.ReadSmall(path), LanguageTags.Or(language, file.Fields.Language));
            return cues.Count == 0 ? throw new InvalidDataException("The file has no cues.")
                : FlightData.IsIn(cues) ? SidecarUpload.WithheldAs(language)
                : $"Captions of {file.Filename}: language {language}, cues {cues.Count}.";
        }
        catch (CaptionFormatException exception)
        {
            throw new InvalidDataException(exception.Message, exception);
        }
    }

    private async Task PlanAsync(LocalVideo file, Video? uploaded)
    {
        var (files, _, fields, note) = file;
        string?[] facts =
        [
            $"The video \"{fields.Title ?? file.Filename}\"",
            file.IsAtMostUnlisted ? "at most unlisted" : fields.Visibility,
            fields.CreatedAt is { } date ? $"of {date:yyyy-MM-dd}" : null,
            fields.Tags is [_, ..] ? $"tags {fields.Tags.Length}" : null,
            fields.Chapters is [_, ..] ? $"chapters {fields.Chapters.Count}" : null,
            fields.Trim is null ? null : "trimmed",
        ];
        var detail = uploaded is null ? $"{string.Join(", ", facts.OfType<string>())}. {note}".TrimEnd() : "It is uploaded already.";
        report.Add(files.Path, uploaded is null ? "planned" : "skipped", uploaded, detail: detail);
        Plan(uploaded is null ? files.Sidecar : null, $"Metadata of {file.Filename}.");
        Plan(uploaded is null ? files.Info : null, $"Metadata of {file.Filename}.");
        Plan(uploaded?.CustomPoster == true ? null : files.Poster, $"The poster of {file.Filename}.");
        foreach (var described in files.Described)
        {
            Plan(described.File, $"The audio description of {file.Filename} in {described.Language}, unless it has one.");
        }

        foreach (
            var (language, path) in files.Captions.ExceptBy(uploaded?.Captions.Select(track => track.Language) ?? [], each => each.Key)
        )
        {
            await report.TryAsync(path, () => Plan(path, DescribeCaptions(file, language, path)));
        }
    }

    private void Plan(string? file, string detail)
    {
        if (file is not null)
        {
            report.Add(file, "planned", detail: detail);
        }
    }
}
