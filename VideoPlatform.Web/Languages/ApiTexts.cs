using System.Globalization;
using System.Text.RegularExpressions;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Web.Languages;

/// <summary>Translates what the API says in English, by finding the text of <c>api-texts.txt</c> from which it was made.</summary>
internal static partial class ApiTexts
{
    private const int MaxChars = 1000;
    private const int MaxDepth = 3;

    private static readonly Problem[] _problems = [.. typeof(Problems).GetFields().Select(each => each.GetValue(null)).OfType<Problem>()];

    /// <summary>The most specific first.</summary>
    private static readonly (string English, string[] Pieces)[] _known =
    [
        .. SiteLanguages
            .Template.Where(entry => entry.Sources.Any(file => file is "api-texts.txt" or "Problems.cs"))
            .Select(entry => (entry.English, Pieces: Language.Placeholder.Replace(entry.English, "\0").Split('\0')))
            .OrderByDescending(known => known.Pieces.Sum(piece => piece.Length)),
    ];

    /// <returns>A text of the pages or the API in this language; any other text as it is.</returns>
    public static string Translate(this Language language, string text) =>
        language == SiteLanguages.English || text.Length > MaxChars || language.Texts.ContainsKey(text)
            ? language.Say(text)
            : FindSentences(language, text, 0) ?? text;

    /// <summary>Translates a refusal. A detail that stays English follows the translated title of its problem.</summary>
    public static string Explain(this Language language, VideoPlatformException refusal)
    {
        var detail = language.Translate(refusal.Message);
        var title = Array.Find(_problems, problem => problem.Code == refusal.Code)?.Title;
        return detail == refusal.Message && title is not null && language.Texts.ContainsKey(title)
            ? $"{language.Say(title)} ({detail})"
            : detail;
    }

    /// <summary>The API joins some texts, such as a failure and a hint.</summary>
    private static string? FindSentences(Language language, string text, int depth)
    {
        if (Find(language, text, depth) is { } whole)
        {
            return whole;
        }

        foreach (var end in SentenceEnd().Matches(text).Take(MaxDepth).Select(space => space.Index).Reverse())
        {
            if (Find(language, text[..end], depth) is { } first)
            {
                return $"{first} {FindSentences(language, text[(end + 1)..], depth + 1) ?? text[(end + 1)..]}";
            }
        }

        return null;
    }

    private static string? Find(Language language, string text, int depth)
    {
        foreach (var (english, pieces) in depth < MaxDepth ? _known : [])
        {
            if (ValuesOf(text, pieces) is { } values && language.Texts.ContainsKey(english))
            {
                object?[] translated = [.. values.Select((value, index) => TranslateValue(language, value, pieces[index], depth))];
                if (Array.TrueForAll(translated, value => value is not null))
                {
                    return language.Say(english, translated);
                }
            }
        }

        return null;
    }

    /// <returns>Null for unknown English words, unless they are set apart: a sentence should not mix two languages.</returns>
    private static string? TranslateValue(Language language, string value, string before, int depth) =>
        Number().IsMatch(value)
            ? language.Write(decimal.Parse(value, CultureInfo.InvariantCulture))
            : Find(language, value, depth + 1) ?? (before is [.., ':', ' '] or [.., '('] || !Words().IsMatch(value) ? value : null);

    /// <returns>What stands between the pieces, or null if the text does not consist of them.</returns>
    private static List<string>? ValuesOf(string text, string[] pieces)
    {
        if (!text.StartsWith(pieces[0], StringComparison.Ordinal) || !text.EndsWith(pieces[^1], StringComparison.Ordinal))
        {
            return null;
        }

        List<string> values = [];
        var at = pieces[0].Length;
        for (var i = 1; i < pieces.Length; i++)
        {
            var next = i == pieces.Length - 1 ? text.Length - pieces[i].Length : text.IndexOf(pieces[i], at, StringComparison.Ordinal);
            if (next < at)
            {
                return null;
            }

            values.Add(text[at..next]);
            at = next + pieces[i].Length;
        }

        return at == text.Length ? values : null;
    }

    /// <summary>Up to four bare digits stay as they are, as in 1920x1080.</summary>
    [GeneratedRegex(@"^([0-9]{1,3}(,[0-9]{3}){1,6}|[0-9]{1,18}\.[0-9]{1,4}|[1-9][0-9]{4,18})\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Number();

    [GeneratedRegex(@"[a-z] [a-z]|^an? |\. ", RegexOptions.None, 1000)]
    private static partial Regex Words();

    [GeneratedRegex(@"(?<=\.) ", RegexOptions.None, 1000)]
    private static partial Regex SentenceEnd();
}
