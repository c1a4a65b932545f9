namespace Lifecycle.Store.Descriptions;

/// <summary>Knows the regular English plurals. Most French, Spanish and Portuguese plurals end in the same way.</summary>
internal static class Plurals
{
    /// <summary>Keeps "its" from finding "it".</summary>
    private const int MinChars = 3;

    /// <returns>The word's plural, and the words whose plural it can be.</returns>
    public static IEnumerable<string> OtherFormsOf(string word) =>
        word.Length < MinChars
            ? []
            :
            [
                .. PluralsOf(word),
                .. ((string[])[word[..^1], word[..^2], $"{word[..^3]}y"]).Where(singular => PluralsOf(singular).Contains(word)),
            ];

    private static string[] PluralsOf(string word) =>
        word switch
        {
            _ when word.Length < MinChars || word == "new" || !word.All(char.IsAsciiLetter) => [],
            [.., 's' or 'u' or 'a', 's'] or [.., 'x' or 'z'] or [.., 's', 'h'] => [$"{word}es"],
            [.., 's'] => [],
            [.., 'o'] or [.., 'c', 'h'] => [$"{word}s", $"{word}es"],
            [.., not ('a' or 'e' or 'o' or 'u'), 'y'] => [$"{word[..^1]}ies"],
            _ => [$"{word}s"],
        };
}
