using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Texts;

namespace VideoPlatform.Cli.Folders;

/// <summary>The paths of a video and of the files that belong to it.</summary>
/// <param name="Info">yt-dlp's metadata, or its file with only the description.</param>
/// <param name="Captions">By language.</param>
internal sealed record VideoFiles(string Path, string? Sidecar, string? Info, string? Poster, Dictionary<string, string> Captions)
{
    public IReadOnlyList<DescribedFile> Described { get; init; } = [];

    public IEnumerable<string?> Attachments => [Sidecar, Info, Poster, .. Captions.Values, .. Described.Select(each => each.File)];
}

/// <summary>Sorts the files of one folder by their names.</summary>
/// <param name="Ignored">The other files, each with the reason.</param>
internal sealed record FolderListing(IReadOnlyList<VideoFiles> Videos, string? Playlists, IReadOnlyDictionary<string, string> Ignored)
{
    private static readonly string[] _images = [".jpg", ".jpeg", ".png", ".webp"];

    /// <param name="chosen">A file that is a video whatever its name is.</param>
    public static FolderListing Of(IEnumerable<string> paths, string? chosen = null)
    {
        var files = paths.Where(path => path == chosen || !Path.GetFileName(path).StartsWith('.')).Order(StringComparer.Ordinal).ToList();
        var playlists = files.Find(path => Path.GetFileName(path).Equals(FolderNames.Playlists, StringComparison.OrdinalIgnoreCase));
        var byPath = files.Where(path => path != playlists).ToLookup(Letters.Fold);
        var stems = files.Where(MediaNames.IsMedia).SelectMany(StemsOf).ToHashSet();
        var described = files.Select(DescribedFile.Parse).OfType<DescribedFile>().ToLookup(each => each.Stem);
        Dictionary<string, string> reasons = [];
        var videos = files.Where(IsVideo).Select(FilesOf).ToList();
        // An interrupted export can leave a private video's description without that video.
        videos.RemoveAll(video => video.Path != chosen && video.Sidecar is null && DescribedFile.Parse(video.Path) is not null);
        Attach(files.Where(CaptionPairing.IsCaptions), videos.ToDictionary(video => video.Path), reasons);
        var used = videos.SelectMany(video => video.Attachments.Append(video.Path)).Append(playlists).OfType<string>();
        return new(
            videos,
            playlists,
            files.Except(used).ToDictionary(path => path, path => reasons.GetValueOrDefault(path) ?? ReasonOf(path))
        );

        bool IsVideo(string path) =>
            path == chosen || (MediaNames.IsMedia(path) && !YtDlpInfo.IsLeftover(path)) || Beside([path], [".json"]).Any(IsOwn);

        bool IsOwn(string json)
        {
            if (ForeignJson.IsIn(json))
            {
                reasons[json] = "It is another program's JSON.";
            }

            return !reasons.ContainsKey(json);
        }

        VideoFiles FilesOf(string path)
        {
            var info = Beside(StemsOf(path), [YtDlpInfo.Ending, ".description"]).FirstOrDefault();
            string[] kinds = info is not null || StemsOf(path)[1].EndsWith(']') ? [".poster", ""] : [".poster", "-poster", "-thumb"];
            var poster = Beside(StemsOf(path), kinds.SelectMany(kind => _images.Select(image => kind + image))).FirstOrDefault();
            return new(path, Beside(StemsOf(path), [".json"]).FirstOrDefault(IsOwn), info, poster, [])
            {
                Described = [.. described[StemsOf(path)[1]]],
            };
        }

        // Case and accents can differ, unless another video has exactly that name.
        IEnumerable<string> Beside(string[] names, IEnumerable<string> endings) =>
            from stem in names
            from ending in endings
            from path in byPath[Letters.Fold(stem + ending)].OrderBy(each => each != stem + ending)
            where path[..^ending.Length] == stem || !stems.Contains(path[..^ending.Length])
            select path;
    }

    /// <summary>Of two files for one language, the one with the shorter name wins: talk.en.vtt, not talk.en-orig.vtt.</summary>
    private static void Attach(IEnumerable<string> captions, Dictionary<string, VideoFiles> videos, Dictionary<string, string> reasons)
    {
        CaptionPairing pairing = new(videos.Keys);
        foreach (var path in captions.OrderBy(each => each.Length))
        {
            var (found, language) = pairing.Find(path);
            reasons[path] =
                found.Count == 0 ? "No video has its name."
                : language is null ? $"What follows the name of {Path.GetFileName(found[0])} is no language."
                : $"Another file has the video's captions in the language {language}.";
            foreach (var video in language is null ? [] : found)
            {
                videos[video].Captions.TryAdd(language!, path);
            }
        }
    }

    private static string ReasonOf(string path) =>
        Path.GetExtension(path).ToLowerInvariant() switch
        {
            _ when YtDlpInfo.IsLeftover(path) => "It is a part of a download.",
            _ when DescribedFile.Parse(path) is not null => "It is named like an audio description, but no video has its name.",
            _ when path.EndsWith(FolderNames.SlidesEnding, StringComparison.OrdinalIgnoreCase) =>
                "Slides are found again in the video, and need a new approval.",
            ".scc" or ".mcc" or ".stl" or ".smi" or ".sub" or ".idx" or ".sup" or ".lrc" or ".json3" or ".srv3" =>
                "Captions in this format are not read. Convert them to SRT or WebVTT.",
            ".description" when File.Exists(Path.ChangeExtension(path, YtDlpInfo.Ending)) =>
                $"The description is read from the {YtDlpInfo.Ending} beside it.",
            ".json" or ".description" => "No video takes its metadata from it.",
            var extension when _images.Contains(extension) => "It is no video's poster. That of talk.mp4 is named talk.poster.jpg.",
            _ => "Its extension is not that of a video or of captions.",
        };

    private static string[] StemsOf(string path) => [path, Path.ChangeExtension(path, null)];
}
