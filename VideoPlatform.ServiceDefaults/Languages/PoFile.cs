using System.Text.RegularExpressions;

namespace VideoPlatform.ServiceDefaults.Languages;

/// <param name="English">For a text with a count, its singular and plural with <c>|</c> between them. Empty for the header.</param>
/// <param name="Forms">The translation, or one for each plural form. None if it is incomplete or marked as fuzzy.</param>
/// <param name="Sources">The files that use the text.</param>
public sealed record PoEntry(string English, IReadOnlyList<string> Forms, IReadOnlyList<string> Sources);

/// <summary>Reads gettext's PO format, without contexts.</summary>
public static partial class PoFile
{
    /// <exception cref="FormatException">A line cannot be read.</exception>
    public static IReadOnlyList<PoEntry> Read(string text)
    {
        List<PoEntry> entries = [];
        List<string> ids = [];
        List<string> forms = [];
        List<string> comments = [];
        foreach (var (index, line) in text.TrimStart('\uFEFF').Split(["\r\n", "\n", "\r"], StringSplitOptions.TrimEntries).Index())
        {
            if (forms.Count > 0 && (line.StartsWith('#') || line.StartsWith("msgid", StringComparison.Ordinal)))
            {
                EndEntry();
            }

            var match = Line().Match(line);
            var (keyword, value) = (match.Groups["keyword"].Value, Regex.Unescape(match.Groups["value"].Value));
            if (line is ['#', '~', ..]) // an obsolete entry, whose flags are not those of the next one
            {
                comments.Clear();
            }
            else if (line is "" or ['#', ..])
            {
                comments.Add(line);
            }
            else if (!match.Success || (keyword == "msgid") != (ids.Count == 0))
            {
                throw new FormatException($"Line {index + 1} must be the next msgid or msgstr, with its text in quotes: {line}");
            }
            else if (keyword.Length == 0)
            {
                (forms.Count > 0 ? forms : ids)[^1] += value;
            }
            else
            {
                (keyword == "msgstr" ? forms : ids).Add(value);
            }
        }

        if (ids.Count > 0)
        {
            EndEntry();
        }

        return entries;

        void EndEntry()
        {
            var isUsable = ids is [""] || !(forms.Contains("") || Words("#,").Contains("fuzzy"));
            entries.Add(new(string.Join('|', ids), isUsable ? forms : [], [.. Words("#:")]));
            (ids, forms, comments) = ([], [], []);
        }

        IEnumerable<string> Words(string mark) =>
            comments
                .Where(comment => comment.StartsWith(mark, StringComparison.Ordinal))
                .SelectMany(comment => comment[2..].Split([' ', ','], StringSplitOptions.RemoveEmptyEntries));
    }

    [GeneratedRegex(
        """^(?<keyword>msgid|msgid_plural|msgstr)?(\[[0-9]\])?\s*"(?<value>([^"\\]|\\["\\nrt])*)"$""",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex Line();
}
