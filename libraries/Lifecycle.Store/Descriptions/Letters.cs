using System.Globalization;
using System.Text;

namespace Lifecycle.Store.Descriptions;

/// <summary>
/// Writes texts that people read as the same in one way: in lower case, decomposed, and without accents. .NET cannot decompose without ICU,
/// so letters.txt has Unicode's decompositions, as <c>plain=variants</c>. A test compares them with those of Postgres.
/// </summary>
public static class Letters
{
    private static readonly Dictionary<char, string> _plain = Load();

    public static string Fold(string text)
    {
        StringBuilder folded = new(text.Length);
        foreach (var letter in text.ToLowerInvariant())
        {
            if (_plain.TryGetValue(letter, out var plain))
            {
                folded.Append(plain);
            }
            else if (letter - 0xAC00 is >= 0 and < 11172 and var syllable) // Hangul, by section 3.12 of the Unicode Standard
            {
                folded.Append((char)(0x1100 + (syllable / 588))).Append((char)(0x1161 + (syllable % 588 / 28)));
                folded.Append((char)(0x11A7 + (syllable % 28)), repeatCount: syllable % 28 > 0 ? 1 : 0);
            }
            else if (!IsAccent(letter))
            {
                folded.Append(letter);
            }
        }

        return folded.ToString();
    }

    /// <summary>Also Hebrew and Arabic vowel points, kana voicing and variation selectors. Indic and Thai marks are no accents.</summary>
    private static bool IsAccent(char mark) =>
        (int)mark
            is (>= 0x300 and <= 0x36F)
                or (>= 0x591 and <= 0x5C7)
                or (>= 0x64B and <= 0x65F)
                or 0x3099
                or 0x309A
                or (>= 0xFE00 and <= 0xFE0F)
        && char.GetUnicodeCategory(mark) == UnicodeCategory.NonSpacingMark;

    private static Dictionary<char, string> Load()
    {
        using StreamReader reader = new(typeof(Letters).Assembly.GetManifestResourceStream("letters.txt")!);
        return reader
            .ReadToEnd()
            .Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
            .Select(entry => entry.Split('='))
            .SelectMany(entry => entry[1].Select(variant => (variant, entry[0])))
            .ToDictionary();
    }
}
