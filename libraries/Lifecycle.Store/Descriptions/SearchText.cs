using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Texts;

namespace Lifecycle.Store.Descriptions;

/// <param name="Text">The word in the form in which it is stored and searched.</param>
/// <param name="Written">The word in lower case, with its accents, as the index of format 2 has it.</param>
public readonly record struct Word(int Start, int Length, string Text, string Written)
{
    public int End => Start + Length;
}

/// <summary>
/// Splits texts and search queries into words by the same rules, so that each word of a text finds it. A word is a sequence of letters and
/// digits, regardless of case and accents. Scripts without spaces between words are split into letters with their marks.
/// </summary>
public static partial class SearchText
{
    /// <summary>Longer words are cut: Postgres cannot index words of more than 2 kB.</summary>
    private const int MaxWordChars = 100;

    /// <summary>Precedes the words of a file name, which only the owner may search. No typed word begins with it.</summary>
    private const char FileMark = '/';

    public static IEnumerable<Word> WordsOf(string text) => Split(Letters.ComposeSaraAm(text)).Where(word => word.Text.Length > 0);

    /// <summary>Returns the words of a file name as a <c>tsvector</c>.</summary>
    internal static string FileVector(string? name) =>
        string.Join(' ', WordsOf(name ?? "").Select((word, index) => $"'{FileMark}{word.Text}':{index + 1}"));

    private static IEnumerable<Word> Split(string text)
    {
        var (start, at, kind) = (0, 0, CharacterKind.Separator);
        foreach (var rune in $"{text} ".EnumerateRunes())
        {
            var next = KindOf(rune);
            if (next != CharacterKind.Mark && (next != kind || next == CharacterKind.Unspaced))
            {
                if (kind != CharacterKind.Separator)
                {
                    yield return Cut(text, start, at - start);
                }

                (start, kind) = (at, next);
            }

            at += rune.Utf16SequenceLength;
        }
    }

    /// <summary>Returns the text's words, separated by spaces. Postgres' parser splits this into exactly these words.</summary>
    public static string Normalize(string text) => string.Join(' ', WordsOf(text).Select(word => word.Text));

    /// <summary>
    /// Reads a query as in web search engines: all words must occur; <c>"a phrase"</c>, <c>or</c> and <c>-without</c> have their meaning.
    /// The last word can be incomplete, as in a search box, unless it is in quotes or excluded. Other words also find their plural
    /// or singular, with the same exceptions. Every Korean word can be incomplete, because a particle follows most nouns.
    /// </summary>
    public static SearchQuery ParseQuery(string typed)
    {
        List<Term> terms = [.. Terms().Matches(typed).Select(Term.Of).Where(term => term.Words.Count > 0)];
        StringBuilder query = new();
        StringBuilder file = new();
        HashSet<string> wanted = [];
        List<List<string>> alternatives =
        [
            [],
        ];
        List<string> beginnings = [];
        var isAfterOr = true;
        foreach (var (index, term) in terms.Index())
        {
            var isLast = index == terms.Count - 1;
            if (term.IsOr && !isAfterOr && !isLast)
            {
                query.Append(" | ");
                file.Append(" | ");
                alternatives.Add([]);
                isAfterOr = true;
                continue;
            }

            var last = term.Words[^1].Text;
            var isBeginning = (isLast || IsHangul(last[0])) && term is { IsExact: false, HasExtension: false };
            beginnings.AddRange(isBeginning ? [last] : []);
            query.Append(isAfterOr ? "" : " & ").Append(term.ToQuery(isBeginning));
            file.Append(isAfterOr ? "" : " & ").Append(term.ToFileQuery(isBeginning));
            isAfterOr = false;
            if (!term.IsExcluded)
            {
                alternatives[^1].Add(term.ToQuery(isBeginning));
                wanted.UnionWith(term.Words.SelectMany(term.FormsOf).SelectMany(form => form.Split(' ')));
            }
        }

        // A file name must not bring back a video that an excluded word rules out.
        return new(query.ToString(), wanted, beginnings)
        {
            FileText = terms.Count == 0 || terms.Exists(term => term.IsExcluded) ? null : file.ToString(),
            Alternatives = alternatives.FindAll(each => each.Count > 0),
            Excluded = string.Join(" | ", terms.Where(term => term.IsExcluded).Select(term => term.ToQuery(false).TrimStart('!'))),
        };
    }

    private static Word Cut(string text, int start, int length)
    {
        var word = text.Substring(start, length).Replace(Letters.Filler, "");
        return new(start, length, Shorten(Letters.Fold(word)), Shorten(word).ToLowerInvariant());
    }

    private static string Shorten(string word) =>
        word.Length <= MaxWordChars ? word : word[..(char.IsHighSurrogate(word[MaxWordChars - 1]) ? MaxWordChars - 1 : MaxWordChars)];

    private static CharacterKind KindOf(Rune rune) =>
        Rune.GetUnicodeCategory(rune) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark ? CharacterKind.Mark
        : !Rune.IsLetterOrDigit(rune) ? CharacterKind.Separator
        : HasNoSpaces(rune) ? CharacterKind.Unspaced
        : IsHangul(rune.Value) ? CharacterKind.Hangul
        : CharacterKind.Letter;

    private static bool IsHangul(int letter) => letter is (>= 0x1100 and <= 0x11FF) or (>= 0xAC00 and <= 0xD7A3);

    /// <summary>Whether the character belongs to Thai, Lao, Khmer, Burmese, Japanese or Chinese.</summary>
    private static bool HasNoSpaces(Rune rune) =>
        Rune.IsLetter(rune)
        && rune.Value
            is (>= 0x0E00 and <= 0x0EFF)
                or (>= 0x1000 and <= 0x109F)
                or (>= 0x1780 and <= 0x17FF)
                or (>= 0x3040 and <= 0x30FF)
                or (>= 0x3400 and <= 0x9FFF)
                or (>= 0xF900 and <= 0xFAFF)
                or (>= 0xFF66 and <= 0xFF9F)
                or (>= 0x20000 and <= 0x3FFFF);

    [GeneratedRegex("""(?<not>-?)(?:"(?<phrase>[^"]*)"?|(?<word>[^\s"]+))""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Terms();

    private enum CharacterKind
    {
        Separator,
        Letter,

        /// <summary>Belongs to what it follows. Postgres would drop it if it stood alone.</summary>
        Mark,
        Unspaced,

        /// <summary>Begins a word of its own, because particles also follow numbers and Latin words.</summary>
        Hangul,
    }

    /// <summary>A word or phrase of a query. A term like <c>wi-fi</c> consists of several words, which must follow each other.</summary>
    private sealed record Term(IReadOnlyList<Word> Words, bool IsPhrase, bool IsExcluded, bool HasExtension)
    {
        public bool IsExact => IsPhrase || IsExcluded;

        public bool IsOr => this is { Words: [{ Written: "or" }], IsPhrase: false, IsExcluded: false };

        public static Term Of(Match match)
        {
            var isPhrase = match.Groups["phrase"].Success;
            var text = (isPhrase ? match.Groups["phrase"] : match.Groups["word"]).Value;
            Word[] words = [.. WordsOf(text)];
            return new(words, isPhrase, match.Groups["not"].Length > 0, words.Length > 1 && MediaNames.WithoutExtension(text) != text);
        }

        /// <summary>The written form finds videos that have not been indexed again since an upgrade.</summary>
        public IEnumerable<string> FormsOf(Word word) =>
            new[] { word.Text, word.Written }.Union(
                IsExact ? [] : Plurals.OtherFormsOf(word.Text).Concat(PersianAffixes.OtherFormsOf(word.Text))
            );

        public string ToFileQuery(bool isBeginning) =>
            string.Join(" <-> ", Words.Select(word => $"'{FileMark}{word.Text}'")) + (isBeginning ? ":*" : "");

        /// <summary>Words have no quotes or backslashes, so they need no escaping.</summary>
        public string ToQuery(bool isBeginning)
        {
            // A title that was derived from a file name lacks the extension.
            var words = string.Join(
                " <-> ",
                Words
                    .SkipLast(HasExtension && !IsExact ? 1 : 0)
                    .Select((word, index) => AnyFormOf(word, isBeginning && index == Words.Count - 1))
            );
            return IsExcluded ? $"!({words})" : words;
        }

        private string AnyFormOf(Word word, bool isBeginning)
        {
            string[] forms =
            [
                .. FormsOf(word)
                    .Where(form => !isBeginning || form == word.Text || !form.StartsWith(word.Text, StringComparison.Ordinal))
                    .Select(form => form.Replace(" ", "' <-> '"))
                    .Select(form => isBeginning && (form == word.Text || form == word.Written) ? $"'{form}':*" : $"'{form}'"),
            ];
            return forms is [var only] ? only : $"({string.Join(" | ", forms)})";
        }
    }
}

/// <param name="Text">For <c>to_tsquery</c>; empty if the query has no words.</param>
/// <param name="Words">The words to mark in what was found.</param>
/// <param name="Beginnings">Those of them that also find longer words.</param>
public sealed record SearchQuery(string Text, IReadOnlySet<string> Words, IReadOnlyList<string> Beginnings)
{
    /// <summary>A <c>tsquery</c> for file names, or <see langword="null"/> if they are not searched.</summary>
    public string? FileText { get; init; }

    /// <summary>For captions: the wanted terms between the <c>or</c>s, each for <c>to_tsquery</c>.</summary>
    internal IReadOnlyList<IReadOnlyList<string>> Alternatives { get; init; } = [];

    /// <summary>For <c>to_tsquery</c>: any of the excluded terms, or empty.</summary>
    internal string Excluded { get; init; } = "";

    /// <summary>Whether the set of a track's words cannot decide a match.</summary>
    internal bool NeedsPassages => Excluded.Length > 0 || Text.Contains("<->");

    /// <summary>Returns the query that does not find longer words.</summary>
    public SearchQuery WithWholeWords() =>
        new(Text.Replace("':*", "'"), Words, [])
        {
            FileText = FileText?.Replace("':*", "'"),
            Alternatives = [.. Alternatives.Select(terms => terms.Select(term => term.Replace("':*", "'")).ToList())],
            Excluded = Excluded,
        };

    public bool Finds(string word) =>
        Words.Contains(word) || Beginnings.Any(beginning => word.StartsWith(beginning, StringComparison.Ordinal));
}
