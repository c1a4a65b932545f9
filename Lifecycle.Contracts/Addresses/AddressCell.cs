using System.Text.RegularExpressions;
using Lifecycle.Contracts.Texts;

namespace Lifecycle.Contracts.Addresses;

/// <param name="Cause">Why the text is not taken, or null if it is an address.</param>
internal sealed record CellEntry(string Text, string? Cause = null);

/// <summary>
/// Finds the addresses in a cell or a line. Text beside an address must be set apart from it: <c>ada berg@school.example</c> is a typing
/// error, and <c>berg@school.example</c> can be another person.
/// </summary>
internal static partial class AddressCell
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;

    public static bool HasAtSign(string cell) => cell.AsSpan().ContainsAny('@', '\uFF20');

    public static bool IsRecipientLine(string line) => line.Split(':')[0].Trim().ToLowerInvariant() is "to" or "cc" or "bcc" or "an";

    /// <param name="isInTable">A table has other cells for names, so any word beside the address is doubtful.</param>
    /// <returns>An entry for each different word with an at sign.</returns>
    public static List<CellEntry> Read(string cell, bool isInTable)
    {
        var text = MailLink().Replace(EmailAddress.Unify(cell), link => RecipientsOf(link.Groups["to"].Value));
        text = NameOrComment().Replace(text, " ");
        var words = Word().Matches(text).Where(word => word.Value.Contains('@')).ToList();
        var hasNames = false;
        List<CellEntry> entries = [];
        foreach (var (index, word) in words.Index())
        {
            var before = text[(index == 0 ? 0 : words[index - 1].Index + words[index - 1].Length)..word.Index];
            var after = text[(word.Index + word.Length)..(index + 1 == words.Count ? text.Length : words[index + 1].Index)];
            var address = EmailAddress.Clean(word.Value.TrimEnd('.').Trim('\''));
            var isEnclosed = before.TrimEnd() is [.., '<' or '(' or '[' or '"'] && after.TrimStart() is ['>' or ')' or ']' or '"', ..];
            hasNames |= !isEnclosed && ($"{after}{(index == 0 && Label().IsMatch(before) ? "" : before)}".Any(char.IsLetter));
            entries.Add(
                !IsAddress(address) ? new(words.Count == 1 ? cell : word.Value, ListCauses.NoAddress)
                : isEnclosed
                || (
                    isInTable && words.Count == 1
                        ? !$"{before}{after}".Any(char.IsLetterOrDigit)
                        : IsApart(before, address) && !RestOfDomain().IsMatch(after)
                )
                    ? new(address)
                : new(words.Count == 1 ? cell : $"{before}{word.Value}{after}".Trim(' ', ',', ';'), ListCauses.TextBeside)
            );
        }

        entries = [.. entries.DistinctBy(entry => EmailAddress.MailboxOf(entry.Text))];
        return entries.Count > 1 && hasNames ? [new(cell, ListCauses.SeveralAddresses)] : entries;
    }

    private static string RecipientsOf(string link) => string.Concat(Uri.UnescapeDataString(link).Split(',').Select(to => $"<{to}>"));

    private static bool IsAddress(string text) => EmailAddress.IsValid(text) && Usual().IsMatch(text) && !Glued().IsMatch(text);

    private static bool IsApart(string before, string address)
    {
        var names = Name().Matches(before).Select(name => name.Value).ToList();
        if (names.Count == 0 || Label().IsMatch(before))
        {
            return true;
        }

        var gap = before[(before.LastIndexOf(names[^1], StringComparison.Ordinal) + names[^1].Length)..];
        var isPunctuated = gap.Any(each => each is ',' or ';' or ':' or '|' or '-' or '–' or '—') && !char.IsLower(names[^1][0]);
        return (isPunctuated && (names.Count > 1 || (gap.AsSpan().ContainsAny(" ;|") && !char.IsUpper(address[0]))))
            || RepeatsName(names, address);
    }

    /// <summary>In <c>Ada Berg ada.berg@school.example</c>, the name cannot be the lost beginning of the address.</summary>
    private static bool RepeatsName(List<string> names, string address)
    {
        var local = Letters.Fold(address.Split('@')[0]);
        var folded = names.ConvertAll(Letters.Fold);
        var repeated = folded.Intersect(local.Split('.', '_', '-')).Count();
        var isName = names.TrueForAll(name => name.Length > 1 && !char.IsLower(name[0])) && !char.IsUpper(address[0]);
        return folded.Distinct().Count() == names.Count
            && (
                repeated > 1
                || (isName && (repeated > 0 || (names.Count > 1 && folded.Exists(name => name.Length > 2 && local.Contains(name)))))
            );
    }

    [GeneratedRegex("""mailto:(?<to>[^\s?<>()\[\]";]+)(\?[^\s<>]*)?""", Options | RegexOptions.IgnoreCase, 5000)]
    private static partial Regex MailLink();

    /// <summary>A quoted name before an address in angle brackets, or a remark in parentheses.</summary>
    [GeneratedRegex("""("[^"<>]{0,254}"(?= ?<))|\([^()@]{0,254}\)""", Options, 5000)]
    private static partial Regex NameOrComment();

    /// <summary>Ends at spaces, brackets, quotes, separators and bullets.</summary>
    [GeneratedRegex("""[^\s,;:|<>()\[\]"“”„«»、「」【】•◦‣▪■●○►→・]+""", Options, 5000)]
    private static partial Regex Word();

    [GeneratedRegex(@"\w+([.'-]\w+)*", Options, 5000)]
    private static partial Regex Name();

    /// <summary>The number of a list's item, or words and a colon.</summary>
    [GeneratedRegex(
        @"^\s*[0-9]{1,4}[.)]\s+$|(\b[^\W\p{Ll}][\w-]{0,40}:\s+|(?i:mail|mailto|\bto|\bb?cc|\bsmtp):\s*|\p{Lo}:)$",
        Options,
        5000
    )]
    private static partial Regex Label();

    [GeneratedRegex(@"^ ?[ ,;:.](\p{Ll}|[A-Z]{2,3}$)", Options, 5000)]
    private static partial Regex RestOfDomain();

    /// <summary>Begins with a letter or digit, unlike a bullet, and has a domain with a dot.</summary>
    [GeneratedRegex(@"^\w[^@]*@[\w·-]+(\.[\w·-]+)+$", Options, 5000)]
    private static partial Regex Usual();

    /// <summary>A link's escape, or a word of a script that is written without spaces.</summary>
    [GeneratedRegex(@"%[0-9A-Fa-f]{2}|[A-Za-z]\p{Lo}|\p{Lo}[A-Za-z]", Options, 5000)]
    private static partial Regex Glued();
}
