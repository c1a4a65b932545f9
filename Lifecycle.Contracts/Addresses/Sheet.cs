using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace Lifecycle.Contracts.Addresses;

/// <param name="Line">Where the row begins, counted from 1.</param>
internal sealed record SheetRow(int Line, string[] Cells);

/// <summary>Splits a CSV file or pasted text into cells. Quotes need not follow RFC 4180, because mail programs' lists do not.</summary>
internal static class Sheet
{
    /// <exception cref="FormatException">The file is no text.</exception>
    public static string Decode(ReadOnlySpan<byte> file)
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

        // Byte order marks, direction marks and zero-width spaces would become invisible parts of addresses.
        return text.Contains('\0')
            ? throw new FormatException("This is no text file. Save the spreadsheet as CSV.")
            : string.Concat(text.Where(each => char.GetUnicodeCategory(each) != UnicodeCategory.Format)).ReplaceLineEndings("\n");
    }

    /// <summary>Returns the rows that are not empty. Unless the first line names the separator, it is that of most lines.</summary>
    public static IEnumerable<SheetRow> RowsOf(string text)
    {
        var lines = string.Concat(text.Split('"').Where((_, index) => index % 2 == 0)).Split('\n'); // without what is quoted
        var rows = text.Split('\n', 2)[0].Trim('"').ToLowerInvariant() is ['s', 'e', 'p', '=', var named, ..]
            ? Split(text, named).Skip(1)
            : Split(text, "\t;,|".MaxBy(each => lines.Count(line => line.Contains(each))));
        return rows.Where(row => Array.Exists(row.Cells, cell => cell.Length > 0));
    }

    private static IEnumerable<SheetRow> Split(string text, char separator)
    {
        List<string> cells = [];
        var (line, rowStart, start) = (1, 0, 0);
        while (start <= text.Length)
        {
            var end = start;
            while (end < text.Length && text[end] == '"' && text.IndexOf('"', end + 1) is > 0 and var closing)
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
