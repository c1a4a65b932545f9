using System.Text.RegularExpressions;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Management.Chapters;

/// <summary>Reads chapters as people type them: one a line, with a time such as 4:05 or 1:04:05 before or after the title.</summary>
public static partial class ChapterText
{
    private const string Time = "(?:[0-9]{1,2}:[0-5][0-9]|[0-9]{1,3}):[0-5][0-9](?:[.,][0-9]{1,3})?";

    /// <summary>The end of a range is ignored.</summary>
    private const string Stamp = $@"(?<time>{Time})(?:\s*[-–—]\s*{Time})?";

    private const string Separators = " -–—:|,;•·→";

    /// <summary>
    /// Finds a list of at least two chapters that starts at 0:00. Other times in a description, such as office hours, make no chapters.
    /// </summary>
    public static IReadOnlyList<VideoChapter> FindIn(string description)
    {
        var lines = LinesOf(description).Select(ReadLine).OfType<Line>().SkipWhile(line => line.Chapter.Start > 0).ToList();
        var chapters = VideoChapter.Normalize(lines.Where(line => line.IsTimeFirst == lines[0].IsTimeFirst).Select(line => line.Chapter));
        return chapters.Count >= 2 ? chapters : [];
    }

    /// <summary>Reads a text that has nothing but chapters and blank lines.</summary>
    /// <returns>The number of the first line that is neither, or <see langword="null"/>.</returns>
    public static int? Read(string text, out List<VideoChapter> chapters)
    {
        chapters = [];
        foreach (var (index, line) in LinesOf(text).Index().Where(line => line.Item.Length > 0))
        {
            if (ReadLine(line) is not { } read)
            {
                return index + 1;
            }

            chapters.Add(read.Chapter);
        }

        return null;
    }

    private static IEnumerable<string> LinesOf(string text) =>
        Invisible().Replace(text, "").ReplaceLineEndings("\n").Split('\n', StringSplitOptions.TrimEntries);

    private static Line? ReadLine(string line)
    {
        if (line is ['"', _, .., '"'] && CellBorder().IsMatch(line)) // a spreadsheet's row
        {
            line = CellBorder().Replace(line[1..^1], " ").Replace("\"\"", "\"");
        }

        line = line.Replace('\t', ' ').Replace('\u00A0', ' ');
        var first = TimeFirst().Match(line);
        var match = first.Success ? first : TimeLast().Match(line);
        var separators = Separators.ToCharArray();
        var title = (first.Success ? line[match.Length..].TrimStart(separators) : line[..match.Index].Trim(separators)).Trim();
        if (title.Length == 0)
        {
            return null;
        }

        var start = match.Groups["time"].Value.Replace(',', '.').Split(':').Aggregate(0.0, (sum, part) => (sum * 60) + double.Parse(part));
        return new(new(start, title), first.Success);
    }

    private sealed record Line(VideoChapter Chapter, bool IsTimeFirst);

    /// <summary>A number, a bullet or an emoji can precede the time.</summary>
    [GeneratedRegex(
        $@"^(?:[0-9]{{1,3}}[.)]\s)?[^\p{{L}}\p{{N}}]{{0,8}}(?>{Stamp})(?!:?[0-9])(?:[\])*]+|\.(?=\s))?",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex TimeFirst();

    [GeneratedRegex($@"[\[(]?(?<![0-9]:?){Stamp}[\])]?\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TimeLast();

    [GeneratedRegex("\"[\t,;]\"", RegexOptions.None, 1000)]
    private static partial Regex CellBorder();

    /// <summary>Pasted text has byte order marks, zero-width spaces and direction marks.</summary>
    [GeneratedRegex(@"[\uFEFF\u200B\u200E\u200F]", RegexOptions.None, 1000)]
    private static partial Regex Invisible();
}
