using Testing.Media;

namespace EndToEnd.Tests;

/// <summary>Tests that sources of every kind play completely through the gateway.</summary>
public sealed class EverySourceOverHttp(Platform platform)
{
    /// <summary>Gives two renditions. Smaller sources and those without a picture are not resized.</summary>
    private const string Size = "640x360";

    private const string Film = "film";

    private static readonly TimeSpan _readyWithin = TimeSpan.FromMinutes(5);

    public static TheoryData<string> Names =>
        LongRows.Except(
            ["audio-only"],
            Sources
                .Names.Except([
                    "slides",
                    "mp3",
                    "hdr",
                    "vp8",
                    "interlaced",
                    "flv",
                    "mov-offset",
                    "one-frame",
                    "mono-44k",
                    "mono-8k",
                    "22k",
                    "32k",
                    "96k",
                    "tiny",
                    "late-audio",
                    "long-audio",
                ])
                .Append(Film)
        );

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Becomes_a_video_that_plays_whole(string name)
    {
        var source = name == Film ? await Sources.FilmAsync() : await Sources.GetAsync(name, Size);
        var video = await platform.Http.UploadAsync(source);
        var played = await platform.PlayAsync(source, video, _readyWithin);
        if (name != Film)
        {
            await HlsChecks.CheckToneAsync(played, 0.03);
        }
        if (name is "portrait")
        {
            Assert.Equal(["360x640", "240x426"], played.Video.Select(rendition => rendition.Attributes["RESOLUTION"]));
        }
        if (name is "two-tracks")
        {
            Assert.Equal(
                [("de", "Kommentar", "YES"), ("en", "English", "NO")],
                played.Audio.Select(track => (track.Attributes["LANGUAGE"], track.Attributes["NAME"], track.Attributes["DEFAULT"]))
            );
        }
        if (name is "no-audio")
        {
            Assert.Empty(played.Audio);
        }
        if (name is "audio-only")
        {
            Assert.Empty(played.Video);
        }
        if (name is not ("audio-only" or "odd"))
        {
            Assert.True(played.Video.Count() >= 2, "fewer renditions than the ladder has");
        }
    }
}

public sealed class LongSourceOverHttp(Platform platform)
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task Ten_minutes_play_whole()
    {
        var source = await Sources.ClipAsync(
            "long",
            "mp4",
            Sources.Picture("30000/1001", 600, size: "426x240"),
            Sources.Sine(600),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -crf 30 -c:a aac -b:a 64k"
        );
        var video = await platform.Http.UploadAsync(source);
        await HlsChecks.CheckToneAsync(await platform.PlayAsync(source, video, TimeSpan.FromMinutes(15)), 0.03);
    }
}
