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
    [InlineData("7b, ask k@x.de;;\nName;Pupil;Parent\nAda;a@x.de;p@y.de", "Pupil", "1 header, 2 header, 3 a@x.de")]
    [InlineData("Contact: k@x.de;\nName;Email\nAda;a@x.de\nMade by k@x.de;", null, "1 header, 2 header, 3 a@x.de, 4 invalid")]
    [InlineData("Id,Topic,User Email\n1,Zoo,k@x.de\n\nName,User Email\nAda,a@x.de", "user email", "1 header, 2 k@x.de, 4 header, 5 a@x.de")]
    [InlineData("Name;Pupil\nAda;a@x.de\nName;Parent\nEve;p@y.de", "Pupil", "1 header, 2 a@x.de, 3 header, 4 invalid")]
    [InlineData("Name;Email\nIsmail;\nAda;a@x.de\nBen;no email\nCy;c@x.de", null, "1 header, 2 invalid, 3 a@x.de, 4 invalid, 5 c@x.de")]
    [InlineData("Name;Email\nA;ada berg@x.de\nB;ben,cole@x.de\nC;c@x.de", null, "1 header, 2 invalid, 3 invalid, 4 c@x.de")]
    [InlineData("Name,Email\nBen,ben,cole@x.de\nCy,c@x.de", null, "1 header, 2 invalid, 3 c@x.de")]
    [InlineData("Name,Parent,Pupil\nCole, Ben,p@y.de,b@x.de\nCy,q@y.de,c@x.de", "Pupil", "1 header, 2 invalid, 3 c@x.de")]
    [InlineData(
        "ada berg@x.de\nben;cole@x.de\nCy:Dunn@x.de\nd@mail.x de\ne@x.de",
        null,
        "1 invalid, 2 invalid, 3 invalid, 4 invalid, 5 e@x.de"
    )]
    [InlineData("ben,cole@x.de", null, "1 invalid")]
    [InlineData(
        "Ada Berg ada.berg@x.de\nBen Cole, b@x.de\nc@x.de (Cy)\nDee Eng fox@x.de",
        null,
        "1 ada.berg@x.de, 2 b@x.de, 3 c@x.de, 4 invalid"
    )]
    [InlineData("N\tClass\tPupil\tParent\nA\t\"\ta@x.de\tp@y.de\nB\t\"\tb@x.de\tq@y.de", "Pupil", "1 header, 2 a@x.de, 3 b@x.de")]
    [InlineData("A\t7\tb\ta@x.de\tp@y.de\tr@y.de\nB\t\"\t\"\tb@x.de\tq@y.de\ts@y.de", "4", "1 a@x.de, 2 b@x.de")]
    [InlineData(
        "•a@x.de\n邮箱：b@x.de\nc@x.de、d@x.de\n4. ｅ＠ｘ．ｄｅ\n邮箱f@x.de",
        null,
        "1 a@x.de, 2 b@x.de, 3 c@x.de, 3 d@x.de, 4 e@x.de, 5 invalid"
    )]
    [InlineData("mailto:a%2B7b@x.de\nmailto:b@x.de?subject=Zoo&cc=p@y.de\nc@x.de<mailto:c@x.de>", null, "1 a+7b@x.de, 2 b@x.de, 3 c@x.de")]
    [InlineData("Name;\"Email\nof pupil\";\"Email\nof parent\"\nAda;a@x.de;p@y.de", "Email of pupil", "1 header, 4 a@x.de")]
    [InlineData("name\tclass.name\taddress.email\nAda\t7b\ta@x.de", null, "1 header, 2 a@x.de")]
    [InlineData("Name;Email\nAda;a@x.de, p@y.de", null, "1 header, 2 invalid")]
    [InlineData("a@x.de p@y.de\nb@x.de\nCy Dunn c@x.de q@y.de", null, "1 invalid, 2 b@x.de, 3 invalid")]
    [InlineData("To: Doe, Jo <a@x.de>, b@y.de,\n c@z.de, d@x.de", null, "1 a@x.de, 1 b@y.de, 2 c@z.de, 2 d@x.de")]
    [InlineData("l@schüle.de\nL@xn--schle-mva.de", null, "1 l@schüle.de, 2 duplicate")]
    [InlineData(
        "N;Email\nA;Anna.Lena,berg@x.de\nE;Ed, fox@x.de\nD;di: eck@x.de\nD;d@x.co .uk",
        null,
        "1 header, 2 invalid, 3 invalid, 4 invalid, 5 invalid"
    )]
    [InlineData(
        "Anna-Lena,berg@x.de\nEva-Maria maria@x.de\ndi: eck@x.de\nd@x.co .uk\nc@x.co,UK",
        null,
        "1 invalid, 2 invalid, 3 invalid, 4 invalid, 5 invalid"
    )]
    [InlineData("ada,berg@x.de\nben,cole@x.de", null, "1 invalid, 2 invalid")]
    [InlineData("Name,Email\nAda,a@x.de\n\nParents\nName,Email\nMum,p@y.de", null, "1 header, 2 a@x.de, 4 header, 5 header, 6 invalid")]
    [InlineData("Email\na@x.de; p@x.de\nb@x.de", null, "1 header, 2 invalid, 3 b@x.de")]
    [InlineData("Name,Email\nAda,a@x.de\n\nBen,none\nCy,c@x.de", null, "1 header, 2 a@x.de, 4 invalid, 5 c@x.de")]
    [InlineData("N,Student,Role\nA,a@x.de,Student\nB,,Student\nC,c@x.de,Student", "Student", "1 header, 2 a@x.de, 3 invalid, 4 c@x.de")]
    [InlineData("Name,Email,Notes\nAda,a@x.de,\"Mother, Eva, at\np@y.de\"", "Email", "1 header, 2 a@x.de")]
    [InlineData("To: A <a@x.de>; B <b@x.de>\nCc: C <c@x.de>; D <d@x.de>", null, "1 a@x.de, 1 b@x.de, 2 c@x.de, 2 d@x.de")]
    [InlineData("Cy Dorn Cy.Dorn@x.de\nLu van Berg lu.berg@x.de", null, "1 Cy.Dorn@x.de, 2 lu.berg@x.de")]
    [InlineData("Email|Class\na@x.co,uk|7b\nb@x.co,uk|7b", "1", "1 header, 2 invalid, 3 invalid")]
    [InlineData("Class;Email\n7b;Ada,berg@x.de\n7b;Ben,cole@x.de", null, "1 header, 2 invalid, 3 invalid")]
    [InlineData("Class;Pupil\n7b;ada,berg@x.de\n7b;ben, cole@x.de", null, "1 header, 2 invalid, 3 invalid")]
    [InlineData("7b, ask k@x.de\t\nN\tEmail\nA\tada, b@x.de\nB, C\tben;c@x.de", "Email", "1 header, 2 header, 3 invalid, 4 invalid")]
    [InlineData("Email, private;Name\na@x.de;Ada\nb@x.de;Ben", null, "1 header, 2 a@x.de, 3 b@x.de")]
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
    [InlineData(
        "7b, ask k@x.de;;\nName;Pupil;Parent\nAda;a@x.de;p@y.de",
        1,
        "Line 3: Several columns could have the addresses (Pupil, Parent)"
    )]
    [InlineData("Ada\ta@x.de\tp@y.de\n", 1, "Line 1: Several columns")]
    [InlineData("a@x.de,p@y.de\n", 2, "Line 1: Several columns")]
    [InlineData("Ada;a@x.de;\nBen;;q@y.de", 1, "Line 2: Several columns")]
    [InlineData("Name;Pupil's email;Parent\nAda;;p@y.de", 1, "Several columns")]
    [InlineData("Name;Pupil\nAda;a@x.de\n\nGuardian;Contact\nEve;p@y.de", 1, "Line 5: Several columns")]
    [InlineData("Name;Email\n\"Ada;a@x.de\nBen\";b@x.de", 1, "Line 2 has a quotation mark")]
    [InlineData("Name,Pupil,Parent\nAda,,p@y.de", 1, "Line 2: Only the parents")]
    [InlineData("Name,Email,Contact\nAda,n/a,p@y.de", 1, "Several columns")]
    [InlineData("PK\u0003\u0004\0\0a@x.de", 1, "as CSV")]
    [InlineData("", 1, "no email address")]
    [InlineData("a@x.de\n", 2001, "at most 2000")]
    [InlineData("a@x.de、b@x.de、\n", 1001, "at most 2000")]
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

    [Theory]
    [InlineData("a@x.de", "\u0301\u0316")]
    [InlineData("a@", "学校")]
    [InlineData("é@", "é.")]
    [InlineData("a@x.de ", "Ab-")]
    public void A_huge_cell_is_no_address_and_takes_no_quadratic_time(string start, string repeated) =>
        Assert.Equal(
            "invalid",
            AddressList.Read(Encoding.UTF8.GetBytes($"{start}{string.Concat(Enumerable.Repeat(repeated, 150_000))} b@x.de"))[0].Skipped
        );

    [Fact]
    public void Any_bytes_are_read_or_refused() =>
        Check.One(
            SeededCheck.Of(500, "bytes"),
            Prop.ForAll(Gen.Elements(Encoding.Latin1.GetBytes("aa@@..\"<>;,\n\r '\u00FF\u00FE")).ArrayOf().ToArbitrary(), file =>
                Record.Exception(() => AddressList.Read(file)) is null or FormatException
            )
        );
}
