using System.Text.RegularExpressions;

namespace VideoPlatform.Web.Languages;

/// <summary>
/// English with an accent on every letter and doubled vowels, which makes it a third longer. A plain letter on a page is then a text that
/// cannot be translated. It is not offered; tests and developers set the cookie.
/// </summary>
internal static partial class PseudoLocale
{
    public const string Tag = "en-XA";

    private const string Lower = "áƀçðéƒĝĥíĵķļɱñóþǫŕšţúṽŵẋýž";
    private const string Upper = "ÁƁÇÐÉƑĜĤÍĴĶĻṀÑÓÞǪŔŠŢÚṼŴẊÝŽ";

    private static readonly Lazy<Language> _language = new(() =>
        new(Tag, SiteLanguages.Template.Select(entry => entry with { Forms = Letter().Replace(entry.English, Accented).Split('|') }))
    );

    public static Language? Find(string? tag) => tag == Tag ? _language.Value : null;

    private static string Accented(Match match) =>
        match.Value switch
        {
            [>= 'a' and var letter] => new(Lower[letter - 'a'], "aeiou".Contains(letter) ? 2 : 1),
            [var letter] => new(Upper[letter - 'A'], 1),
            var placeholder => placeholder,
        };

    [GeneratedRegex(@"\{[^{}]+\}|[A-Za-z]", RegexOptions.None, 1000)]
    private static partial Regex Letter();
}
