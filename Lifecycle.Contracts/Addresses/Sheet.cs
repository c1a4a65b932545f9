using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace Lifecycle.Contracts.Addresses;

/// <summary>A row that is not empty.</summary>
/// <param name="Line">Where the row begins, counted from 1.</param>
public sealed record SheetRow(int Line, string[] Cells)
{
    public bool FollowsEmptyRow { get; init; }

    /// <summary>Whether the spreadsheet hides it, as a filter does.</summary>
    public bool IsHidden { get; init; }

    public bool HasAtSign => Array.Exists(Cells, AddressCell.HasAtSign);

    internal int FilledCells => Cells.Count(cell => cell.Length > 0);

    internal string this[int index] => index < Cells.Length ? Cells[index] : "";
}

/// <summary>Splits a CSV file or pasted text into cells. Quotes need not follow RFC 4180, because mail programs' lists do not.</summary>
public static class Sheet
{
    public const string Unreadable = "This file cannot be read. Save the spreadsheet as CSV or .xlsx, without a password.";

    private const string Separators = "\t;,|";

    /// <summary>Returns the rows of a table, or else each line as one cell.</summary>
    /// <param name="hasColumns">Whether the caller has named a column, so that the text must be a table.</param>
    /// <exception cref="FormatException">The message says how to correct the list.</exception>
    public static List<SheetRow> RowsOf(ReadOnlySpan<byte> file, bool hasColumns)
    {
        var text = Decode(file);
        if (text.Split('\n', 2)[0].Trim('"').ToLowerInvariant() is ['s', 'e', 'p', '=', var named, ..])
        {
            return Checked(Split(text, named)[1..], named);
        }

        var (separator, rows) = Separators.Select(each => (each, Rows: Split(text, each))).MaxBy(split => ScoreOf(split.Rows));
        return (hasColumns && ScoreOf(rows) != default) || IsTable(rows, separator)
            ? Checked(rows, separator)
            : AddressList.Bounded(WithoutEmpty(text.Split('\n').Select((line, index) => new SheetRow(index + 1, [line.Trim()]))));
    }

    public static IEnumerable<SheetRow> WithoutEmpty(IEnumerable<SheetRow> rows)
    {
        var followsEmptyRow = false;
        foreach (var row in rows)
        {
            if (row.FilledCells > 0)
            {
                yield return row with
                {
                    FollowsEmptyRow = followsEmptyRow,
                };
            }

            followsEmptyRow = row.FilledCells == 0;
        }
    }

    private static string Decode(ReadOnlySpan<byte> file)
    {
        var encoding = file switch
        {
            [0xFF, 0xFE, 0, 0, ..] => Encoding.UTF32,
            [0xFF, 0xFE, ..] or [not 0, 0, not 0, 0, ..] => Encoding.Unicode,
            [0xFE, 0xFF, ..] or [0, not 0, 0, not 0, ..] => Encoding.BigEndianUnicode,
            _ when file.StartsWith(Encoding.UTF8.Preamble) || Utf8.IsValid(file) => Encoding.UTF8,
            _ => CodePagesEncodingProvider.Instance.GetEncoding(1252)!,
        };
        var text = encoding.GetString(file).TrimEnd('\0', '\u001A');

        // Byte order marks and direction marks would hide quotes and headings.
        return text.Contains('\0')
            ? throw new FormatException(Unreadable)
            : string.Concat(text.Where(each => char.GetUnicodeCategory(each) != UnicodeCategory.Format)).ReplaceLineEndings("\n");
    }

    /// <summary>The right separator is the only one in the headings, leaves an address alone in its cell, and splits most rows.</summary>
    private static (bool HasHeadings, int Rows, int Cells) ScoreOf(List<SheetRow> rows)
    {
        var split = rows.FindAll(row => row.Cells.Length > 1);
        return (split.Exists(IsHeadings), split.Count(HasLoneAddress) + split.Count, split.Sum(row => row.Cells.Length));

        static bool IsHeadings(SheetRow row) =>
            !row.HasAtSign && row.Cells.Any(SheetTable.IsMailHeading) && !row.Cells.Any(cell => cell.AsSpan().ContainsAny(Separators));

        static bool HasLoneAddress(SheetRow row) =>
            row
                .Cells.Where(
                    (cell, index) =>
                        AddressCell.HasAtSign(cell)
                        && !cell.AsSpan().ContainsAny(Separators)
                        && !(index > 0 && IsStart(row[index - 1]))
                        && !IsRest(row[index + 1])
                )
                .Any();

        // What a wrong split leaves of "7b|ada,berg@school.example".
        static bool IsStart(string cell) =>
            cell.AsSpan().LastIndexOfAny(Separators) is >= 0 and var last && cell[(last + 1)..] is [_, ..] word && word.All(char.IsLower);

        // What a wrong split leaves of "ada@school.example,de|7b".
        static bool IsRest(string cell) =>
            cell.AsSpan().IndexOfAny(Separators) is > 0 and var end && cell[..end].All(char.IsAsciiLetterLower);
    }

    /// <summary>Commas and semicolons also stand between the addresses of a mail, and in typing errors.</summary>
    private static bool IsTable(List<SheetRow> rows, char separator)
    {
        var entries = rows.FindAll(row => row.HasAtSign);
        var split = entries.FindAll(row => row.Cells.Length > 1);
        if (separator == '\t' || 2 * split.Count <= entries.Count)
        {
            return separator == '\t' && split.Count > 0;
        }

        var cells = entries.SelectMany(row => row.Cells).ToList();
        var hasHeadings = rows.Exists(row => !row.HasAtSign && row.FilledCells > 1);
        var hasText = cells.Exists(cell => cell.Length > 0 && !AddressCell.HasAtSign(cell));
        var isEven = entries.TrueForAll(row => row.Cells.Length == entries[0].Cells.Length);
        var isText =
            entries.Count == 1
            || AddressCell.IsRecipientLine(cells[0])
            || entries.TrueForAll(row => row.Cells is [[_, ..] word, _] && word.All(char.IsLower));
        return hasHeadings || (!isText && (isEven || (hasText && !cells.Exists(cell => cell.Contains('<')))));
    }

    /// <summary>Refuses a quoted cell that has swallowed later rows. It then has the end of one row and the start of another.</summary>
    private static List<SheetRow> Checked(List<SheetRow> rows, char separator)
    {
        var width = rows.CountBy(row => row.Cells.Length).DefaultIfEmpty().MaxBy(each => each.Value).Key;
        bool HasRows(SheetRow row, string cell, int index) =>
            cell.Split('\n') is [var first, .., var last]
            && AddressCell.HasAtSign(cell)
            && cell.Contains(separator)
            && (
                row.Cells.Length != width || (first.AsSpan().Count(separator), last.AsSpan().Count(separator)) == (width - 1 - index, index)
            );
        return rows.Find(row => row.Cells.Where((cell, index) => HasRows(row, cell, index)).Any()) is { } broken
            ? throw new FormatException($"Line {broken.Line} has a quotation mark that is closed only in a later line. Remove it.")
            : AddressList.Bounded(rows);
    }

    /// <summary>A quote that is alone in its cell can be a ditto mark. The reading that gives more rows of one width is right.</summary>
    private static List<SheetRow> Split(string text, char separator) =>
        ((bool[])[false, true])
            .Select(hasDittos => WithoutEmpty(Split(text, separator, hasDittos)).Take(AddressList.MaxEntries + 2).ToList())
            .MaxBy(rows =>
                rows.Where(row => row.HasAtSign).CountBy(row => row.Cells.Length).Select(width => width.Value).DefaultIfEmpty().Max()
            )!;

    private static IEnumerable<SheetRow> Split(string text, char separator, bool hasDittos)
    {
        List<string> cells = [];
        var (line, rowStart, start) = (1, 0, 0);
        while (start <= text.Length)
        {
            var end = start;
            var isDitto = hasDittos && start + 1 < text.Length && (text[start + 1] == separator || text[start + 1] == '\n');
            while (!isDitto && end < text.Length && text[end] == '"' && text.IndexOf('"', end + 1) is > 0 and var closing)
            {
                end = closing + 1;
            }

            end = text.AsSpan(end).IndexOfAny(separator, '\n') is >= 0 and var length ? end + length : text.Length;
            var cell = text[start..end].Trim();
            cells.Add(cell is ['"', .. var quoted, '"'] ? quoted.Replace("\"\"", "\"").Trim() : cell);
            start = end + 1;
            if (end == text.Length || text[end] == '\n')
            {
                yield return new(line, [.. cells]);
                cells.Clear();
                (line, rowStart) = (line + 1 + text.AsSpan(rowStart..end).Count('\n'), start);
            }
        }
    }
}
