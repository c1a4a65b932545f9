namespace VideoPlatform.Captions;

/// <summary>A caption file cannot be read. The message is for its author.</summary>
public sealed class CaptionFormatException(int line, string reason) : Exception($"Line {line}: {reason}")
{
    public int Line => line;
}

/// <summary>A line that is not blank, without the space around it.</summary>
internal readonly record struct CaptionLine(int Number, string Text, bool FollowsBlank);

/// <summary>Reads SRT, WebVTT and ASS, which it recognizes by their content, in time proportional to their size.</summary>
public static class CaptionFile
{
    /// <summary>Bounds the memory for a file of very short lines. 10 MB of real captions have about 500,000.</summary>
    private const int MaxLines = 1_000_000;

    /// <param name="language">Helps to choose the code page of a file that is not Unicode.</param>
    /// <param name="charset">The code page, if the sender has named it.</param>
    /// <returns>The cues that show something, ordered by their start.</returns>
    /// <exception cref="CaptionFormatException">The file cannot be read.</exception>
    public static IReadOnlyList<Cue> Read(ReadOnlySpan<byte> file, string language, string? charset = null)
    {
        var lines = LinesOf(CaptionEncoding.Decode(file, language, charset));
        var isAss = lines.TakeWhile(line => !line.Text.Contains("-->")).Any(AssReader.IsHeading);
        var cues = isAss ? AssReader.Read(lines) : new CueBlockReader(lines).Read();
        return [.. cues.Where(cue => cue.Text.Length > 0 && cue.Start < cue.End).OrderBy(cue => cue.Start)];
    }

    private static List<CaptionLine> LinesOf(string text)
    {
        List<CaptionLine> lines = [];
        var (number, followsBlank) = (0, true);

        // A file that was converted twice has two CRs. Joined files have a byte order mark each, and DOS ends a file with Ctrl-Z.
        foreach (var line in text.Replace("\r\r\n", "\n").Replace("\uFEFF", "").AsSpan().TrimEnd("\0\u001A").EnumerateLines())
        {
            number++;
            if (!line.IsWhiteSpace())
            {
                lines.Add(new(number, line.Trim().ToString(), followsBlank));
            }

            followsBlank = line.IsWhiteSpace();
            if (lines.Count > MaxLines)
            {
                throw new CaptionFormatException(number, $"A file can have at most {MaxLines:N0} lines of text.");
            }
        }

        return lines.Count > 0 ? lines : throw new CaptionFormatException(1, "The file is empty.");
    }
}
