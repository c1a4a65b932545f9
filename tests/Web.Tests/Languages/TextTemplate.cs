using System.Text.RegularExpressions;

namespace Web.Tests.Languages;

/// <summary>Writes <c>texts.pot</c> from the sources.</summary>
internal static partial class TextTemplate
{
    private const string ApiList = "VideoPlatform.Web/Languages/api-texts.txt";
    private const string ProblemTable = "VideoPlatform.ServiceDefaults/Problems.cs";
    private const string Header = """
        # Generated from the sources. See docs/developing/translating.md.
        msgid ""
        msgstr ""
        "Content-Type: text/plain; charset=UTF-8\n"
        "Plural-Forms: nplurals=2; plural=(n != 1);\n"

        """;

    public static string Write()
    {
        var marked =
            from file in Repository.Files(".razor", ".cs", ".js", ".ts")
            let pattern = file.Split('/') switch
            {
                ["VideoPlatform.Web", not "wwwroot", ..] or ["VideoPlatform.ServiceDefaults", "Languages", _] => InPages(),
                ["libraries", "VideoPlatform.Management", ..] => InMails(),
                _ => file == ProblemTable ? Title() : null,
            }
            where pattern is not null
            from match in pattern.Matches(SourceOf(file))
            select (Text: Regex.Unescape(match.Groups["text"].Value), File: file, Note: match.Groups["note"].Value);
        var entries = marked
            .Concat(ApiTexts().Select(api => (api.Text, File: ApiList, Note: $"From {Path.GetFileNameWithoutExtension(api.File)}.")))
            .GroupBy(use => use.Text, StringComparer.Ordinal)
            .OrderBy(uses => uses.Key, StringComparer.Ordinal)
            .Select(uses =>
                Comment("#.", uses.Select(use => use.Note))
                + Comment("#:", uses.Select(use => Path.GetFileName(use.File)))
                + Entry(uses.Key)
            );
        return string.Join('\n', entries.Prepend(Header));
    }

    public static IEnumerable<(string File, string Text)> ApiTexts() =>
        from section in File.ReadAllText(Repository.PathOf(ApiList)).Split("\n[").Skip(1)
        let lines = section.Split('\n', StringSplitOptions.RemoveEmptyEntries)
        from text in lines.Skip(1)
        select (lines[0].TrimEnd(']'), text);

    /// <summary>Reads a file, and joins the strings that are split over lines.</summary>
    public static string SourceOf(string file) => Seam().Replace(File.ReadAllText(Repository.PathOf(file)), "");

    private static string Comment(string mark, IEnumerable<string> parts) =>
        string.Join(' ', parts.Distinct().Order(StringComparer.Ordinal)).Trim() is [_, ..] text ? $"{mark} {text}\n" : "";

    private static string Entry(string text) =>
        text.Replace("\\", "\\\\").Replace("\"", "\\\"").Replace("\n", "\\n").Split('|') switch
        {
            [var only] => $"msgid \"{only}\"\nmsgstr \"\"\n",
            [var one, var many] => $"msgid \"{one}\"\nmsgid_plural \"{many}\"\nmsgstr[0] \"\"\nmsgstr[1] \"\"\n",
            _ => throw new FormatException($"English has two plural forms: {text}"),
        };

    /// <summary>T["..."] in pages, Text("..."), Say("...") and Done("...") in code, t('...') in scripts.</summary>
    [GeneratedRegex(
        """(// Translators: (?<note>.+)\n.*?)?\b((T\[|(Text|Say|Done|t)\()\s*"(?<text>([^"\\]|\\.)+)"|t\(\s*'(?<text>([^'\\]|\\.)+)')""",
        RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex InPages();

    [GeneratedRegex("""\.Say\(\s*"(?<text>([^"\\]|\\.)+)""", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex InMails();

    [GeneratedRegex("""\d{3},\s*"(?<text>[^"]+)""", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Title();

    [GeneratedRegex("\"\\s+\\+ \\$?\"", RegexOptions.None, 5000)]
    private static partial Regex Seam();
}
