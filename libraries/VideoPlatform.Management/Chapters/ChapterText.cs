using System.Text.RegularExpressions;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Management.Chapters;

/// <summary>Reads chapters as people type them: one a line, with a time such as 4:05 or 1:04:05 before or after the title.</summary>
public static partial class ChapterText
{
    private const int MaxLists = 10;
    private const string Time = "(?:[0-9]{1,2}:[0-5][0-9]|[0-9]{1,3}):[0-5][0-9](?:[.,][0-9]{1,3})?";

    /// <summary>The end of a range is ignored.</summary>
    private const string Stamp = $@"(?<![0-9]:?)(?<time>{Time})(?:\s*(?:[-–—=]+>?|[~～〜→]|to|until|bis|à|a)\s*{Time})?";

    private const string Bullet = @"[^\p{L}0-9]{0,8}";

    /// <summary>Such as 1, 2.3, a keycap emoji, Chapter 1, 第1章, IV. or a).</summary>
    private const string Number =
        @"(?:(?:\p{L}{1,12}\.? ?#?)?(?:[0-9]\uFE0F?\u20E3?){1,3}(?:\.[0-9]{1,2}){0,2}[章話话回節节部장강]?|(?:\p{L}{1,12} )?[IVX]{1,5}\b|\p{L}[.)])";

    /// <summary>Also arrows and triangles. A closing angle bracket after a word is part of the title.</summary>
    private const string Separator =
        @"(?>(?<![\p{L}0-9])>|[»/](?= )|\.{2,}"
        + @"|[\s\-–—―−:|,;•·=~、，：；｜・～〜－＞│─\u2190-\u21FF\u25A0-\u25FF\u2794-\u27BF\u27F0-\u27FF\uFE0F])";

    /// <summary>
    /// Finds a list of at least two chapters that starts at 0:00. It can have blank lines and remarks. It ends where its times go back
    /// after those, or at a heading such as "Corrections".
    /// </summary>
    public static IReadOnlyList<VideoChapter> FindIn(string description)
    {
        var lines = TimedLinesOf(description).ToList();
        return Enumerable
            .Range(0, lines.Count)
            .Where(first => lines[first].Chapter.Start == 0)
            .Take(MaxLists)
            .OrderBy(first => lines[first].IsOfOtherList)
            .Select(first => VideoChapter.Normalize(ListFrom(lines, first)))
            .FirstOrDefault(chapters => chapters.Count >= 2)
            ?? [];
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

    private static IEnumerable<Line> TimedLinesOf(string description)
    {
        var (gap, hasOtherHeading, previous) = (0, false, "");
        foreach (var text in LinesOf(description))
        {
            if (ReadLine(text) is { } line)
            {
                yield return line with
                {
                    Gap = gap,
                    IsOfOtherList = hasOtherHeading,
                };
                (gap, hasOtherHeading) = (0, false);
            }
            else
            {
                var isHeading = text is [.., ':' or '：'] || (text.Length > 0 && previous.Length == 0);
                (gap, hasOtherHeading) = (gap + 1, isHeading ? OtherHeading().IsMatch(text) : hasOtherHeading);
            }

            previous = text;
        }
    }

    private static IEnumerable<VideoChapter> ListFrom(List<Line> lines, int first)
    {
        var last = lines[first];
        yield return last.Chapter;
        foreach (var line in lines.Skip(first + 1).TakeWhile(each => !each.IsOfOtherList))
        {
            if (line.IsTimeFirst != last.IsTimeFirst)
            {
                continue;
            }

            if (line.Gap > 0 && (line.Chapter.Start <= last.Chapter.Start || (line.Gap > last.Gap && Aside().IsMatch(line.Chapter.Title))))
            {
                yield break;
            }

            yield return (last = line).Chapter;
        }
    }

    private static Line? ReadLine(string line)
    {
        if (line is ['"', _, .., '"'] && CellBorder().IsMatch(line)) // a spreadsheet's row
        {
            line = CellBorder().Replace(line[1..^1], " ").Replace("\"\"", "\"");
        }

        line = line.Replace('\t', ' ').Replace('\u00A0', ' ');
        var plain = string.Concat(line.Select(AsAscii));
        var match = TimeFirst().Match(plain);
        var title = match.Success ? LeadingSeparators().Replace(line[match.Length..], "") : "";
        var isTimeFirst = title.Length > 0;
        if (!isTimeFirst)
        {
            match = TimeLast().Match(plain);
            title = TrailingSeparators().Replace(LeadingSeparators().Replace(line[..match.Index], ""), "");
        }

        if (title.Length == 0)
        {
            return null;
        }

        return new(new(TimeText.SecondsOf(match.Groups["time"].Value)!.Value, title.Trim()), isTimeFirst);
    }

    /// <summary>Times can have a full-width colon, and the digits of any script.</summary>
    private static char AsAscii(char each) =>
        char.IsDigit(each) ? (char)('0' + (int)char.GetNumericValue(each))
        : each == '：' ? ':'
        : each;

    /// <param name="Gap">The number of lines without a time that precede it.</param>
    private sealed record Line(VideoChapter Chapter, bool IsTimeFirst, int Gap = 0, bool IsOfOtherList = false);

    [GeneratedRegex(
        $@"^(?:{Bullet}{Number})??{Bullet}(?>{Stamp})(?!:?[0-9])(?:\s?[\p{{Pe}}]+\**|\*+|\.(?=\s))?",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex TimeFirst();

    [GeneratedRegex($@"\p{{Ps}}?{Stamp}[~～〜]?\p{{Pe}}?\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TimeLast();

    [GeneratedRegex($"^(?:{Separator}|[。ー…]|👉)+", RegexOptions.None, 1000)]
    private static partial Regex LeadingSeparators();

    [GeneratedRegex($@"{Separator}+\z", RegexOptions.RightToLeft, 1000)]
    private static partial Regex TrailingSeparators();

    [GeneratedRegex(
        @"^\W*((a few|some|small|minor|my|our|background|music|image|photo|video|useful) )?(corrections?|errat(a|um)|errors|mistakes|edit"
            + "|updates?|clarifications?|references?|sources|citations|(foot)?notes|links|credits|music|songs|soundtracks?|further reading"
            + "|(office|opening|lab) hours|korrektur(en)?|quellen|musik|sprech(stunden?|zeiten)|musique|références|correcciones|fuentes"
            + @"|música|訂正|参考\w*|BGM)( (used|mentioned|by|in this|and|&|are|this)\b.*| ?[:：(].*|\W*)$",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        1000
    )]
    private static partial Regex OtherHeading();

    /// <summary>What shows that a single line has a time of day or a correction.</summary>
    [GeneratedRegex(
        @"^((?-i:[ap]\.?m|[AP]M)|Uhr|correction)\b|office hours|sprechstunde|\b(mon|tues|wednes|thurs|fri)days\b",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        1000
    )]
    private static partial Regex Aside();

    [GeneratedRegex("\"[\t,;]\"", RegexOptions.None, 1000)]
    private static partial Regex CellBorder();

    /// <summary>Pasted text has byte order marks, zero-width spaces and direction marks.</summary>
    [GeneratedRegex(@"[\uFEFF\u200B\u200E\u200F]", RegexOptions.None, 1000)]
    private static partial Regex Invisible();
}
