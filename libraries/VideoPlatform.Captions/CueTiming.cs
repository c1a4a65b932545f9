namespace VideoPlatform.Captions;

/// <summary>Reads the times and settings of a cue.</summary>
internal static partial class CueTiming
{
    private const int MaxLineChars = 500;
    private const string Percent = @"(100|[0-9]{1,2}(\.[0-9]{1,6})?)%";

    /// <summary>Needs hours or a fraction, because 10:00 is more often a time of day in a text.</summary>
    private const string Time = @"-?[0-9]{1,3}: ?[0-9]{1,2}(: ?[0-9]{1,2}([,.，] ?[0-9]{1,9}|:[0-9]{3})?|[,.][0-9]{1,9})";

    /// <returns>A cue without text, or <see langword="null"/> if this is no line of times.</returns>
    public static Cue? Read(CaptionLine line)
    {
        if (line.Text.Length > MaxLineChars || Timing().Match(line.Text) is not { Success: true } match)
        {
            return null;
        }

        var settings = line.Text[match.Length..].Split(' ', '\t').Where(each => Setting().IsMatch(each));
        return Between(match.Groups["start"].Value, match.Groups["end"].Value, line.Number) with
        {
            Settings = string.Join(' ', settings.DistinctBy(each => each.Split(':')[0])),
        };
    }

    /// <summary>Whether a line that <see cref="Read"/> does not accept was meant to have times.</summary>
    public static bool IsDamaged(CaptionLine line, bool beginsBlock)
    {
        var head = line.Text.AsSpan(0, Math.Min(line.Text.Length, MaxLineChars));
        var hasArrow = head.Contains("-->", StringComparison.Ordinal);
        return beginsBlock ? hasArrow || TimeAtStart().IsMatch(head) : hasArrow && TimeAtStart().IsMatch(head);
    }

    public static Cue Between(string start, string end, int line)
    {
        Cue cue = new(MillisecondsOf(start, line), MillisecondsOf(end, line), "");
        return cue.End >= cue.Start ? cue : throw new CaptionFormatException(line, $"The cue ends at {end}, before it starts at {start}.");
    }

    private static int MillisecondsOf(string text, int line)
    {
        if (TimeAtStart().Match(text) is not { Success: true } match || match.Length < text.Length)
        {
            throw new CaptionFormatException(line, "A time cannot be read. Write it like 0:01:02.50.");
        }

        var parts = $"{(text.AsSpan().Count(':') == 1 ? "0:" : "")}{text.TrimStart('-').Replace(" ", "")}".Split(':', ',', '.', '，');
        var (hours, minutes, seconds) = (int.Parse(parts[0]), int.Parse(parts[1]), int.Parse(parts[2]));
        if (hours > 499 || minutes > 59 || seconds > 59)
        {
            throw new CaptionFormatException(line, $"{text} is not a time. Minutes and seconds end at 59, and hours at 499.");
        }

        var fraction = parts.Length > 3 ? int.Parse(parts[3].PadRight(3, '0').AsSpan(0, 3)) : 0;
        return text[0] == '-' ? 0 : (((hours * 3600) + (minutes * 60) + seconds) * 1000) + fraction; // shifted files begin below 0
    }

    [GeneratedRegex($@"^(?<start>{Time})\s*([-–—]{{1,3}} ?>|→)\s*(?<end>{Time})(?=(\s+\w+:\S*)*$)", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Timing();

    [GeneratedRegex($"^{Time}", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex TimeAtStart();

    [GeneratedRegex(
        $"^(vertical:(rl|lr)|align:(start|center|end|left|right)|size:{Percent}|position:{Percent}(,(line-left|center|line-right))?"
            + $"|line:({Percent}|-?[0-9]{{1,3}})(,(start|center|end))?)$",
        RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex Setting();
}
