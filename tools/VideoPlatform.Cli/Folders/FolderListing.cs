namespace VideoPlatform.Cli.Folders;

/// <summary>The paths of a video and of the files that belong to it.</summary>
/// <param name="Captions">By language.</param>
internal sealed record VideoFiles(string Path, string? Sidecar, string? Poster, Dictionary<string, string> Captions)
{
    public IEnumerable<string?> Attachments => [Sidecar, Poster, .. Captions.Values];
}

/// <summary>Sorts the files of one folder by their names.</summary>
internal sealed record FolderListing(IReadOnlyList<VideoFiles> Videos, string? Playlists, IReadOnlyList<string> Ignored)
{
    /// <param name="chosen">A file that is a video whatever its name is.</param>
    public static FolderListing Of(IEnumerable<string> paths, string? chosen = null)
    {
        var files = paths.Where(path => path == chosen || !Path.GetFileName(path).StartsWith('.')).Order(StringComparer.Ordinal).ToList();
        var playlists = files.Find(path => Path.GetFileName(path).Equals(FolderNames.Playlists, StringComparison.OrdinalIgnoreCase));
        var byPath = files.Where(path => path != playlists).ToLookup(path => path, StringComparer.OrdinalIgnoreCase);
        var videos = files
            .Where(path => path == chosen || FolderNames.IsMedia(path) || byPath.Contains($"{path}.json"))
            .Select(path => new VideoFiles(path, Beside(path, ".json"), Beside(path, ".poster.jpg", ".poster.png", ".poster.webp"), []))
            .ToList();
        var byStem = videos
            .SelectMany(video => StemsOf(video.Path), (video, stem) => (Video: video, Stem: stem))
            .ToLookup(each => each.Stem, StringComparer.OrdinalIgnoreCase);
        foreach (var path in files.Where(FolderNames.IsCaptions))
        {
            // The longest name wins: talk.de.srt is for talk.de.mp4, not for talk.mp4.
            var name = Path.ChangeExtension(path, null);
            var end = Enumerable
                .Range(1, name.Length)
                .LastOrDefault(at => (at == name.Length || " ._-".Contains(name[at])) && byStem.Contains(name[..at]));
            if (end > 0 && FolderNames.LanguageOf(name[end..]) is { } language)
            {
                foreach (var (video, _) in byStem[name[..end]].GroupBy(each => each.Stem == name[..end]).MaxBy(exact => exact.Key)!)
                {
                    video.Captions.TryAdd(language, path);
                }
            }
        }

        var used = videos.SelectMany(video => video.Attachments.Append(video.Path)).Append(playlists);
        return new(videos, playlists, [.. files.Except(used.OfType<string>())]);

        string? Beside(string video, params string[] endings) =>
            (
                from stem in StemsOf(video)
                from ending in endings
                from path in byPath[stem + ending].OrderBy(each => each != stem + ending)
                select path
            ).FirstOrDefault();
    }

    private static string[] StemsOf(string path) => [path, Path.ChangeExtension(path, null)];
}
