using Lifecycle.Contracts.Captions;
using VideoPlatform.Cli.Folders;
using VideoPlatform.Portability;

namespace VideoPlatform.Cli.Moving;

/// <summary>Writes an account's library to a folder. Another run keeps the originals that are there.</summary>
internal sealed class LibraryExport(VideoPlatformClient client, MoveReport report, string folder)
{
    public async Task RunAsync(CancellationToken ct)
    {
        FileRights.CreatePrivateFolder(folder);

        // A video keeps the name of its first export when its title changes.
        var earlier = FolderListing
            .Of(Directory.EnumerateFiles(folder))
            .Videos.ToLookup(each => Path.GetFileNameWithoutExtension(each.Path).Split(' ')[^1], each => Path.GetFileName(each.Path));
        Dictionary<Guid, string> names = [];
        await foreach (var video in client.ListVideosAsync(new(Scope: "own"), ct))
        {
            var name = names[video.Id] = earlier[FolderNames.MarkOf(video.Id)].FirstOrDefault() ?? FolderNames.ExportOf(video);
            var path = Path.Combine(folder, name);
            await report.TryAsync(path, async () =>
            {
                await WriteSidecarsAsync(video, path, ct); // first, so that no original lies there without its visibility
                report.Add(
                    path,
                    await report.Print.WithProgressAsync(name, progress => WriteOriginalAsync(video, path, progress, ct)),
                    video
                );
            });
        }

        var playlists = client
            .ListPlaylistsAsync(ct)
            .Reverse()
            .Select(each => new FolderPlaylist(
                each.Title,
                [.. each.VideoIds.Where(names.ContainsKey).Select(id => names[id])],
                each.Description,
                each.Visibility
            ));
        await FolderJson.WriteAsync(Path.Combine(folder, FolderNames.Playlists), await playlists.ToListAsync(ct), ct);
    }

    private async Task<string> WriteOriginalAsync(Video video, string path, IProgress<TransferProgress>? progress, CancellationToken ct)
    {
        if (File.Exists(path) && await RemoteLibrary.IsOriginalAsync(client, video, path, ct))
        {
            return "skipped";
        }

        await LocalFiles.WriteAsync(path, file => client.DownloadSourceAsync(video.Id, file, progress, ct));
        return "exported";
    }

    private async Task WriteSidecarsAsync(Video video, string path, CancellationToken ct)
    {
        var tracks = await client.ListCaptionsAsync(video.Id, ct);
        var chapters = await client.GetChaptersAsync(video.Id, ct);
        var versions = video.IsReady && video.Version != 1 ? await client.ListVersionsAsync(video.Id, ct) : [];
        var trim = versions
            .Where(each => each is { Status: "current", IsTrimmed: true })
            .Select(each => new SidecarTrim(each.Start, each.End))
            .FirstOrDefault();
        VideoSidecar sidecar = new(
            video.Title,
            video.Description,
            [.. video.Tags],
            video.Language,
            video.Visibility,
            video.AllowDownload,
            video.Metadata,
            FolderNames.OriginalOf(video),
            video.CreatedAt,
            trim,
            chapters.Origin == "custom" || (chapters.Origin == "description" && trim is not null) ? chapters.Chapters : null,
            tracks.Count > 0 ? tracks.ToDictionary(track => track.Language, track => track.Label) : null
        );
        await FolderJson.WriteAsync($"{path}.json", sidecar, ct);
        foreach (var track in tracks)
        {
            var language = LanguageTags.Normalize(track.Language) ?? throw new InvalidDataException($"'{track.Language}' is no language.");
            await LocalFiles.WriteAsync(Path.ChangeExtension(path, $"{language}.vtt"), file =>
                client.DownloadCaptionsAsync(video.Id, language, file, ct)
            );
        }

        if (video.CustomPoster)
        {
            await LocalFiles.WriteAsync(Path.ChangeExtension(path, "poster.jpg"), file => client.DownloadPosterAsync(video.Id, file, ct));
        }
    }
}
