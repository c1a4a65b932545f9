using System.Text;

namespace Lifecycle.Contracts.Addresses;

/// <param name="Text">The address, or the start of what stands in its place.</param>
/// <param name="Skipped"><c>header</c>, <c>invalid</c> or <c>duplicate</c>. Null for an address to add.</param>
/// <param name="Cause">One of <see cref="ListCauses"/>, for an invalid line.</param>
public sealed record ListedAddress(int Line, string Text, string? Skipped, string? Cause = null, string? Name = null);

/// <param name="Name">Its heading, or else its number.</param>
/// <param name="Example">One of its cells.</param>
public sealed record ListColumn(string Name, string Example, bool HasAddresses);

/// <summary>Reads the people in a class list, and accounts for every line. Refuses what it would have to guess (ADR 77).</summary>
public sealed class AddressList
{
    /// <summary>All are added in one transaction.</summary>
    public const int MaxEntries = 2000;

    /// <summary>Of those that are offered as a choice.</summary>
    internal const int MaxColumns = 100;

    /// <summary>Of a name, and of a line that is quoted.</summary>
    public const int MaxTextLength = 100;

    private readonly List<SheetTable> _tables;
    private readonly List<(string Name, int Line)> _addressColumns;
    private readonly List<SheetTable> _ofParents;
    private readonly bool _isPlain;

    /// <param name="column">The heading or the number of the only column to read.</param>
    /// <exception cref="FormatException">The message says how to correct the list.</exception>
    public AddressList(List<SheetRow> rows, string? column)
    {
        if (!rows.Exists(row => row.HasAtSign))
        {
            throw new FormatException("The list has no email address.");
        }

        column = NullIfBlank(column);
        _tables = SheetTable.Find(rows, column);
        _ofParents = _tables.FindAll(table => table.HasParentsInTitle) is var some && some.Count < _tables.Count ? some : [];
        _isPlain = rows.TrueForAll(row => row.Cells.Length == 1);
        _addressColumns =
        [
            .. _tables
                .SelectMany(table => table.AddressColumns().Select(each => (Name: table.NameOf(each.Index), each.Line)))
                .DistinctBy(each => SheetTable.KeyOf(each.Name)),
        ];
        var only = _addressColumns.Select(each => each.Name).FirstOrDefault("1");
        Column = column ?? (_addressColumns.Count > 1 || (!_isPlain && SheetTable.NamesParents(only)) ? null : only);
    }

    /// <summary>The column that is read. Null if none was named, and the list does not make it clear.</summary>
    public string? Column { get; }

    /// <summary>Empty if the list is no table.</summary>
    public IReadOnlyList<ListColumn> Columns =>
        _isPlain && _tables.Count == 1
            ? []
            : [.. _tables.SelectMany(ColumnsOf).DistinctBy(column => SheetTable.KeyOf(column.Name)).Take(MaxColumns)];

    /// <summary>Reads pasted text or a CSV file.</summary>
    /// <exception cref="FormatException">The message says how to correct the list.</exception>
    public static IReadOnlyList<ListedAddress> Read(ReadOnlySpan<byte> file, string? column = null) =>
        new AddressList(Sheet.RowsOf(file, NullIfBlank(column) is not null), column).Read();

    /// <summary>Writes a row to paste into a spreadsheet. An address can begin like a formula.</summary>
    public static string RowOf(string email, string link) => $"{(email is ['=' or '+' or '-' or '"', ..] ? "'" : "")}{email}\t{link}";

    public static List<T> Bounded<T>(IEnumerable<T> entries) =>
        entries.Take(MaxEntries + 1).ToList() is { Count: <= MaxEntries } all
            ? all
            : throw new FormatException($"A list can have at most {MaxEntries} lines or addresses. Add it in parts.");

    /// <param name="nameColumns">The headings or numbers of the columns that make up a person's name.</param>
    /// <exception cref="FormatException">The message says how to correct the list.</exception>
    public IReadOnlyList<ListedAddress> Read(params IEnumerable<string?> nameColumns)
    {
        if (Column is null && _addressColumns is [var only])
        {
            throw new FormatException(
                $"Line {only.Line}: Only the parents seem to have addresses ({only.Name}). To add them, choose that column."
            );
        }

        if (Column is null)
        {
            var (line, both) = (_addressColumns[1].Line, $"{_addressColumns[0].Name}, {_addressColumns[1].Name}");
            throw new FormatException($"Line {line}: Several columns could have the addresses ({both}). Choose one, or keep only one.");
        }

        string[] names = [.. nameColumns.Select(NullIfBlank).OfType<string>()];
        if (names.Append(Column).Any(column => _tables.TrueForAll(table => table.IndexOf(column) is null)))
        {
            throw new FormatException("No column has this heading.");
        }

        HashSet<string> seen = [];
        return Bounded(
            _tables
                .SelectMany(table => Read(table, table.IndexOf(Column), [.. names.Select(table.IndexOf).OfType<int>()]))
                .Select(each =>
                    each.Skipped is null && !seen.Add(EmailAddress.MailboxOf(each.Text)) ? each with { Skipped = "duplicate" } : each
                )
        );
    }

    /// <summary>Returns the start of a text, in one line.</summary>
    internal static string Shorten(string text) =>
        string.Concat(
            string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                .EnumerateRunes()
                .Where(each => !Rune.IsControl(each))
                .Take(MaxTextLength)
        );

    private static string? NullIfBlank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();

    private static string TextOf(SheetRow row) => string.Join(' ', row.Cells);

    private IEnumerable<ListColumn> ColumnsOf(SheetTable table) =>
        from index in Enumerable.Range(0, Math.Min(MaxColumns, table.Rows.Max(row => row.Cells.Length)))
        let example = table.Rows.Where(SheetTable.IsEntry).Select(row => row[index]).FirstOrDefault(cell => cell.Length > 0)
        let name = table.NameOf(index)
        let hasAddresses = _addressColumns.Exists(column => SheetTable.KeyOf(column.Name) == SheetTable.KeyOf(name))
        where example is not null || hasAddresses
        select new ListColumn(name, Shorten(example ?? ""), hasAddresses);

    private IEnumerable<ListedAddress> Read(SheetTable table, int? column, int[] nameColumns)
    {
        var rows = table.Rows.ConvertAll(row => (Row: row, Entries: EntriesOf(table, row, column)));
        var takesSeveral = _isPlain && IsOneEnumeration(rows, table.Headings is not null);
        return table
            .Titles.Select(row => new ListedAddress(row.Line, Shorten(TextOf(row)), "header"))
            .Concat(
                from each in rows
                let name = NullIfBlank(Shorten(string.Join(' ', nameColumns.Select(index => each.Row[index]))))
                from entry in each.Entries.Count == 1 || takesSeveral
                    ? each.Entries
                    : [new(each.Row[column!.Value], ListCauses.SeveralAddresses)]
                select entry.Cause is null
                    ? new ListedAddress(each.Row.Line, entry.Text, null, Name: name)
                    : new(each.Row.Line, Shorten(entry.Text), "invalid", entry.Cause)
            );
    }

    private List<CellEntry> EntriesOf(SheetTable table, SheetRow row, int? column)
    {
        var cause =
            !SheetTable.IsEntry(row) ? ListCauses.NoAddress
            : row.IsHidden ? ListCauses.Hidden
            : _ofParents.Contains(table) ? ListCauses.Parents
            : column is not { } index ? ListCauses.OtherTable
            : row.Cells.Length > table.Headings?.Cells.Length && row.Cells.Where((_, at) => at != index).Any(AddressCell.HasAtSign)
                ? ListCauses.TooManyCells
            : null;
        return cause is null && AddressCell.Read(row[column!.Value], !_isPlain) is [_, ..] entries
            ? entries
            : [new(TextOf(row), cause ?? ListCauses.NoAddress)];
    }

    /// <summary>
    /// Whether the lines with several addresses are an enumeration, such as a mail's recipients. Otherwise each could have a pupil and
    /// the parents.
    /// </summary>
    private static bool IsOneEnumeration(List<(SheetRow Row, List<CellEntry> Entries)> rows, bool hasHeading)
    {
        var entries = rows.FindAll(each => each.Row.HasAtSign);
        var several = entries.FindAll(each => each.Entries.Count > 1);
        return entries.SkipLast(1).All(each => each.Row[0][^1] is ',' or ';' or '、' or '，' or '；')
            || entries.TrueForAll(each => AddressCell.IsRecipientLine(each.Row[0]))
            || (
                several is [var only]
                && !hasHeading
                && !only.Row[0].Contains('<')
                && only.Entries.DistinctBy(entry => EmailAddress.MailboxOf(entry.Text).Split('@')[^1]).Count() == 1
            );
    }
}
