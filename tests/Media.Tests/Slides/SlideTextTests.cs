using Lifecycle.Contracts.Slides;
using VideoPlatform.Media.Slides;

namespace Media.Tests.Slides;

public sealed class SlideTextTests
{
    [Fact]
    public void The_heading_comes_first_and_bars_footers_films_and_guesses_are_left_out()
    {
        var text = Read(
            (10, 15, 96, "Introduction Methods Results"),
            (80, 50, 95, "Water follows"),
            (140, 50, 95, "the gradient"),
            (300, 35, 92, "• Cells swell"),
            (500, 90, 20, "xqz wvw"),
            (680, 30, 85, "seen in a film"),
            (970, 15, 96, "Biology 7b")
        );

        Assert.Equal("Water follows the gradient\nCells swell", text);
    }

    [Fact]
    public void The_title_of_a_section_is_its_largest_line() =>
        Assert.Equal("Osmosis\nPart two", Read((350, 30, 95, "Part two"), (450, 70, 95, "Osmosis")));

    [Fact]
    public void A_frame_without_sure_words_has_no_text()
    {
        Assert.Null(Read((100, 50, 60, "maybe some words"), (300, 50, 95, "ab")));
        Assert.Null(SlideText.Of(["", "5\t1", "5\t1\t1\t1\t1\t1\tNaN\tx\t1\t1\t99\tbroken"], new()));
    }

    [Fact]
    public void Text_is_bounded_and_has_no_control_characters()
    {
        var text = Read([.. Enumerable.Range(0, 400).Select(line => (100 + (2 * line), 30, 95, "a\0lengthy line"))])!;

        Assert.InRange(text.Length, Slide.MaxTextChars - 1, Slide.MaxTextChars);
        Assert.DoesNotContain('\0', text);
    }

    [Theory]
    [InlineData("Cells\none two", "Cells\none two three", "0 15 20 next")]
    [InlineData("Cells\none two", "CELLS\none, two", "0 5 20 first")]
    [InlineData("Cells\none two three", "Cells\none two", "0 5 10 first")]
    [InlineData("Cells", "Cells", "0 5 20 first")]
    [InlineData("Cells\none two", "Cells\nthree four", null)]
    [InlineData("Cells\none two", "Tissues\none two", null)]
    [InlineData("Cells", "Cells\none two", null)]
    public void A_slide_that_only_adds_or_removes_text_joins_the_previous_one(string first, string next, string? expected) =>
        Assert.Equal(
            expected,
            new Slide(0, 5, 10, first).Join(new(10, 15, 20, next)) is var (slide, isNext)
                ? $"{slide.Start} {slide.Complete} {slide.End} {(isNext ? "next" : "first")}"
                : null
        );

    [Theory]
    [InlineData(null, "eng+deu")]
    [InlineData("de-AT", "deu+eng")]
    [InlineData("pl", "pol+eng+deu")]
    [InlineData("zh-Hans", "chi_sim+eng+deu")]
    [InlineData("fi", "eng+deu")]
    public void The_video_s_language_comes_first_if_it_is_installed(string? tag, string expected) =>
        Assert.Equal(expected, Tesseract.LanguagesFor(tag, "eng+deu+fra", ["chi_sim", "deu", "eng", "pol"]));

    /// <summary>Writes Tesseract's table for a page that is 1,000 pixels high.</summary>
    private static string? Read(params (int Top, int Height, int Confidence, string Text)[] lines) =>
        SlideText.Of(
            [
                "1\t1\t0\t0\t0\t0\t0\t0\t1600\t1000\t-1\t",
                .. lines.SelectMany(
                    (line, number) =>
                        from word in line.Text.Split(' ')
                        let left = 100 + (line.Text.IndexOf(word, StringComparison.Ordinal) * line.Height / 2)
                        let width = word.Length * line.Height / 2
                        select $"5\t1\t{number}\t1\t1\t1\t{left}\t{line.Top}\t{width}\t{line.Height}\t{line.Confidence}\t{word}"
                ),
            ],
            Cells.Where(cell => cell / Cells.Columns == 12)
        ); // a film from 667 to 722
}
