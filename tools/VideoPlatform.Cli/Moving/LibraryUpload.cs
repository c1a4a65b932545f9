using System.Security.Cryptography;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Moving;

/// <summary>Uploads files, folders and URLs. It keeps no state: another run asks the platform what is missing.</summary>
/// <param name="overrides">Take precedence over the sidecars.</param>
/// <param name="again">Whether to upload what is there already.</param>
internal sealed class LibraryUpload(VideoPlatformClient client, MoveReport report, NewVideo overrides, bool again)
{
    private readonly Dictionary<string, LocalVideo> _files = [];
    private readonly Dictionary<string, Guid> _ids = [];
    private readonly List<string> _playlists = [];
    private readonly Dictionary<string, FolderListing> _listings = [];
    private readonly HashSet<string> _named = [];

    private string? FreshKey => again ? $"{Guid.NewGuid()}" : null;

    public async Task RunAsync(IReadOnlyList<string> sources, bool wait, CancellationToken ct)
    {
        _named.UnionWith(sources.Where(File.Exists).Select(Path.GetFullPath));
        foreach (var source in sources.Distinct())
        {
            if (Uri.TryCreate(source, UriKind.Absolute, out var url) && url.Scheme is "http" or "https")
            {
                var name = $"{url.Scheme}://{url.Authority}{url.AbsolutePath}"; // without its password and signature
                name += report.Files.Any(each => each.File == name) ? $" ({report.Files.Count() + 1})" : "";
                await report.TryAsync(name, () => ImportAsync(url, name, ct));
            }
            else
            {
                await report.TryAsync(source, () => Directory.Exists(source) ? AddFolderAsync(source) : AddFileAsync(source));
            }
        }

        await UploadAllAsync(ct);
        await new PlaylistUpload(client, report, _ids).RunAsync(_playlists.DistinctBy(Path.GetFullPath), ct);
        foreach (var file in report.Files.Where(each => wait && each.Status is not (null or "ready")).ToList())
        {
            await report.TryAsync(file.File, async () =>
            {
                var video = await report.Print.WithProgressAsync($"Processing {file.File}", _ =>
                    client.WaitForVideoAsync(file.Id!.Value, ct)
                );
                report.Add(file.File, file.Outcome, video, shownAs: "ready");
            });
        }
    }

    private async Task AddFolderAsync(string folder)
    {
        var listing = FolderListing.Of(Directory.EnumerateFiles(folder));
        _playlists.AddRange(listing.Playlists is { } playlists ? [playlists] : []);
        foreach (var video in listing.Videos)
        {
            await AddAsync(video);
        }

        foreach (var path in listing.Ignored)
        {
            report.Add(path, "ignored");
        }

        foreach (var inner in Directory.GetDirectories(folder).Where(path => !Path.GetFileName(path).StartsWith('.')))
        {
            if (new DirectoryInfo(inner).LinkTarget is null)
            {
                await report.TryAsync(inner, () => AddFolderAsync(inner));
            }
            else
            {
                report.Add(inner, "ignored"); // links can form a cycle
            }
        }
    }

    private Task AddFileAsync(string path)
    {
        var full = Path.GetFullPath(path);
        var folder = Path.GetDirectoryName(full)!;
        var listing = _listings[folder] = _listings.GetValueOrDefault(folder) ?? FolderListing.Of(Directory.EnumerateFiles(folder));

        // A shell's * also names playlists, captions and metadata.
        if (full == listing.Playlists)
        {
            _playlists.Add(path);
            return Task.CompletedTask;
        }

        if (listing.Videos.Any(video => video.Attachments.Contains(full) && _named.Contains(video.Path)))
        {
            return Task.CompletedTask;
        }

        if (listing.Videos.All(video => video.Path != full))
        {
            listing = FolderListing.Of(Directory.EnumerateFiles(folder).Union([full]), full);
        }

        return AddAsync(listing.Videos.First(video => video.Path == full) with { Path = path });
    }

    private Task AddAsync(VideoFiles files) => report.TryAsync(files.Path, () =>
        {
            var fields = files.Sidecar is null ? new() : FolderJson.Read<VideoSidecar>(files.Sidecar);
            _files[Path.GetFullPath(files.Path)] = new(
                files,
                LocalFiles.SizeOf(files.Path),
                fields with
                {
                    Title = overrides.Title ?? (string.IsNullOrWhiteSpace(fields.Title) ? null : fields.Title),
                    Description = overrides.Description ?? fields.Description,
                    Tags = overrides.Tags?.ToArray() ?? fields.Tags,
                    Visibility = overrides.Visibility ?? fields.Visibility,
                    Language = string.IsNullOrWhiteSpace(fields.Language) ? null : fields.Language,
                }
            );
        });

    /// <summary>One after the other, so that the library keeps its order. A file's parts are sent in parallel.</summary>
    private async Task UploadAllAsync(CancellationToken ct)
    {
        var sizes = _files.Values.Select(file => (long?)file.Size).ToHashSet();
        var videos =
            again || sizes.Count == 0
                ? []
                : await client.ListVideosAsync(new(Scope: "own"), ct).Where(video => sizes.Contains(video.Size)).ToListAsync(ct);
        RemoteLibrary library = new(client, videos, _files.Values);
        foreach (
            var (index, file) in _files
                .Values.OrderBy(each => each.Fields.CreatedAt)
                .ThenBy(each => each.Files.Path, StringComparer.Ordinal)
                .Index()
        )
        {
            var path = file.Files.Path;
            await report.TryAsync(path, async () =>
            {
                var found = await library.TakeAsync(file, ct);
                var video = found
                    ?? await report.Print.WithProgressAsync($"{index + 1}/{_files.Count} {Path.GetFileName(path)}", progress =>
                        SendAsync(file, library, progress, ct)
                    );
                _ids[Path.GetFullPath(path)] = video.Id;
                report.Add(path, found is null ? "uploaded" : "skipped", video);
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
