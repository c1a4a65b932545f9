using System.Text.RegularExpressions;

namespace Lifecycle.Contracts.Captions;

/// <summary>Spells and names BCP 47 tags. The services run without ICU.</summary>
public static partial class LanguageTags
{
    public const string Unknown = "und";

    /// <summary>Maps the ISO 639-2 codes of containers to the shorter codes that RFC 5646 requires, and to the names for menus.</summary>
    public static IReadOnlyDictionary<string, (string Tag, string Name)> Known { get; } =
        new Dictionary<string, (string Tag, string Name)>(StringComparer.OrdinalIgnoreCase)
        {
            ["eng"] = ("en", "English"),
            ["deu"] = ("de", "Deutsch"),
            ["ger"] = ("de", "Deutsch"),
            ["fra"] = ("fr", "Français"),
            ["fre"] = ("fr", "Français"),
            ["spa"] = ("es", "Español"),
            ["ita"] = ("it", "Italiano"),
            ["por"] = ("pt", "Português"),
            ["nld"] = ("nl", "Nederlands"),
            ["dut"] = ("nl", "Nederlands"),
            ["rus"] = ("ru", "Русский"),
            ["ukr"] = ("uk", "Українська"),
            ["pol"] = ("pl", "Polski"),
            ["ces"] = ("cs", "Čeština"),
            ["cze"] = ("cs", "Čeština"),
            ["swe"] = ("sv", "Svenska"),
            ["nor"] = ("no", "Norsk"),
            ["dan"] = ("da", "Dansk"),
            ["fin"] = ("fi", "Suomi"),
            ["ell"] = ("el", "Ελληνικά"),
            ["gre"] = ("el", "Ελληνικά"),
            ["hun"] = ("hu", "Magyar"),
            ["ron"] = ("ro", "Română"),
            ["rum"] = ("ro", "Română"),
            ["tur"] = ("tr", "Türkçe"),
            ["ara"] = ("ar", "العربية"),
            ["heb"] = ("he", "עברית"),
            ["hin"] = ("hi", "हिन्दी"),
            ["jpn"] = ("ja", "日本語"),
            ["kor"] = ("ko", "한국어"),
            ["zho"] = ("zh", "中文"),
            ["chi"] = ("zh", "中文"),
            ["vie"] = ("vi", "Tiếng Việt"),
            ["tha"] = ("th", "ไทย"),
            ["ind"] = ("id", "Bahasa Indonesia"),
        };

    /// <returns><c>pt-BR</c> for <c>PT_br</c> or <c>por-BR</c>, or <see langword="null"/> if the text is no tag.</returns>
    public static string? Normalize(string? text) =>
        text is null || !Tag().IsMatch(text)
            ? null
            : string.Join(
                '-',
                text.ToLowerInvariant()
                    .Split('-', '_')
                    .Select(
                        (part, index) =>
                            (index, part.Length) switch
                            {
                                (0, _) => Known.TryGetValue(part, out var known) ? known.Tag : part,
                                (_, 2) => part.ToUpperInvariant(),
                                (_, 4) => char.ToUpperInvariant(part[0]) + part[1..],
                                _ => part,
                            }
                    )
            );

    public static string PrimaryOf(string tag) => tag.Split('-')[0];

    public static string NameOf(string tag)
    {
        var parts = tag.Replace("-x-", "-").Split('-', 2);
        var name = parts[0] == Unknown ? "Captions" : Known.Values.FirstOrDefault(known => known.Tag == parts[0]).Name ?? parts[0];
        return parts is [_, var variant] ? $"{name} ({variant})" : name;
    }

    [GeneratedRegex(@"^[A-Za-z]{2,3}(([-_][A-Za-z0-9]{2,8}){0,3})([-_]x[-_][A-Za-z0-9]{1,8})?\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Tag();
}
