using System.Text;
using Lifecycle.Contracts.Addresses;

namespace Lifecycle.Tests.Groups;

/// <summary>Writes classes in random layouts. A list gives exactly its pupils, or is refused.</summary>
public sealed class ListLayoutTests
{
    private static readonly int _lists = Amount.Of(500, 20_000);
    private static readonly string[] _names = ["Ada Berg", "Cole, Ben", "Ismail Kaya", "Jo \"Joe\" O'Neil", "Zoë; Ünal", "李明"];
    private static readonly string[] _mailboxes = ["ada.berg", "b+7b", "o'neil", "jürgen", "27cy_dunn"];
    private static readonly string[] _headings = ["Email", "E-Mail", "address.email", "Email\nof pupil", "Pupil", "Courriel"];
    private static readonly string[] _forms = ["{0}", "{0}", " {0}\u00A0", "{0}\u200B", "mailto:{0}?subject=Zoo", "Jo <{0}>", "{0} (new)"];
    private static readonly string[] _listForms = [.. _forms, "•{0}", "- {0}", "7. {0}", "Email: {0}", "\"Doe, Jo\" <{0}>"];
    private static readonly string[] _typos = ["x {0}", "max,{0}", "max;{0}", "max:{0}", "max, {0}", "Max {0}", "{0} de", "{0},de"];
    private static readonly Encoding[] _encodings = [Encoding.UTF8, new UTF8Encoding(false), Encoding.Unicode, Encoding.BigEndianUnicode];

    private readonly Random _random = RunOrder.NewRandom();

    [Fact]
    public void A_table_gives_its_pupils_and_needs_a_column_if_it_has_their_parents_too()
    {
        for (var list = 0; list < _lists; list++)
        {
            var (hasHeadings, hasParents, separator) = (Chance(4) is false, Chance(2), Pick([",", ";", "\t", "|"]));
            string[] columns = ["Name", "Class", "pupil", .. hasParents ? ["Parent"] : Array.Empty<string>()];
            _random.Shuffle(columns);
            var heading = Pick(_headings);
            string Row(IEnumerable<string> cells) => string.Join(separator, cells.Select(cell => Quoted(cell, separator)));
            var headings = Row(columns.Select(column => column == "pupil" ? heading : column));
            List<string> rows = [];
            List<string> pupils = [];
            var mistyped = 0;
            if (hasHeadings)
            {
                rows.AddRange(Chance(3) ? [Row([Pick(["Class 7b", "Class 7b, questions to kim@school.example"]), "", ""])] : []);
                rows.AddRange(Chance(4) ? [""] : []);
                rows.Add(headings);
            }

            for (var (n, count) = (0, _random.Next(2, 9)); n < count; n++)
            {
                var (address, isMistyped, isMissing) = (AddressOf(n), (hasHeadings || n > 1) && Chance(8), n > 1 && Chance(8));
                var cell = isMissing ? "" : string.Format(null, Pick(isMistyped ? _typos : _forms), address);
                pupils.AddRange(isMistyped || isMissing ? [] : [address]);
                mistyped += isMistyped || isMissing ? 1 : 0;
                rows.AddRange(hasHeadings && n > 0 && !isMissing && Chance(10) ? ["", headings] : []);
                rows.Add(
                    Row(
                        columns.Select(column =>
                            column switch
                            {
                                "Name" => Pick(_names),
                                "Class" => "7b",
                                "Parent" => n > 0 && Chance(4) ? "" : $"parent{n}@home.example",
                                _ => cell,
                            }
                        )
                    )
                );
            }

            var named = hasHeadings && Chance(2) ? heading.Replace('\n', ' ') : $"{Array.IndexOf(columns, "pupil") + 1}";
            Check(rows, named, pupils, mistyped);
            Check(rows, null, hasParents ? null : pupils, mistyped);
        }
    }

    [Fact]
    public void Pasted_lines_give_their_pupils_and_no_part_of_a_mistyped_address()
    {
        for (var list = 0; list < _lists; list++)
        {
            var pupils = Enumerable.Range(0, _random.Next(2, 9)).Select(AddressOf).ToList();
            var rows = pupils.ConvertAll(address => string.Format(null, Pick(_listForms), address));
            var mistyped = _random.Next(2);
            rows.InsertRange(_random.Next(rows.Count), Enumerable.Repeat(string.Format(null, Pick(_typos), AddressOf(9)), mistyped));
            Check([.. Chance(3) ? ["E-Mail"] : Array.Empty<string>(), .. rows], null, pupils, mistyped);
        }
    }

    private static string Quoted(string cell, string separator) =>
        cell.Contains(separator, StringComparison.Ordinal) || cell.AsSpan().ContainsAny('"', '\n')
            ? $"\"{cell.Replace("\"", "\"\"")}\""
            : cell;

    /// <param name="pupils">Null if the list is ambiguous.</param>
    private void Check(List<string> rows, string? column, List<string>? pupils, int mistyped)
    {
        var (text, encoding) = (string.Join(Pick(["\n", "\r\n", "\r"]), rows), Pick(_encodings));
        string read;
        try
        {
            var lines = AddressList.Read([.. encoding.GetPreamble(), .. encoding.GetBytes(text)], column);
            var taken = lines.Where(line => line.Skipped is null).Select(line => line.Text);
            read = $"{string.Join(' ', taken)}, {lines.Count(line => line is { Skipped: "invalid", Cause: not null })} invalid";
        }
        catch (FormatException refusal)
        {
            read = refusal.Message.StartsWith("Line ", StringComparison.Ordinal) ? "refused" : refusal.Message;
        }

        var expected = pupils is null ? "refused" : $"{string.Join(' ', pupils)}, {mistyped} invalid";
        Assert.True(read == expected, $"Column {column} of\n{string.Join('\n', rows)}\ngives {read}\ninstead of {expected}");
    }

    private string AddressOf(int n) => $"{Pick(_mailboxes)}{n}@{Pick(["school.example", "mail.schüle.example"])}";

    private bool Chance(int oneIn) => _random.Next(oneIn) == 0;

    private T Pick<T>(T[] choices) => choices[_random.Next(choices.Length)];
}
