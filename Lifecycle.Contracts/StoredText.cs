using System.Text;

namespace Lifecycle.Contracts;

public static class StoredText
{
    /// <returns><see langword="true"/> if Postgres can store the text: it has no control characters and no unpaired surrogates.</returns>
    public static bool IsText(this string text) =>
        // An unpaired surrogate is enumerated as the replacement character, so U+FFFD itself is refused as well.
        !text.EnumerateRunes().Any(rune => Rune.IsControl(rune) || rune == Rune.ReplacementChar);

    public static bool IsPrintableAscii(this string text) => !text.AsSpan().ContainsAnyExceptInRange(' ', '~');
}
