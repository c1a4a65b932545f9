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
    private const double MinSharedLetters = 0.8;

    /// <summary>It also sees letters in a pointer or a camera's frame.</summary>
    private const int StrayLetters = 2;

    public string Heading => Text.Split('\n')[0];

    /// <returns>Its position in a version, or <see langword="null"/> if a trim has cut off some of what it shows.</returns>
    public double? StartIn(SourceRange range) =>
        range.Clip(Complete, End) is null ? null : Math.Round(Math.Max(0, range.PositionOf(Start)), 3);

    /// <summary>Joins the next slide to this one, if it has the same heading and only adds or removes text.</summary>
    /// <returns><see langword="null"/> for another slide. <c>IsNext</c> says whose picture has the result's text.</returns>
    public (Slide Slide, bool IsNext)? Join(Slide next)
    {
        var (words, others) = (WordsOf(Text[Heading.Length..]), WordsOf(next.Text[next.Heading.Length..]));
        var (letters, nextLetters) = (words.Sum(word => word.Length), others.Sum(word => word.Length));
        var shared = words.Where(others.Contains).Sum(word => word.Length);
        var isOneBare = (letters > StrayLetters) != (nextLetters > StrayLetters); // such as the title of a section
        if (isOneBare || shared < MinSharedLetters * Math.Min(letters, nextLetters) || !WordsOf(Heading).SetEquals(WordsOf(next.Heading)))
        {
            return null;
        }

        return (nextLetters - letters) switch
        {
            > StrayLetters => (next with { Start = Start }, true),
            < -StrayLetters => (this, false),
            _ => (this with { End = next.End }, false),
        };
    }

    private static HashSet<string> WordsOf(string text) =>
        [.. string.Concat(Letters.Fold(text).Select(each => char.IsLetterOrDigit(each) ? each : ' ')).Split(' ').Where(word => word != "")];
}

/// <param name="Picture">A JPEG.</param>
public sealed record PicturedSlide(Slide Slide, byte[] Picture);
