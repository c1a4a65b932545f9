using System.IO.Compression;
using System.Xml.Linq;

namespace Testing;

/// <summary>Writes .xlsx files with the fewest parts that the format allows.</summary>
public static class Spreadsheets
{
    private static readonly XNamespace _main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private static readonly XNamespace _package = "http://schemas.openxmlformats.org/package/2006/relationships";
    private static readonly XNamespace _links = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /// <param name="sheets">Rows are lines, and cells end at tabs. A name or a row that begins with <c>~</c> is hidden.</param>
    public static byte[] Xlsx(params (string Name, string Rows)[] sheets)
    {
        using MemoryStream file = new();
        using (ZipArchive archive = new(file, ZipArchiveMode.Create))
        {
            void Write(string name, XElement content)
            {
                using var part = archive.CreateEntry(name).Open();
                content.Save(part, SaveOptions.DisableFormatting);
            }

            Write("_rels/.rels", new(_package + "Relationships", Link("book", "officeDocument", "xl/workbook.xml")));
            Write(
                "xl/_rels/workbook.xml.rels",
                new(_package + "Relationships", sheets.Select((_, n) => Link($"s{n}", "worksheet", $"worksheets/sheet{n + 1}.xml")))
            );
            Write(
                "xl/workbook.xml",
                new(_main + "workbook", new XElement(_main + "sheets", sheets.Select((sheet, n) => Entry(sheet.Name, n))))
            );
            foreach (var (n, sheet) in sheets.Index())
            {
                Write(
                    $"xl/worksheets/sheet{n + 1}.xml",
                    new(_main + "worksheet", new XElement(_main + "sheetData", sheet.Rows.Split('\n').Select(Row)))
                );
            }
        }

        return file.ToArray();
    }

    private static XElement Link(string id, string type, string target) =>
        new(
            _package + "Relationship",
            new XAttribute("Id", id),
            new XAttribute("Type", $"{_links}/{type}"),
            new XAttribute("Target", target)
        );

    private static XElement Entry(string name, int n) =>
        new(
            _main + "sheet",
            new XAttribute("name", name.TrimStart('~')),
            new XAttribute("sheetId", n + 1),
            new XAttribute("state", name.StartsWith('~') ? "hidden" : "visible"),
            new XAttribute(_links + "id", $"s{n}")
        );

    private static XElement Row(string row, int n) =>
        new(
            _main + "row",
            new XAttribute("r", n + 1),
            new XAttribute("hidden", row.StartsWith('~') ? 1 : 0),
            row.TrimStart('~')
                .Split('\t')
                .Select(cell => new XElement(
                    _main + "c",
                    new XAttribute("t", "inlineStr"),
                    new XElement(_main + "is", new XElement(_main + "t", cell))
                ))
        );
}
