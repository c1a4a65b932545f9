using Lifecycle.Contracts;
using Lifecycle.Contracts.Media;
using VideoPlatform.Management.Chapters;

namespace Lifecycle.Tests.Courses;

public sealed class ChapterTextTests
{
    private readonly Random _random = RunOrder.NewRandom();

    [Fact]
    public void A_list_is_read_however_it_is_typed()
    {
        string[] layouts =
        [
            "@ #",
            "@ - #",
            "@: #",
            "@\t#",
            "[@] #",
            "(@) #",
            "• @ – #",
            "12. @ #",
            "⏱️ @ #",
            "**@** #",
            "@ - 59:59 #",
            "\uFEFF @\u00A0# ",
            "# @",
            "1️⃣ @ #",
            "01 - @ #",
            "Chapter 1 @ #",
            "② @ #",
            "@ -> #",
            "@ => #",
            "@ ► #",
            "@ to 59:59 #",
            "@~59:59 #",
            "【@】#",
            "#（@）",
            "# -> @",
            "\"@\";\"#\"",
            "# (@)",
            "- #: @",
            "# | @–59:59",
        ];
        string[] titles = ["Intro", "3 laws", "Q&A (part 2)", "John 3:16 explained", "細胞", "مقدمة", "<b>", ".NET", "Why?"];
        for (var round = 0; round < 500; round++)
        {
            var (layout, lineEnd, style) = (Any(layouts), Any("\n", "\r\n", "\r", "\n\n", "\u2028"), _random.Next(3));
            var chapters = Enumerable
                .Range(0, _random.Next(2, 9))
                .Select(i => new VideoChapter(i == 0 ? 0 : (i * 900) + _random.Next(900), Any(titles)))
                .ToList();
            var text = string.Join(
                lineEnd,
                chapters.Select(each => layout.Replace("@", Clock((int)each.Start, style)).Replace("#", each.Title))
            );

            Assert.Equal(chapters, ChapterText.FindIn($"We meet at 10:30{lineEnd}{text}{lineEnd}See https://example.com:8080"));
            Assert.Null(ChapterText.Read(text, out var read));
            Assert.Equal(chapters, read);
        }
    }

    [Fact]
    public void Any_text_gives_ordered_chapters_that_can_be_stored()
    {
        string[] pieces = ["0:00", "1:30", "99:59:59", "7", ":", ".", ",", "-", " ", "\n", "\n", "\0", "\uD83D", "(", "a", new('x', 199)];
        for (var round = 0; round < 1000; round++)
        {
            var chapters = ChapterText.FindIn($"0:00 a\n0:01 b\n{string.Concat(_random.GetItems(pieces, 60))}");
            Assert.Equal([new(0, "a"), new(1, "b")], chapters.Where(each => each.Start is 0 or 1));
            Assert.Equal(chapters.Select(each => each.Start).Distinct().Order(), chapters.Select(each => each.Start));
            Assert.All(chapters, each => Assert.True(each.Title.Length is > 0 and <= VideoChapter.MaxTitleChars && each.Title.IsText()));
        }
    }

    [Theory]
    [InlineData("10:00 Lecture\n11:30 Lab")]
    [InlineData("0:00 Alone")]
    [InlineData("0:00 Intro\nOffice hours at 10:30")]
    [InlineData("0:00 Intro\n1:75 Typo\n1:300 Scale\n1:02:3 Short")]
    public void Other_times_make_no_chapters(string description) => Assert.Empty(ChapterText.FindIn(description));

    [Theory]
    [InlineData("#1 0:00 a\n#2 1:00 b")]
    [InlineData("０：００　a\n第2章 １：００、b")]
    [InlineData("0:00 a\nMusic: by us\n\nEnergy sources:\n1:00 b")]
    [InlineData("0:00 a\n1:00 b\n\nBy the way\n0:30 c\n2:00 d")]
    [InlineData("0:00 a\n1:00 b\n\nCorrections:\n1:30 c")]
    [InlineData("0:00 a\n1:00 b\n\n2:30 pm in room 4")]
    [InlineData("Music used:\n0:00 c\n0:45 d\n\nChapters\n0:00 a\n1:00 b\n\nOffice hours\n14:00 e")]
    public void Only_the_list_makes_chapters(string description) =>
        Assert.Equal([new(0, "a"), new(60, "b")], ChapterText.FindIn(description));

    private static string Clock(int seconds, int style) =>
        style switch
        {
            0 => $"{seconds / 60}:{seconds % 60:00}",
            1 => $"{TimeSpan.FromSeconds(seconds)}",
            _ => $"{TimeSpan.FromSeconds(seconds):g},000",
        };

    private string Any(params string[] choices) => choices[_random.Next(choices.Length)];
}
