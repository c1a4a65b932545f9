using System.Globalization;
using System.IO.Compression;
using System.Text;
using ExcelDataReader;
using Lifecycle.Contracts.Addresses;

namespace VideoPlatform.Management.Groups;

/// <summary>The visible sheets of an .xlsx file that have addresses.</summary>
internal sealed class Workbook
{
    /// <summary>2,000 rows of 50 columns take 5 MB. <see cref="ZipArchive"/> reads no more than a part declares.</summary>
    private const int MaxUnpackedMegabytes = 20;

    /// <summary>Of all sheets. Empty cells count if they lie before one that has a value or a format.</summary>
    private const int MaxCells = 5_000_000;

    /// <summary>Many cells can refer to one long text.</summary>
    private const int MaxCharacters = 5_000_000;

    private const int MaxSheets = 100;

    private readonly OrderedDictionary<string, List<SheetRow>> _sheets = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The library asks for a Windows code page even if it reads none.</summary>
    static Workbook() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    public IReadOnlyList<string> Sheets => _sheets.Keys;

    private string FirstTwo => string.Join(", ", Sheets.Take(2));

    /// <returns>Null if the file is no ZIP archive, and so no workbook.</returns>
    /// <exception cref="FormatException">The message says how to correct the list.</exception>
    public static Workbook? TryRead(byte[] file)
    {
        if (!file.AsSpan().StartsWith("PK\u0003\u0004"u8))
        {
            return null;
        }

        Workbook workbook = new();
        bool fits;
        try
        {
            fits = workbook.TryLoad(file);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException) // ZIP, XML and the library share no base exception
        {
            throw new FormatException(Sheet.Unreadable, exception);
        }

        return fits ? workbook : throw new FormatException("The workbook is too large. Copy the list into a new one, or save it as CSV.");
    }

    /// <exception cref="FormatException">The message says how to correct the list.</exception>
    public List<SheetRow> RowsOf(string? sheet) =>
        AddressList.Bounded(
            !string.IsNullOrWhiteSpace(sheet)
                ? _sheets.GetValueOrDefault(sheet.Trim()) ?? throw new FormatException("No sheet with addresses has this name.")
            : _sheets.Count > 1 ? throw new FormatException($"Several sheets have addresses ({FirstTwo}). Choose one, or keep only one.")
            : _sheets.Values.FirstOrDefault([])
        );

    private static IEnumerable<SheetRow> RowsOf(IExcelDataReader reader)
    {
        for (var line = 1; reader.Read(); line++)
        {
            var cells = new string[reader.FieldCount];
            for (var index = 0; index < cells.Length; index++)
            {
                cells[index] = Convert.ToString(reader.GetValue(index), CultureInfo.InvariantCulture) ?? "";
            }

            yield return new(line, cells) { IsHidden = reader.RowHeight <= 0 };
        }
    }

    private static SheetRow Trimmed(SheetRow row) => row with { Cells = Array.ConvertAll(row.Cells, cell => cell.Trim()) };

    /// <returns>False if the file exceeds a limit.</returns>
    private bool TryLoad(byte[] file)
    {
        using ZipArchive archive = new(new MemoryStream(file));
        if (archive.Entries.Sum(part => part.Length) > MaxUnpackedMegabytes << 20)
        {
            return false;
        }

        using var reader = ExcelReaderFactory.CreateOpenXmlReader(new MemoryStream(file));
        long cells = 0,
            characters = 0;
        do
        {
            cells += (long)reader.RowCount * Math.Max(1, reader.FieldCount);
            if (cells > MaxCells || reader.ResultsCount > MaxSheets)
            {
                return false;
            }

            var rows = Sheet.WithoutEmpty(RowsOf(reader)).Take(AddressList.MaxEntries + 1).ToList();
            characters += rows.Sum(row => row.Cells.Sum(cell => (long)cell.Length));
            if (characters > MaxCharacters)
            {
                return false;
            }

            if (reader.VisibleState == "visible" && rows.Exists(row => row.HasAtSign))
            {
                _sheets.Add(reader.Name.Trim(), [.. rows.Select(Trimmed).Where(row => Array.Exists(row.Cells, cell => cell.Length > 0))]);
            }
        } while (reader.NextResult());
        return true;
    }
}
