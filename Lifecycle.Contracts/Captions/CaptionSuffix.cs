using System.Text.RegularExpressions;

namespace Lifecycle.Contracts.Captions;

/// <summary>Reads the language in a caption file's name, as people, Jellyfin, Plex, Kodi, Zoom and yt-dlp write it.</summary>
public static partial class CaptionSuffix
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase;
    private const string DescriptionsFlag = ".descriptions";

    private static readonly char[] _separators = [.. " ._-,()[]"];

    /// <summary>Codes of languages that far more often mean something else in a file's name.</summary>
    private static readonly string[] _words = "alt arc art bad bak bin cpp day del ext fit in man map min new pal pro run ssa tut".Split(
        ' '
    );

    /// <summary>With a capital, these codes need a dot or bracket before them: "Lecture II" and "Demo May" are titles.</summary>
    private static readonly string[] _titleWords = "ii arm ben cat div fry geo hat her ice mac mar may nav pan san sun ton vol".Split(' ');

    /// <summary>Reads a name whose video is unknown.</summary>
    public static string? LanguageOf(string fileName)
    {
        var name = Path.GetFileNameWithoutExtension(fileName);
        return Enumerable
            .Range(0, name.Length)
            .Where(at => ".([".Contains(name[at]))
            .Select(at => LanguageOf(name[..at], name[at..]))
            .FirstOrDefault(tag => tag is not null && LanguageTags.PrimaryOf(tag) != LanguageTags.Unknown);
    }

    /// <param name="suffix">What follows the video's name: nothing, ".en", " (German)" or ".pt_BR.sdh".</param>
    /// <returns><see langword="null"/> if it has anything but a language and flags.</returns>
    public static string? LanguageOf(string stem, string suffix)
    {
        if (ExportMark().IsMatch(stem) && LanguageTags.Normalize(suffix.TrimStart('.')) is { } exported)
        {
            return exported;
        }

        if (suffix.EndsWith(DescriptionsFlag, StringComparison.OrdinalIgnoreCase))
        {
            return LanguageOf(stem, suffix[..^DescriptionsFlag.Length]) is { } language ? DescriptionTags.Of(language) : null;
        }

        var flags = Flag().Matches(suffix).Select(flag => flag.Value.ToLowerInvariant()).ToList();
        var rest = Flag().Replace(suffix, "").Trim(_separators);
        if (HearingImpaired().IsMatch(rest)) // alone it is Hindi
        {
            rest = HearingImpaired().Replace(rest, "", 1);
            flags.Add("sdh");
        }

        var tag =
            rest.Length == 0 ? LanguageTags.Unknown
            : stem.EndsWith(']') && YouTubeTrack().Match(rest) is { Success: true } track ? OfCode(track.Value, isMarked: true)
            : OfCode(TrackNumber().Replace(rest, "-x-"), suffix.TrimStart()[0] is '.' or '(' or '[') ?? OfName(rest);
        var variant = flags.Exists(flag => flag is "forced" or "foreign") ? "forced" : flags.Find(flag => flag is "sdh" or "cc");
        return tag is null || variant is null || tag.Contains("-x-") ? tag : $"{tag}-x-{variant}";
    }

    private static string? OfCode(string text, bool isMarked)
    {
        text = text.ToLowerInvariant() switch
        {
            "chs" => "zh-Hans",
            "cht" => "zh-Hant",
            "pob" => "pt-BR",
            _ => text,
        };
        var code = Tag().Match(text).Groups["code"].Value.ToLowerInvariant();
        var primary = code == LanguageTags.Unknown ? code : LanguageTags.FindByCode(code)?.Tag;
        var isLikely = isMarked || (primary is { Length: 2 } or "fil" or "yue" && !(_titleWords.Contains(code) && char.IsUpper(text[0])));
        return primary is not null && !_words.Contains(code) && isLikely ? LanguageTags.Normalize(text) : null;
    }

    private static string? OfName(string text)
    {
        var parts = text.Replace('_', ' ').Split('(', 2, StringSplitOptions.TrimEntries);
        var subtag = parts.ElementAtOrDefault(1)?.ToUpperInvariant() switch
        {
            "SIMPLIFIED" => "-Hans",
            "TRADITIONAL" => "-Hant",
            "BRAZIL" or "BRASIL" => "-BR",
            "LATIN AMERICA" => "-419",
            "CANADA" => "-CA",
            "UK" or "UNITED KINGDOM" => "-GB",
            "US" or "UNITED STATES" => "-US",
            "SPAIN" => "-ES",
            "PORTUGAL" => "-PT",
            null or "AUTO-GENERATED" => "",
            _ => null,
        };
        return subtag is not null && LanguageTags.FindByName(parts[0]) is { } language ? language.Tag + subtag : null;
    }

    /// <summary>An export has a track's own tag, even one that names no language.</summary>
    [GeneratedRegex(@"\[[0-9a-f]{12}\]$", RegexOptions.None, 1000)]
    private static partial Regex ExportMark();

    [GeneratedRegex(
        @"(?<![\p{L}0-9]|-x-)(sdh|cc|forced|foreign|default|transcript|captions?|subtitles?|subs|(?<=\.[a-z]+-)(orig|auto))(?![\p{L}0-9])",
        Options,
        1000
    )]
    private static partial Regex Flag();

    [GeneratedRegex(@"[ ._\-()\[\]]*[ ._(\[]hi$|^hi\.+", Options, 1000)]
    private static partial Regex HearingImpaired();

    [GeneratedRegex(@"\.(?=[0-9]{1,2}$)", RegexOptions.None, 1000)]
    private static partial Regex TrackNumber();

    /// <summary>After YouTube's tag can come the source of a translation or the id of a named track: de-en-US, en-nP7-2PuUl7o.</summary>
    [GeneratedRegex(
        @"^(?>[a-z]{2,3}(-[A-Z][a-z]{3}\b)?(-([A-Z]{2}|[0-9]{3})\b)?)(?=-(?!x-|(cn|tw|hk|br|us|gb|mx|han[st])$)[\w-]+$)",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex YouTubeTrack();

    /// <summary>Rare scripts need their capital, and variants are listed, because "my-note" and "my-notes" have the form of tags.</summary>
    [GeneratedRegex(
        "^(?<code>[a-z]{2,3})([-_](cmn|yue|nan|hak|wuu|arb|arz|apc|ary))?"
            + "([-_](han[ist]|latn|cyrl|arab|deva|guru|mong|jpan|hira|kana|kore|hang|hebr|grek|thai|beng)|-(?-i:[A-Z][a-z]{3}))?"
            + "([-_]([a-z]{2}|[0-9]{3}))?"
            + "([-_](valencia|pinyin|jyutping|wadegile|hepburn|fonipa|tarask|oxendict|simple|scotland|polyton|(ij)?ekavsk|1901|1996))?"
            + "([-_]x[-_][a-z0-9]{1,8})?$",
        Options,
        1000
    )]
    private static partial Regex Tag();
}
