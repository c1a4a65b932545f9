using System.Net;
using System.Text;
using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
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
            var before = Path.Combine(folder, name);
            await report.TryAsync(before, async () =>
            {
                var extension = await ExtensionOfAsync(video, ct) ?? Path.GetExtension(name);
                name = name.EndsWith(extension, StringComparison.OrdinalIgnoreCase) ? name : Path.ChangeExtension(name, extension);
                names[video.Id] = name;
                var path = Path.Combine(folder, name);
                await WriteSidecarsAsync(video, path, ct); // first, so that no original lies there without its visibility
                Rename(before, path);
                report.Add(
                    path,
                    await report.Print.WithProgressAsync(name, progress => WriteOriginalAsync(video, path, progress, ct)),
                    video
                );
            });
        }

        var own = await client.ListPlaylistsAsync(ct).Reverse().ToListAsync(ct);
        foreach (var (title, id) in own.SelectMany(each => each.VideoIds.Except(names.Keys), (each, id) => (each.Title, id)))
        {
            report.Add($"{title}/{id}", "ignored", detail: "This video of the playlist belongs to another account, which can export it.");
        }

        var playlists = own.Select(each => new FolderPlaylist(
            each.Title,
            [.. each.VideoIds.Where(names.ContainsKey).Select(id => names[id])],
            each.Description,
            each.Visibility
        ));
        await FolderJson.WriteAsync(Path.Combine(folder, FolderNames.Playlists), playlists.ToList(), ct);
    }

    /// <summary>An earlier export can have another extension: <c>.bin</c>, or that of a file which was replaced since.</summary>
    private static void Rename(string before, string path)
    {
        if (before != path && File.Exists(before))
        {
            File.Move(before, path, overwrite: true);
            File.Delete($"{before}.json");
        }
    }

    private async Task<string?> ExtensionOfAsync(Video video, CancellationToken ct) =>
        FolderNames.ExtensionOf(video)
        ?? (
            video.Size > 0
                ? MediaSignatures.ExtensionOf(await RemoteLibrary.ReadOriginalAsync(client, video, 0, MediaSignatures.HeadBytes, ct))
                : null
        );

    private async Task<string> WriteOriginalAsync(Video video, string path, IProgress<TransferProgress>? progress, CancellationToken ct)
    {
        if (File.Exists(path) && await RemoteLibrary.IsOriginalAsync(client, video, path, ct))
        {
            return "skipped";
        }

        await LocalFiles.WriteAsync(path, file => client.DownloadSourceAsync(video.Id, file, progress, ct));
        return "exported";
    }

    /// <summary>Whether the file's subtitles are among the exported tracks, unless the owner has deleted them.</summary>
    private async Task<bool> HasNoMoreSubtitlesAsync(Video video, CancellationToken ct) =>
        await client.ListJobsAsync(videoId: video.Id, ct: ct).FirstOrDefaultAsync(job => job.Kind == "subtitles", ct)
            is { Status: "completed" };

    /// <param name="seconds">The file's length. Chapters of an earlier, longer file can lie beyond it.</param>
    private async Task<UntrimmedSidecar?> ReadUntrimmedAsync(
        Video video,
        IReadOnlyList<CaptionInfo> tracks,
        double? seconds,
        CancellationToken ct
    )
    {
        try
        {
            await client.ListDividedCuesAsync(video.Id, ct: ct);
        }
        catch (VideoPlatformException refusal) when (refusal.Status == HttpStatusCode.NotFound)
        {
            return null; // an earlier release, which would answer with the trimmed times
        }

        Dictionary<string, string> captions = [];
        foreach (var track in tracks.Where(each => each.Cues > 0))
        {
            using MemoryStream file = new();
            await client.DownloadUntrimmedCaptionsAsync(video.Id, track.Language, file, ct);
            captions[track.Language] = Encoding.UTF8.GetString(file.ToArray());
        }

        var (chapters, origin) = await client.GetUntrimmedChaptersAsync(video.Id, ct);
        return new(origin == "custom" ? [.. chapters.Where(each => each.Start < seconds)] : null, captions);
    }

    private async Task WriteSidecarsAsync(Video video, string path, CancellationToken ct)
    {
        var isExtracted = await HasNoMoreSubtitlesAsync(video, ct); // first, because the extraction can end meanwhile
        var list = await client.GetCaptionListAsync(video.Id, ct);
        List<CaptionInfo> tracks = [.. list.Captions, .. list.Withheld, .. list.Descriptions];
        var automatic = tracks.FindAll(track => track.NeedsReview || track.Origin == "automatic").ConvertAll(track => track.Language);
        var chapters = await client.GetChaptersAsync(video.Id, ct);
        var versions = video.IsReady && video.Version != 1 ? await client.ListVersionsAsync(video.Id, ct) : [];
        var trim = versions
            .Where(each => each is { Status: "current", IsTrimmed: true })
            .Select(each => SidecarTrim.Of(each.Start, each.End, each.Cuts))
            .FirstOrDefault();
        var described =
            versions.Count > 0 && !string.IsNullOrEmpty(video.Description) ? await client.GetUntrimmedChaptersAsync(video.Id, ct) : null;
        VideoSidecar sidecar = new(
            video.Title,
            video.Description,
            [.. video.Tags],
            video.Language,
            video.Visibility,
            video.AllowDownload,
            video.Metadata,
            FolderNames.OriginalOf(video),
            video.OriginalDate ?? video.CreatedAt,
            trim,
            chapters.Origin == "custom" || (chapters.Origin == "description" && trim is not null) ? chapters.Chapters : null,
            tracks.Count > 0 ? tracks.ToDictionary(track => track.Language, track => track.Label) : null,
            chapters.DescriptionShift,
            isExtracted ? false : null,
            trim is null
                ? null
                : await ReadUntrimmedAsync(video, tracks, versions.First(each => each.Status == "current").SourceDuration, ct),
            automatic.Count > 0 ? automatic : null,
            await new AudioDescriptionMove(client, video.Id).ExportAsync(path, ct),
            versions.Any(each => each is { Status: "current", AudioCorrected: true }) ? true : null,
            described is not null && (described.DescriptionCuts ?? trim?.Cuts) is not null
                ? SidecarTrim.Of(described.DescriptionShift ?? 0, null, described.DescriptionCuts)
                : null
        );
        await FolderJson.WriteAsync($"{path}.json", sidecar, ct);
        foreach (var track in tracks)
        {
            var language = LanguageTags.Normalize(track.Language) is null
                ? throw new InvalidDataException($"'{track.Language}' is no language.")
                : track.Language;
            if (track.Cues == 0)
            {
                File.Delete(Path.ChangeExtension(path, $"{language}.vtt")); // an empty one could not be uploaded
                continue;
            }

            await LocalFiles.WriteAsync(Path.ChangeExtension(path, $"{language}.vtt"), file =>
                client.DownloadCaptionsAsync(video.Id, language, file, ct)
            );
        }

        await new SlideExport(client, video.Id).RunAsync(path, ct);
        if (video.CustomPoster)
        {
            await LocalFiles.WriteAsync(Path.ChangeExtension(path, "poster.jpg"), file => client.DownloadPosterAsync(video.Id, file, ct));
        }
    }
}
