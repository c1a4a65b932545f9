using System.Text.RegularExpressions;
using Lifecycle.Contracts.Texts;

namespace Lifecycle.Contracts.Captions;

/// <param name="Codes">The shortest comes first, as BCP 47 requires it.</param>
/// <param name="Names">The one for menus comes first.</param>
public sealed record NamedLanguage(IReadOnlyList<string> Codes, IReadOnlyList<string> Names)
{
    public string Tag => Codes[0];

    public string Name => Names[0];
}

/// <summary>Spells and names BCP 47 tags. The services run without ICU.</summary>
public static partial class LanguageTags
{
    public const string Unknown = "und";

    private static readonly NamedLanguage[] _all = Load();

    private static readonly Dictionary<string, NamedLanguage> _byCode = _all.SelectMany(
            language => language.Codes,
            (language, code) => KeyValuePair.Create(code, language)
        )
        .ToDictionary(StringComparer.OrdinalIgnoreCase);

    private static readonly ILookup<string, NamedLanguage> _byName = _all.SelectMany(language =>
            language.Names.Select(name => (Name: name, Language: language))
        )
        .ToLookup(each => Letters.Fold(each.Name), each => each.Language);

    public static NamedLanguage? FindByCode(string? code) => _byCode.GetValueOrDefault(code ?? "");

    /// <param name="name">In English or in the language itself, regardless of case and accents.</param>
    public static NamedLanguage? FindByName(string? name) => _byName[Letters.Fold(name ?? "")].FirstOrDefault();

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
                                (0, _) => FindByCode(part)?.Tag ?? part,
                                (_, 2) => part.ToUpperInvariant(),
                                (_, 4) => char.ToUpperInvariant(part[0]) + part[1..],
                                _ => part,
                            }
                    )
            );

    public static string PrimaryOf(string tag) => tag.Split('-')[0];

    /// <summary>Returns the tag, or the video's language if the tag names none.</summary>
    public static string Or(string tag, string? ofVideo) => PrimaryOf(tag) == Unknown ? Normalize(ofVideo) ?? tag : tag;

    public static string NameOf(string tag)
    {
        if (DescriptionTags.Matches(tag))
        {
            return PrimaryOf(tag) == Unknown ? "Descriptions" : $"{NameOf(DescriptionTags.LanguageOf(tag))} (descriptions)";
        }

        var parts = tag.Replace("-x-", "-").Split('-', 2);
        var name = parts[0] == Unknown ? "Captions" : FindByCode(parts[0])?.Name ?? parts[0];
        return parts is [_, var variant] ? $"{name} ({variant})" : name;
    }

    private static NamedLanguage[] Load()
    {
        using StreamReader reader = new(typeof(LanguageTags).Assembly.GetManifestResourceStream("languages.txt")!);
        return
        [
            .. from line in reader.ReadToEnd().Split('\n', StringSplitOptions.TrimEntries)
            where line is [not '#', ..]
            let fields = line.Split(';')
            select new NamedLanguage(fields[0].Split(' '), fields[1..]),
        ];
    }

    [GeneratedRegex(@"^[A-Za-z]{2,3}(([-_][A-Za-z0-9]{2,8}){0,3})([-_]x[-_][A-Za-z0-9]{1,8})?\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Tag();
}
