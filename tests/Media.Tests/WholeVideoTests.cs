using Lifecycle.Contracts.Media;
using VideoPlatform.Media;

namespace Media.Tests;

public sealed class WholeVideoTests
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task The_same_source_and_settings_give_the_same_bytes()
    {
        var first = await Pipeline.OfAsync("two-tracks");
        var second = await Pipeline.RunAsync(await Sources.GetAsync("two-tracks"), Pipeline.Quick);
        Assert.Equal(Hashes(first), Hashes(second));
        Assert.True(Hashes(first).Count() > 5);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Full_hd_with_default_settings_gives_the_default_ladder()
    {
        var source = await Sources.ClipAsync(
            "1080p",
            "mp4",
            Sources.Picture("30", 8, size: "1920x1080"),
            Sources.Sine(8),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );
        var video = await Pipeline.RunAsync(source, new MediaSettings { Threads = 2, PrimesAudio = true });
        await PlayableChecks.CheckAsync(source, video);
        Assert.Equal(["1080p", "720p", "480p", "360p", "240p"], video.Catalogue.Video.Select(rendition => rendition.Name));
        Assert.Equal(["avc1.640028", "avc1.64001f"], video.Catalogue.Video.Take(2).Select(rendition => rendition.Codecs));
        Assert.NotNull(video.Catalogue.Poster);
        var poster = await Tool.ProbeAsync(video.Catalogue.Poster.Key, "v", "stream=width,height");
        Assert.Equal("1280,720", poster[0]);
        var sprite = await Tool.ProbeAsync(video.Catalogue.Storyboard!.Sprite.Key, "v", "stream=width,height");
        Assert.Equal($"{160 * video.Catalogue.Storyboard.Columns},{90 * video.Catalogue.Storyboard.Rows}", sprite[0]);
    }

    [Fact]
    public async Task A_turned_video_is_upright()
    {
        var video = await Pipeline.OfAsync("portrait");
        Assert.Equal((180, 320), (video.Catalogue.Video[0].Width, video.Catalogue.Video[0].Height));
    }

    [Fact]
    public async Task Audio_tracks_keep_language_title_and_default()
    {
        var video = await Pipeline.OfAsync("two-tracks");
        Assert.Equal(
            [("de", "Kommentar", true), ("en", "English", false)],
            video.Catalogue.Audio.Select(track => (track.Language, track.Label, track.IsDefault))
        );
    }

    /// <summary>Bytes lost in the middle cost a few frames. The report states them, and the remaining video plays.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_damaged_video_keeps_what_can_be_decoded()
    {
        var content = await File.ReadAllBytesAsync(await Sources.GetAsync("29.97"));
        Array.Clear(content, content.Length / 2, 20_000);
        var source = await Sources.WriteAsync(content, "mp4");
        var video = await Pipeline.RunAsync(source, Pipeline.Quick);
        video.AssertPassed();
        foreach (var rendition in video.Catalogue.Video)
        {
            await Tool.CheckedAsync(
                "ffmpeg",
                "-v",
                "warning",
                "-allowed_extensions",
                "ALL",
                "-i",
                video.PlaylistOf(rendition),
                "-f",
                "null",
                "-"
            );
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_film_plays_whole()
    {
        var clip = await Sources.FilmAsync();
        var video = await Pipeline.RunAsync(clip, Pipeline.Quick with { Ladder = [new(480, 1500), new(240, 450)] });
        await PlayableChecks.CheckAsync(clip, video);
        Assert.Equal(2, video.Catalogue.Audio[0].Channels);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Ten_minutes_play_whole()
    {
        var source = await Sources.ClipAsync(
            "long",
            "mp4",
            Sources.Picture("30000/1001", 600, size: "256x144"),
            Sources.Sine(600),
            "-c:v libx264 -preset ultrafast -c:a aac -b:a 64k"
        );
        var video = await Pipeline.RunAsync(source, Pipeline.Quick);
        Assert.Equal(52, video.Plan.Chunks.Count);
        await PlayableChecks.CheckAsync(source, video);
        await PlayableChecks.CheckToneAsync(video, 0.03);
    }

    private static IEnumerable<string> Hashes(Published video) => video.Catalogue.Objects.Select(stored => stored.Sha256);
}
