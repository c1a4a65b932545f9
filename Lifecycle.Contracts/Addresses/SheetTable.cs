using System.Globalization;
using System.Text.RegularExpressions;
using Lifecycle.Contracts.Texts;

namespace Lifecycle.Contracts.Addresses;

/// <summary>One of the tables of a sheet. Some exports have a table about the course above the one of its people.</summary>
/// <param name="Titles">The rows above the headings, and that of the headings.</param>
internal sealed partial record SheetTable(List<SheetRow> Titles, SheetRow? Headings, List<SheetRow> Rows)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase;
    private const int MaxAddressColumns = 10;

    private readonly string[] _keys = Array.ConvertAll(Headings?.Cells ?? [], KeyOf);

    public bool HasParentsInTitle => Titles.SkipLast(1).SelectMany(row => row.Cells).Any(NamesParents);

    /// <param name="named">The heading of the column to read, if the caller has named one.</param>
    public static List<SheetTable> Find(List<SheetRow> rows, string? named)
    {
        List<SheetTable> tables = [new([], null, [])];
        List<SheetRow> above = [];
        foreach (var row in rows)
        {
            if (!IsEntry(row))
            {
                above.Add(row);
                continue;
            }

            var current = tables[^1];
            var start = current.Rows.Count == 0 ? 0 : above.FindIndex(each => each.FollowsEmptyRow);
            if (current.FindHeadings(above, start, row, named) is >= 0 and var found)
            {
                start = start < 0 ? found : Math.Min(start, found);
                current.Rows.AddRange(above[..start]);
                tables.Add(new(above[start..(found + 1)], above[found], []));
                above = above[(found + 1)..];
            }

            tables[^1].Rows.AddRange([.. above, row]);
            above.Clear();
        }

        tables[^1].Rows.AddRange(above);
        return tables.FindAll(table => table.Rows.Count > 0);
    }

    /// <summary>A sentence that stands alone in a row of a table, such as a title with the teacher's address, is no entry.</summary>
    public static bool IsEntry(SheetRow row) =>
        row.HasAtSign && (row.Cells.Length == 1 || row.FilledCells > 1 || !Sentence().IsMatch(string.Concat(row.Cells)));

    public static bool IsMailHeading(string cell) => MailHeading().IsMatch(cell);

    public static bool NamesParents(string text) => Parents().IsMatch(text);

    /// <summary>Neither case, accents nor white space matter. A heading can have a line break.</summary>
    public static string KeyOf(string heading) => Letters.Fold(string.Concat(heading.Where(each => !char.IsWhiteSpace(each))));

    /// <returns>Null if the table has no such column.</returns>
    /// <exception cref="FormatException">The table has the heading twice.</exception>
    public int? IndexOf(string column) =>
        int.TryParse(column, CultureInfo.InvariantCulture, out var number) && number > 0
            ? number - 1
            : IndexesOf(column) switch
            {
                [] => null,
                [var only] => only,
                _ => throw new FormatException($"Line {Headings!.Line} has this heading twice. Name the column by its number."),
            };

    /// <summary>Returns what <see cref="IndexOf"/> finds a column by: its heading, or else its number.</summary>
    public string NameOf(int index) =>
        Headings?[index] is { Length: > 0 and <= AddressList.MaxTextLength } heading
        && !int.TryParse(heading, CultureInfo.InvariantCulture, out _)
        && IndexesOf(heading).Count == 1
            ? AddressList.Shorten(heading)
            : $"{index + 1}";

    /// <summary>Returns the columns that could be the one to read, with the line that shows it. Leaves out repeated ones.</summary>
    public List<(int Index, int Line)> AddressColumns()
    {
        var entries = Rows.FindAll(IsEntry);
        var filled = entries
            .SelectMany(row => row.Cells.Take(Headings?.Cells.Length ?? row.Cells.Length).Select((cell, index) => (cell, index, row.Line)))
            .Where(each => AddressCell.HasAtSign(each.cell))
            .DistinctBy(each => each.index)
            .Select(each => (Index: each.index, each.Line))
            .Take(MaxAddressColumns)
            .ToList();
        var unique = filled.FindAll(column => !filled.Exists(other => other.Index < column.Index && Repeats(column.Index, other.Index)));

        // If the pupils' addresses are missing, the parents' must not take their place.
        var empty = (Headings?.Cells ?? [])
            .Index()
            .Take(AddressList.MaxColumns)
            .Where(heading =>
                MailWord().IsMatch(heading.Item)
                && entries.TrueForAll(row => row[heading.Index].Length == 0 || Missing().IsMatch(row[heading.Index]))
            )
            .Select(heading => (heading.Index, Headings!.Line));
        return unique is [var only] && MailHeading().IsMatch(Headings?[only.Index] ?? "") ? unique : [.. unique, .. empty];

        bool Repeats(int index, int other) =>
            entries.TrueForAll(row => row[index].Length == 0 || EmailAddress.AreSame(row[index], row[other]));
    }

    /// <summary>A row without an address can also be a person who has none, so headings inside a list need a further sign.</summary>
    /// <param name="start">The first row that is set apart from the table before, or -1.</param>
    /// <returns>The index in <paramref name="above"/>, or -1.</returns>
    private int FindHeadings(List<SheetRow> above, int start, SheetRow entry, string? named)
    {
        var key = named is null ? null : KeyOf(named);
        var goesOn =
            Headings is not null
            && Rows.FindLast(IsEntry)?.Cells.Select(AddressCell.HasAtSign).SequenceEqual(entry.Cells.Select(AddressCell.HasAtSign)) == true;
        return above
            .Select((row, index) => (Rank: RankOf(row, start >= 0 && index >= start), row.FilledCells, Index: index))
            .Where(each => each.Rank > 0)
            .DefaultIfEmpty((0, 0, -1))
            .Max()
            .Item3;

        int RankOf(SheetRow row, bool isSetApart)
        {
            var labels = row.Cells.Where((cell, index) => AddressCell.HasAtSign(entry[index]) && IsLabel(cell)).ToList();
            return row.HasAtSign ? 0
                : labels.Exists(cell => KeyOf(cell) == key)
                || (isSetApart && Array.Exists(row.Cells, cell => KeyOf(cell) == key) && !goesOn)
                    ? 4
                : labels.Exists(MailHeading().IsMatch) || (isSetApart && Array.Exists(row.Cells, MailHeading().IsMatch) && !goesOn) ? 3
                : goesOn && labels.TrueForAll(Missing().IsMatch) ? 0
                : labels.Count == 0 || !(isSetApart || Headings?.Cells.Intersect(row.Cells).Any(cell => cell.Length > 0) == true) ? 0
                : labels.Exists(MailWord().IsMatch) ? 2
                : row.FilledCells > 1 ? 1
                : 0;
        }
    }

    /// <summary>An address that has lost its at sign is no heading, but <c>address.email</c> is.</summary>
    private static bool IsLabel(string cell) => cell.Length > 0 && !Dotted().IsMatch(cell);

    private List<int> IndexesOf(string heading)
    {
        var key = KeyOf(heading);
        return [.. Enumerable.Range(0, _keys.Length).Where(index => _keys[index] == key)];
    }

    [GeneratedRegex(@"^[^<\s]+\s[^<]*$", Options, 5000)]
    private static partial Regex Sentence();

    [GeneratedRegex(@"^((e[- ]?)?mail([-_ ]?add?resse?)?|courriel|correo)$", Options, 5000)]
    private static partial Regex MailHeading();

    /// <summary>What people write where an address is missing.</summary>
    [GeneratedRegex(@"^(\W+|n/?a|none|tb[acd]|missing|unknown|fehlt|(no|not|keine?|ohne|sans|aucune?|sin)\b.*)$", Options, 5000)]
    private static partial Regex Missing();

    [GeneratedRegex(@"\b(parent|guardian|mother|father|eltern|mutter|vater|erzieh|sorgeber|tuteur|padre|madre)|家长", Options, 5000)]
    private static partial Regex Parents();

    /// <summary>Not Ismail.</summary>
    [GeneratedRegex(@"(?<![a-z])(e?mail|courriel|correo)|(?-i:[a-z](Em|M)ail)|邮箱|メール", Options, 5000)]
    private static partial Regex MailWord();

    [GeneratedRegex(@"\w\.(?!(e?mail)?(add?resse?)?$)\w{2,30}$", Options, 5000)]
    private static partial Regex Dotted();
}
