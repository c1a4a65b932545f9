using System.Text;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class ChapterKindTests
{
    [Theory]
    [InlineData("mkv", 9_000_000_000_000)]
    [InlineData("mp4", 800, Traits = ["Category", "Long"])]
    public async Task Chapters_keep_their_times_and_titles(string container, long lastMilliseconds)
    {
        var marks = $"""
            ;FFMETADATA1
            [CHAPTER]
            TIMEBASE=1/1000
            START=0
            END=500
            title=Größe & "Form"
            [CHAPTER]
            TIMEBASE=1/1000
            START=500
            END=800
            title=Questions
            [CHAPTER]
            TIMEBASE=1/1000
            START={lastMilliseconds}
            END={lastMilliseconds + 100}
            title=

            """;
        var chapters = await Sources.WriteAsync(Encoding.UTF8.GetBytes(marks), "txt");
        var source = await Sources.MakeAsync("chapters", container, [.. Sources.Inputs(Gray), "-i", chapters, .. H264.Split(' ')]);

        var found = (await PublishAsync(source)).Plan.Source.Chapters!;
        Assert.Equal([new(0, "Größe & \"Form\""), new(0.5, "Questions"), new(lastMilliseconds / 1000.0, "Chapter 3")], found);
    }
}
