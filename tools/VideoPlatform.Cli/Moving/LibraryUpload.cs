using System.Security.Cryptography;

namespace VideoPlatform.Cli.Moving;

/// <summary>Uploads files, folders and URLs. It keeps no state: another run asks the platform what is missing.</summary>
/// <param name="overrides">The fields of videos from URLs and from standard input.</param>
/// <param name="again">Whether to upload what is there already.</param>
internal sealed class LibraryUpload(VideoPlatformClient client, MoveReport report, NewVideo overrides, bool again)
{
    private readonly Dictionary<string, Guid> _ids = [];

    private string? FreshKey => again ? $"{Guid.NewGuid()}" : null;

    public async Task RunAsync(LocalLibrary local, bool wait, CancellationToken ct)
    {
        foreach (var (name, url) in local.Urls)
        {
            await report.TryAsync(name, () => ImportAsync(url, name, ct));
        }

        var options = local.Videos.Any(file => file.IsAtMostUnlisted) ? await client.GetSignInOptionsAsync(ct) : null;
        await UploadAllAsync([.. local.Videos.Select(file => file.WithDefault(options?.DefaultVisibility))], ct);
        PlaylistUpload playlists = new(client, _ids);
        foreach (var playlist in local.Playlists)
        {
            await report.TryAsync(playlist.Name, () => playlists.SendAsync(playlist, ct));
        }

        await (wait ? WaitAsync(ct) : Task.CompletedTask);
    }

    /// <summary>Uploads standard input while it is read.</summary>
    public async Task RunInputAsync(bool wait, CancellationToken ct)
    {
        await using var input = Console.OpenStandardInput();
        await report.TryAsync("-", async () => report.Add("-", "uploaded", await client.UploadStreamAsync(input, overrides, ct: ct)));
        await (wait ? WaitAsync(ct) : Task.CompletedTask);
    }

    private async Task WaitAsync(CancellationToken ct)
    {
        foreach (var file in report.Files.Where(each => each.Status is not (null or "ready")).ToList())
        {
            await report.TryAsync(file.File, async () =>
            {
                var video = await report.Print.WithProgressAsync($"Processing {file.File}", _ =>
                    client.WaitForVideoAsync(file.Id!.Value, ct)
                );
                report.Add(file.File, file.Outcome, video, shownAs: "ready", file.Detail);
            });
        }
    }

    /// <summary>One after the other, so that the library keeps its order. A file's parts are sent in parallel.</summary>
    private async Task UploadAllAsync(List<LocalVideo> files, CancellationToken ct)
    {
        var library = await RemoteLibrary.ReadAsync(client, again ? [] : files, ct);
        foreach (var (index, file) in files.Index())
        {
            var path = file.Files.Path;
            await report.TryAsync(path, async () =>
            {
                var found = await library.TakeAsync(file, ct);
                var video = found
                    ?? await report.Print.WithProgressAsync($"{index + 1}/{files.Count} {Path.GetFileName(path)}", progress =>
                        SendAsync(file, library, progress, ct)
                    );
                _ids[Path.GetFullPath(path)] = video.Id;
                report.Add(path, found is null ? "uploaded" : "skipped", video, detail: file.Note);
                await new SidecarUpload(client, report, file, video).RunAsync(ct);
                if (video.Status == "failed")
                {
                    throw new InvalidDataException(video.Reason ?? "Its processing has failed.");
                }
            });
        }
    }

    private async Task<Video> SendAsync(LocalVideo file, RemoteLibrary library, IProgress<TransferProgress>? progress, CancellationToken ct)
    {
        var details = SidecarUpload.FirstFieldsOf(file);
        var video = await client.UploadAsync(file.Files.Path, details, progress, FreshKey, ct);
        while (!library.TryTake(video)) // a copy of this file, added since the last run, has taken its video
        {
            video = await client.UploadAsync(file.Files.Path, details, progress, $"after-{video.Id}", ct);
        }

        return video;
    }

    private async Task ImportAsync(Uri url, string name, CancellationToken ct)
    {
        var key = FreshKey ?? Convert.ToHexString(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(new { url, overrides })));
        var import = await client.ImportAsync(url, overrides, key, ct);
        for (var tries = 0; tries < 20 && !import.IsOpen && !await HasVideoAsync(import, ct); tries++)
        {
            import = await client.ImportAsync(url, overrides, $"after-{import.Id}", ct); // the next run follows the same chain
        }

        var id = await report.Print.WithProgressAsync(name, _ => client.WaitForImportAsync(import.Id, ct));
        report.Add(name, import.IsOpen ? "uploaded" : "skipped", await client.GetVideoAsync(id, ct));
    }

    private async Task<bool> HasVideoAsync(ImportInfo import, CancellationToken ct)
    {
        try
        {
            return import.VideoId is { } id && (await client.GetVideoAsync(id, ct)).Status != "failed";
        }
        catch (VideoPlatformException refusal) when (refusal.Code == "unknown-video")
        {
            return false;
        }
    }
}
