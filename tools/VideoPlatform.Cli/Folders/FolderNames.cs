using System.Text;
using System.Text.RegularExpressions;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Cli.Folders;

/// <summary>What the names in a library's folder mean.</summary>
internal static partial class FolderNames
{
    public const string SlidesEnding = ".slides.zip";
    public const string Playlists = "playlists.json";

    /// <summary>Of up to 4 bytes each. With an id and a language they fit the usual 255 bytes.</summary>
    private const int MaxStemRunes = 40;

    /// <summary>Of Windows, macOS, Linux, Synology, QNAP, NetApp and Buffalo. They hold deleted files, older copies and previews.</summary>
    private static readonly string[] _systemFolders =
    [
        .. "$RECYCLE.BIN|System Volume Information|DfsrPrivate|__MACOSX|Network Trash Folder|Temporary Items".Split('|'),
        .. "lost+found|@eaDir|#recycle|#snapshot|@tmp|@sharebin|@Recycle|@Recently-Snapshot|@Transcode|@__thumb".Split('|'),
        .. "Network Recycle Bin|~snapshot|trashbox".Split('|'),
    ];

    public static bool IsSystemFolder(string path) =>
        _systemFolders.Contains(Path.GetFileName(path), StringComparer.OrdinalIgnoreCase) || IsOldRecycleBin(path);

    /// <summary>Whether its captions can be for the videos beside it, as in Plex and Kodi.</summary>
    public static bool IsCaptionFolder(string path) => Path.GetFileName(path).ToLowerInvariant() is "subs" or "subtitles" or "captions";

    /// <summary>The random end of the id tells exported videos of the same name apart.</summary>
    public static string MarkOf(Guid id) => $"[{id.ToString("N")[^12..]}]";

    public static string OriginalOf(Video video) => video.Filename ?? "video.mp4";

    /// <summary>Makes a name that is valid on Linux, macOS and Windows, and stays inside the folder.</summary>
    public static string ExportOf(Video video)
    {
        var runes = Printer.Clean(video.Name).EnumerateRunes().Take(MaxStemRunes);
        var stem = string.Concat(runes.Select(rune => rune.IsAscii && "<>:\"/\\|?*.".Contains((char)rune.Value) ? new Rune('_') : rune));
        return $"{stem} {MarkOf(video.Id)}{ExtensionOf(video) ?? ".bin"}".TrimStart(' ', '-');
    }

    /// <returns><see langword="null"/> if the original's name has no extension of a media file.</returns>
    public static string? ExtensionOf(Video video) =>
        video.Filename is { } name && MediaNames.IsMedia(name) ? Path.GetExtension(name).ToLowerInvariant() : null;

    /// <summary>Up to Windows XP its name was an ordinary word, so its content decides.</summary>
    private static bool IsOldRecycleBin(string path) =>
        Path.GetFileName(path).ToUpperInvariant() is "RECYCLED" or "RECYCLER"
        && Directory.Exists(path)
        && Directory
            .EnumerateFileSystemEntries(path, "*", new EnumerationOptions { AttributesToSkip = FileAttributes.None })
            .Any(entry => RecycleBinEntry().IsMatch(Path.GetFileName(entry)));

    /// <summary>The index, a user's folder, or a deleted file, which is named after its drive: Dc1.avi.</summary>
    [GeneratedRegex(@"^((?i:INFO2)|S-1-5-[0-9-]+|D[c-z][0-9]+\.\w+)$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex RecycleBinEntry();
}
