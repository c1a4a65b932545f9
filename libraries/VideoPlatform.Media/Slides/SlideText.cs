using System.Globalization;
using System.Text;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Slides;

namespace VideoPlatform.Media.Slides;

/// <summary>Makes a slide's text from Tesseract's table of words (TSV). Sizes and positions are shares of the page's height.</summary>
internal static class SlideText
{
    /// <summary>Of 100. Tesseract also reads words in photos and in lines, with less confidence.</summary>
    private const double MinConfidence = 40;

    private const double SureConfidence = 80;
    private const double MovingConfidence = 92;
    private const int MinSureLetters = 5;

    /// <summary>Navigation bars and footers are smaller.</summary>
    private const double MinHeadingSize = 0.028;

    private const double HeadingZone = 0.25;
    private const double FooterZone = 0.92;

    /// <param name="moving">Where a camera or a film is. Only very clear words count there.</param>
    /// <returns>The lines with the heading first, or <see langword="null"/> if the frame has no text.</returns>
    public static string? Of(IEnumerable<string> rows, Cells moving)
    {
        var lines = LinesOf(rows, moving).Where(line => line.Top < FooterZone || line.Size >= MinHeadingSize).ToList();
        if (lines.SelectMany(line => line.Words).Where(word => word.IsSure).Sum(word => word.Letters) < MinSureLetters)
        {
            return null;
        }

        var heading = HeadingOf(lines);
        var others = lines.Except(heading).Where(line => line.Bottom > heading[0].Top || line.Size >= MinHeadingSize);
        var title = Cut(string.Join(' ', heading.Select(line => line.Text)), VideoChapter.MaxTitleChars);
        return Cut(string.Join('\n', others.Select(line => line.Text).Prepend(title)), Slide.MaxTextChars);
    }

    /// <summary>Takes the first of the largest lines, at the top if there is large text, and the line that continues it.</summary>
    private static List<Line> HeadingOf(List<Line> lines)
    {
        var worded = lines.FindAll(line => line.Words.Exists(word => word.IsSure));
        var top = worded.FindAll(line => line.Top < HeadingZone && line.Size >= MinHeadingSize);
        var candidates = top.Count > 0 ? top : worded;
        var largest = candidates.Max(line => line.Size);
        var first = candidates.Where(line => line.Size >= 0.8 * largest).MinBy(line => line.Top)!;
        var second = worded.Find(line =>
            line.Top > first.Bottom - (0.2 * first.Size)
            && line.Top < first.Bottom + (0.6 * first.Size)
            && Math.Abs((line.Size / first.Size) - 1) < 0.12
            && line.Left < first.Right
            && line.Right > first.Left
        );
        return second is null ? [first] : [first, second];
    }

    private static IEnumerable<Line> LinesOf(IEnumerable<string> rows, Cells moving)
    {
        var (pageWidth, pageHeight, key) = (1.0, 1.0, "");
        List<List<Word>> lines = [];
        foreach (var row in rows.Select(row => row.Split('\t')).Where(row => row.Length == 12))
        {
            double[] numbers = [.. row[6..11].Select(each => double.TryParse(each, CultureInfo.InvariantCulture, out var n) ? n : 0)];
            var text = string.Concat(row[11].EnumerateRunes().Where(rune => !Rune.IsControl(rune) && rune != Rune.ReplacementChar)).Trim();
            (pageWidth, pageHeight) = row[0] == "1" ? (Math.Max(1, numbers[2]), Math.Max(1, numbers[3])) : (pageWidth, pageHeight);
            if (row[0] != "5" || text == "" || !numbers.All(double.IsFinite))
            {
                continue;
            }

            var box = Array.ConvertAll(numbers, each => each / pageHeight);
            Word word = new(text, box[0], box[1], box[2], box[3], numbers[4]);
            var middle = (word.Left + word.Right) / 2 * pageHeight / pageWidth;
            if (word.Confidence < MovingConfidence && moving.Covers(middle, word.Top + (word.Height / 2)))
            {
                continue;
            }

            // A logo or a sidebar at the same height is not part of the line. Its border is read as a bar.
            if (
                key != string.Join(' ', row[1..5])
                || text == "|"
                || word.Left - lines[^1][^1].Right > 2.5 * Math.Max(word.Height, lines[^1][^1].Height)
            )
            {
                lines.Add([]);
            }

            key = string.Join(' ', row[1..5]);
            lines[^1].Add(word);
        }

        return lines
            .Where(words => words.Exists(word => word.IsSure || word is { Confidence: >= MinConfidence, Letters: > 2 }))
            .Select(words => new Line([.. words.SkipWhile(word => word.IsBullet).Where(word => !word.IsSpeck)]));
    }

    private static string Cut(string text, int maxChars) =>
        text.Length <= maxChars ? text : text[..(char.IsHighSurrogate(text[maxChars - 1]) ? maxChars - 1 : maxChars)].TrimEnd();

    private sealed record Word(string Text, double Left, double Top, double Width, double Height, double Confidence)
    {
        public double Right => Left + Width;

        public int Letters => Text.Count(char.IsLetterOrDigit);

        public bool IsSure => Confidence >= SureConfidence && Letters > 1;

        public bool IsBullet => Letters == 0;

        public bool IsSpeck => Confidence < MinConfidence && Letters < 3;
    }

    private sealed class Line(List<Word> words)
    {
        public List<Word> Words => words;

        public string Text => string.Join(' ', words.Select(word => word.Text));

        public double Left => words[0].Left;

        public double Right => words[^1].Right;

        public double Top => words.Min(word => word.Top);

        public double Bottom => words.Max(word => word.Top + word.Height);

        /// <summary>The height depends on the letters, and their width on the font. The mean of both varies less.</summary>
        public double Size { get; } =
            Math.Sqrt(words.Max(word => word.Height) * 2 * words.Sum(word => word.Width) / words.Sum(word => word.Text.Length));
    }
}
