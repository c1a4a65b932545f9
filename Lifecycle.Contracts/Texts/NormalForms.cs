using System.Text;
using ADRaffy.ENSNormalize;

namespace Lifecycle.Contracts.Texts;

/// <summary>
/// Unicode's normalization forms. <see cref="string.Normalize()"/> does nothing without ICU, which the services run without. The
/// library's tables take 15 MB, so they are loaded only for a text that could change.
/// </summary>
public static class NormalForms
{
    /// <summary>Returns NFC, in which a letter and its accent are one character.</summary>
    public static string Composed(string text) => text.AsSpan().ContainsAnyExceptInRange('\0', '\u02FF') ? ENSNormalize.NF.NFC(text) : text;

    /// <summary>Returns NFD, in which an accent follows its letter.</summary>
    public static string Decomposed(string text) => Ascii.IsValid(text) ? text : ENSNormalize.NF.NFD(text);
}
