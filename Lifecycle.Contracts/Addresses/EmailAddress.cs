using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net.Mail;
using System.Text;
using System.Text.RegularExpressions;
using Lifecycle.Contracts.Texts;

namespace Lifecycle.Contracts.Addresses;

/// <summary>The rule that reads an email address, wherever one enters (ADR 78).</summary>
public static partial class EmailAddress
{
    /// <summary>RFC 5321 allows a path of 256 characters, including its angle brackets.</summary>
    public const int MaxLength = 254;

    private const int MaxLabelLength = 63;

    /// <summary>Returns the address as it is stored: without what keyboards and the clipboard add to it.</summary>
    public static string Clean(string typed) => Unify(typed).Trim().TrimEnd('.');

    /// <summary>Whether a new account or invitation can have the address, once it is clean.</summary>
    public static bool IsValid([NotNullWhen(true)] string? typed) =>
        IsWellFormed(typed)
        && Clean(typed).EnumerateRunes().All(each => each.IsAscii || IsPartOfWord(each))
        && MailboxOf(typed) is { Length: <= MaxLength } mailbox
        && Ascii.IsValid(mailbox.Split('@')[^1]);

    /// <summary>Also allows the symbols and wide spaces that the addresses of older accounts can have.</summary>
    public static bool IsWellFormed([NotNullWhen(true)] string? typed) =>
        typed is { Length: <= MaxLength }
        && typed.IsText()
        && Clean(typed) is { Length: <= MaxLength } email
        && MailAddress.TryCreate(email, out var parsed)
        && parsed.Address == email;

    /// <summary>Returns what all spellings of an address share. The database computes the same with <c>mailbox_of</c>.</summary>
    public static string MailboxOf(string typed)
    {
        if (typed.Length > MaxLength)
        {
            return typed;
        }

        var email = Clean(typed).ToLowerInvariant();
        var domain = email.LastIndexOf('@') + 1;
        return email[..domain] + string.Join('.', email[domain..].Split('.').Select(PunycodeOf));
    }

    public static bool AreSame(string one, string other) => MailboxOf(one) == MailboxOf(other);

    /// <summary>Removes invisible characters, composes accents, and writes full-width and typographic signs as ASCII.</summary>
    internal static string Unify(string text)
    {
        var plain = Ascii.IsValid(text) ? text : string.Concat(Invisible().Replace(text, "").Select(AsciiOf));
        return ManyMarks().IsMatch(plain) ? plain : NormalForms.Composed(plain);
    }

    private static char AsciiOf(char each) =>
        each switch
        {
            >= '\uFF01' and <= '\uFF5E' => (char)(each - '\uFF01' + '!'),
            '\u3002' or '\uFF61' => '.',
            '\u2010' or '\u2011' => '-',
            '\u2018' or '\u2019' => '\'',
            _ => each,
        };

    /// <summary>Catalan has a middle dot inside words.</summary>
    private static bool IsPartOfWord(Rune rune) =>
        Rune.IsLetterOrDigit(rune)
        || rune.Value == '·'
        || Rune.GetUnicodeCategory(rune) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    private static string PunycodeOf(string label)
    {
        try
        {
            return Ascii.IsValid(label) || label.Length > MaxLabelLength ? label : new IdnMapping().GetAscii(label);
        }
        catch (ArgumentException)
        {
            return label; // no domain has it, so it has no second spelling
        }
    }

    /// <summary>No language has so many in a row, and sorting them takes quadratic time.</summary>
    [GeneratedRegex(@"[\p{M}\p{Cs}]{32}", RegexOptions.None, 5000)]
    private static partial Regex ManyMarks();

    /// <summary>Unicode's default ignorable code points, as far as they are assigned and in the basic plane.</summary>
    [GeneratedRegex(
        @"[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0]",
        RegexOptions.None,
        5000
    )]
    private static partial Regex Invisible();
}
