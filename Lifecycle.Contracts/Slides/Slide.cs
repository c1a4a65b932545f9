using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Texts;

namespace Lifecycle.Contracts.Slides;

/// <summary>A slide and its text. Times are seconds of the file.</summary>
/// <param name="Complete">From then until <paramref name="End"/>, the screen shows all that the picture and the text have.</param>
/// <param name="Text">Plain text, with a line for each line of the slide. The heading is the first.</param>
public sealed record Slide(double Start, double Complete, double End, string Text)
{
    /// <summary>Of one file. The search for slides ends there.</summary>
    public const int MaxCount = 300;

    public const int MaxTextChars = 4000;
    public const int MaxPictureBytes = 200_000;

    /// <summary>Recognition gives slightly different words for two frames of the same slide.</summary>
    private const double MinSharedWords = 0.8;

    public string Heading => Text.Split('\n')[0];

    /// <returns>Its position in a version, or <see langword="null"/> if a trim has cut off some of what it shows.</returns>
    public double? StartIn(SourceRange range) => range.Clip(Complete, End) is null ? null : Math.Round(Math.Max(0, Start - range.Start), 3);

    /// <summary>Joins the next slide to this one, if it has the same heading and only adds or removes text.</summary>
    /// <returns><see langword="null"/> for another slide. <c>IsNext</c> says whose picture has the result's text.</returns>
    public (Slide Slide, bool IsNext)? Join(Slide next)
    {
        var (words, others) = (WordsOf(Text[Heading.Length..]), WordsOf(next.Text[next.Heading.Length..]));
        var shared = words.Intersect(others, StringComparer.Ordinal).Count();
        var isOneBare = (words.Count == 0) != (others.Count == 0); // such as the title of a section
        if (isOneBare || !WordsOf(Heading).SetEquals(WordsOf(next.Heading)) || shared < MinSharedWords * Math.Min(words.Count, others.Count))
        {
            return null;
        }

        return others.Count > words.Count ? (next with { Start = Start }, true)
            : others.Count == words.Count ? (this with { End = next.End }, false)
            : (this, false);
    }

    private static HashSet<string> WordsOf(string text) =>
        [.. string.Concat(Letters.Fold(text).Select(each => char.IsLetterOrDigit(each) ? each : ' ')).Split(' ').Where(word => word != "")];
}

/// <param name="Picture">A JPEG.</param>
public sealed record PicturedSlide(Slide Slide, byte[] Picture);
