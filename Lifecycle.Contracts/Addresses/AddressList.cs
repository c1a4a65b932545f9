using System.Text.RegularExpressions;

namespace Lifecycle.Contracts.Addresses;

/// <param name="Text">The address, or the start of what stands in its place.</param>
/// <param name="Skipped"><c>header</c>, <c>invalid</c> or <c>duplicate</c>. Null for an address to add.</param>
public sealed record ListedAddress(int Line, string Text, string? Skipped);

/// <summary>Finds the addresses in pasted text or a CSV file, and accounts for every line that has none.</summary>
public static partial class AddressList
{
    /// <summary>All are added in one transaction.</summary>
    public const int MaxEntries = 2000;

    private const int MaxQuoted = 100;

    /// <param name="column">The heading or the number of the only column to read.</param>
    /// <exception cref="FormatException">The message says how to correct the list.</exception>
    public static IReadOnlyList<ListedAddress> Read(ReadOnlySpan<byte> file, string? column = null)
    {
        var rows = Bounded(Sheet.RowsOf(Sheet.Decode(file)));
        var above = rows.TakeWhile(row => !Array.Exists(row.Cells, cell => cell.Contains('@'))).ToList();
        if (above.Count == rows.Count)
        {
            throw new FormatException("The list has no email address.");
        }

        var heading = string.IsNullOrWhiteSpace(column) ? null : column.Trim();
        var header = above.FindLast(row =>
            Array.Exists(row.Cells, Heading().IsMatch) || row.Cells.Contains(heading, StringComparer.OrdinalIgnoreCase)
        );
        int? only = heading is null ? null : IndexOf(heading, above);

        // A class list can also have the parents' addresses.
        if (only is null && above.Exists(row => row.Cells.Length > 1) && rows.Exists(HasSeveralColumns))
        {
            throw new FormatException("Several columns have addresses. Keep only one, or name it by its heading or its number.");
        }

        HashSet<string> seen = new(StringComparer.OrdinalIgnoreCase);
        return Bounded(
            rows.SelectMany(row =>
                (only is { } index ? row.Cells.Skip(index).Take(1) : row.Cells)
                    .SelectMany(CandidatesIn)
                    .Distinct(StringComparer.OrdinalIgnoreCase)
                    .Select(text => IsAddress(text) ? new(row.Line, text, seen.Add(text) ? null : "duplicate") : Skip(row, text, "invalid"))
                    .DefaultIfEmpty(Skip(row, string.Join(' ', row.Cells), row.Line <= header?.Line ? "header" : "invalid"))
            )
        );
    }

    /// <summary>Writes a row to paste into a spreadsheet. An address can begin like a formula.</summary>
    public static string RowOf(string email, string link) => $"{(email is ['=' or '+' or '-' or '"', ..] ? "'" : "")}{email}\t{link}";

    private static List<T> Bounded<T>(IEnumerable<T> entries) =>
        entries.Take(MaxEntries + 1).ToList() is { Count: <= MaxEntries } all
            ? all
            : throw new FormatException($"A list can have at most {MaxEntries} lines or addresses. Add it in parts.");

    private static int IndexOf(string column, List<SheetRow> headers) =>
        int.TryParse(column, out var number) && number > 0
            ? number - 1
            : headers
                .Select(row => (int?)Array.FindIndex(row.Cells, cell => cell.Equals(column, StringComparison.OrdinalIgnoreCase)))
                .LastOrDefault(index => index >= 0)
                ?? throw new FormatException("No column has this heading.");

    private static bool HasSeveralColumns(SheetRow row) =>
        row.Cells.SelectMany(cell => CandidatesIn(cell).Where(IsAddress).Take(1)).Distinct(StringComparer.OrdinalIgnoreCase).Skip(1).Any();

    private static IEnumerable<string> CandidatesIn(string cell) =>
        Gap().Split(cell).Where(word => word.Contains('@')).Select(word => word.Trim('\'', '‘', '’').TrimEnd('.').Replace('’', '\''));

    private static bool IsAddress(string text) => EmailAddress.IsValid(text) && Domain().IsMatch(text);

    private static ListedAddress Skip(SheetRow row, string text, string reason) =>
        new(row.Line, string.Concat(text.Trim().EnumerateRunes().Take(MaxQuoted)), reason);

    /// <summary>What separates addresses, including a quoted name before an address in angle brackets.</summary>
    [GeneratedRegex("""("[^"<>]{0,254}" ?<)|[\s,;:|<>()\[\]"“”„«»]""", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Gap();

    [GeneratedRegex(@"@[\w-]+(\.[\w-]+)+$", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Domain();

    /// <summary>Has no dot, unlike an address that has lost its at sign.</summary>
    [GeneratedRegex("^[^.]{0,40}(mail|add?ress|courriel|correo)[^.]{0,40}$", RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase, 5000)]
    private static partial Regex Heading();
}
