using System.Text;
using FsCheck;
using FsCheck.Fluent;
using Lifecycle.Contracts.Addresses;

namespace Lifecycle.Tests.Groups;

public sealed class AddressListTests
{
    [Theory]
    [InlineData("a@x.de, b@x.de; c@x.de d@x.de.", null, "1 a@x.de, 1 b@x.de, 1 c@x.de, 1 d@x.de")]
    [InlineData("\"Doe, Jo\" <a@x.de>; \"old@x.de\" <o'neil@x.de>; 'c@x.de'", null, "1 a@x.de, 1 o'neil@x.de, 1 c@x.de")]
    [InlineData("sep=;\r\nClass 7b;\r\n;\r\nName;E-Mail\r\n\"A\nB\";a@x.de\r\nC;", null, "2 header, 4 header, 5 a@x.de, 7 invalid")]
    [InlineData(
        "a.gmail.com\rb@x\rb@@x.de\r\u200Bmailto:c@x.de\u00A0\rC@X.DE",
        null,
        "1 invalid, 2 invalid, 3 invalid, 4 c@x.de, 5 duplicate"
    )]
    [InlineData("Login,Email\na@x.de,A@x.de", null, "1 header, 2 a@x.de")]
    [InlineData("Name,Parent,Email\n\"Doe, Jo\",p@x.de,a@x.de", "email", "1 header, 2 a@x.de")]
    [InlineData("Pupil,Parent\na@x.de,p@x.de", "pupil", "1 header, 2 a@x.de")]
    [InlineData("p@x.de\ta@x.de", "2", "1 a@x.de")]
    [InlineData("\"Jo;a@x.de\nb@x.de", null, "1 a@x.de, 2 b@x.de")]
    public void Every_line_is_accounted_for(string text, string? column, string expected) =>
        Assert.Equal(
            expected,
            string.Join(
                ", ",
                AddressList.Read(Encoding.UTF8.GetBytes(text), column).Select(each => $"{each.Line} {each.Skipped ?? each.Text}")
            )
        );

    [Theory]
    [InlineData("Pupil;Parent\na@x.de;p@x.de", 1, "Several columns")]
    [InlineData("PK\u0003\u0004\0\0a@x.de", 1, "as CSV")]
    [InlineData("", 1, "no email address")]
    [InlineData("a@x.de ,b@x.de\n", 1001, "at most 2000")]
    public void A_refusal_says_what_to_correct(string text, int times, string advice)
    {
        var file = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat(text, times)));
        Assert.Contains(advice, Assert.Throws<FormatException>(() => AddressList.Read(file)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sheet_gives_its_addresses_however_it_was_saved()
    {
        var sheets =
            from encoding in Gen.Elements(
                Encoding.UTF8,
                new UTF8Encoding(false),
                Encoding.Unicode,
                Encoding.BigEndianUnicode,
                Encoding.Latin1
            )
            from separator in Gen.Elements(',', ';', '\t', '|')
            from end in Gen.Elements("\n", "\r\n", "\r")
            from names in Gen.Elements("é", " ", "\"\"", ",", ";", "\t", "\n", "<", "x")
                .ArrayOf()
                .Select(parts => string.Concat(parts))
                .NonEmptyListOf()
            let rows = names.Select((name, row) => $"\"{name}\"{separator}p{row}@müller.example{end}")
            select (
                names.Count,
                File: (byte[])[.. encoding.GetPreamble(), .. encoding.GetBytes($"Name{separator}Mail{end}{string.Concat(rows)}")]
            );
        Check.One(
            SeededCheck.Of(200, "sheets"),
            Prop.ForAll(sheets.ToArbitrary(), sheet =>
                AddressList
                    .Read(sheet.File, "mail")
                    .Skip(1)
                    .Select(each => each.Text)
                    .SequenceEqual(Enumerable.Range(0, sheet.Count).Select(row => $"p{row}@müller.example"))
            )
        );
    }

    [Fact]
    public void Any_bytes_are_read_or_refused() =>
        Check.One(
            SeededCheck.Of(500, "bytes"),
            Prop.ForAll(Gen.Elements(Encoding.Latin1.GetBytes("aa@@..\"<>;,\n\r '\u00FF\u00FE")).ArrayOf().ToArbitrary(), file =>
                Record.Exception(() => AddressList.Read(file)) is null or FormatException
            )
        );
}
