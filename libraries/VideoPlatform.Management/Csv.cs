using System.Text;
using System.Text.RegularExpressions;

namespace VideoPlatform.Management;

/// <summary>Writes CSV (RFC 4180), with the byte order mark by which Excel recognizes UTF-8.</summary>
internal static partial class Csv
{
    /// <summary>Quotes a user's text, and keeps a spreadsheet from running it.</summary>
    public static string Text(string? text) => $"\"{FormulaStart().Replace(text ?? "", "'").Replace("\"", "\"\"")}\"";

    public static byte[] Write(IEnumerable<string> rows) => Encoding.UTF8.GetBytes($"\uFEFF{string.Join("\r\n", rows)}\r\n");

    public static IResult Download(IEnumerable<string> rows, string name) => Results.File(Write(rows), "text/csv; charset=utf-8", name);

    /// <summary>Where a spreadsheet would begin a formula. In many locales it splits cells at semicolons, despite the quotes.</summary>
    [GeneratedRegex("""(?<=^|[;\t\r\n])(?=[\s"\p{Cf}]*[-=+@\uff0d\uff1d\uff0b\uff20])""", RegexOptions.None, 1000)]
    private static partial Regex FormulaStart();
}
