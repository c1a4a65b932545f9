using System.Text;
using Lifecycle.Contracts.Captions;

namespace VideoPlatform.Cli.Folders;

/// <summary>What the names in a library's folder mean.</summary>
internal static class FolderNames
{
    public const string Playlists = "playlists.json";

    /// <summary>Of up to 4 bytes each. With an id and a language they fit the usual 255 bytes.</summary>
    private const int MaxStemRunes = 40;

    private static readonly HashSet<string> _media =
    [
        .. ".3g2 .3gp .asf .avi .dv .f4v .flv .m2ts .m4v .mkv .mov .mp4 .mpeg .mpg .mts .mxf .ogv .ts .vob .webm .wmv".Split(' '),
        .. ".aac .aiff .flac .m4a .mka .mp3 .oga .ogg .opus .wav .wma".Split(' '),
    ];

    private static readonly Dictionary<string, string> _englishNames = (
        "arabic=ar chinese=zh czech=cs danish=da dutch=nl finnish=fi french=fr german=de greek=el hebrew=he hindi=hi hungarian=hu "
        + "indonesian=id italian=it japanese=ja korean=ko norwegian=no polish=pl portuguese=pt romanian=ro russian=ru spanish=es "
        + "swedish=sv thai=th turkish=tr ukrainian=uk vietnamese=vi"
    )
        .Split(' ')
        .ToDictionary(pair => pair[..^3], pair => pair[^2..]);

    public static bool IsMedia(string name) => _media.Contains(ExtensionOf(name));

    public static bool IsCaptions(string name) => ExtensionOf(name) is ".srt" or ".vtt" or ".ass" or ".ssa";

    /// <param name="suffix">What follows the video's name in that of its captions: nothing, ".en", "_English" or ".pt_BR.sdh".</param>
    public static string? LanguageOf(string suffix) =>
        suffix.ToLowerInvariant().TrimStart(' ', '.', '_', '-').Split('.') switch
        {
            [""] => LanguageTags.Unknown,
            [var variant and ("sdh" or "cc" or "forced")] => $"{LanguageTags.Unknown}-x-{variant}",
            [var word] when TagOf(word) is { } tag && (suffix[0] == '.' || LanguageTags.PrimaryOf(tag).Length == 2) => tag, // not talk_old
            [var word, var variant and ("sdh" or "cc" or "forced")] when TagOf(word) is { } tag => $"{tag}-x-{variant}",
            _ => null,
        };

    /// <summary>The random end of the id tells exported videos of the same name apart.</summary>
    public static string MarkOf(Guid id) => $"[{id.ToString("N")[^12..]}]";

    public static string OriginalOf(Video video) => video.Filename ?? "video.mp4";

    /// <summary>Makes a name that is valid on Linux, macOS and Windows, and stays inside the folder.</summary>
    public static string ExportOf(Video video)
    {
        var runes = Printer.Clean(video.Name).EnumerateRunes().Take(MaxStemRunes);
        var stem = string.Concat(runes.Select(rune => rune.IsAscii && "<>:\"/\\|?*.".Contains((char)rune.Value) ? new Rune('_') : rune));
        return $"{stem} {MarkOf(video.Id)}{(IsMedia(OriginalOf(video)) ? ExtensionOf(OriginalOf(video)) : ".bin")}".TrimStart(' ', '-');
    }

    private static string ExtensionOf(string name) => Path.GetExtension(name).ToLowerInvariant();

    private static string? TagOf(string word) =>
        LanguageTags.Normalize(word)
        ?? _englishNames.GetValueOrDefault(word)
        ?? LanguageTags.Known.Values.FirstOrDefault(known => known.Name.Equals(word, StringComparison.OrdinalIgnoreCase)).Tag;
}
