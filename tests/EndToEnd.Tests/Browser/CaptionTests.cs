using Microsoft.Playwright;
using Testing.Media;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class CaptionTests(Platform platform)
{
    private const string Srt = """
        00:00:01,000 --> 00:00:03,000
        {\an8}<i>Good <b>morning</i> & <img src=x> --> you

        00:00:07,000 --> 00:00:08,000
        Photosynthesis
        """;

    /// <summary>The frames are white exactly during the second cue, so a shift of either would show.</summary>
    [Theory]
    [InlineData("hls.js", "hls.js/dist/hls.min.js")]
    [InlineData("Shaka", "shaka-player/dist/shaka-player.compiled.js")]
    public async Task Cues_are_valid_and_show_within_50_ms_of_their_frames(string player, string script)
    {
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser");
        await NodePackages.InstallAsync(folder);
        using var account = await Account.NewAsync(platform);
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var video = await UploadAsync(visitor);
        var page = visitor.Page;
        await page.GotoAsync("/health"); // on the platform's origin, without the pages' policy for scripts
        foreach (var file in new[] { $"node_modules/{script}", "node_modules/webvtt-parser/parser.js", "cues.mjs" })
        {
            await page.AddScriptTagAsync(new() { Path = Path.Combine(folder, file) });
        }

        var vtt = await platform.Http.GetStringAsync($"/stream/{video}/segment/v1-captions-en.vtt", Ct);
        Assert.Equal("[]", await page.EvaluateAsync<string>("text => JSON.stringify(new WebVTTParser().parse(text).errors)", vtt));
        await page.EvaluateAsync($"loadVideo('{player}', '{platform.ManifestOf(video)}')");
        foreach (
            var (seconds, shown) in new[]
            {
                (6.97, "black"),
                (7.03, "white Photosynthesis"),
                (7.97, "white Photosynthesis"),
                (8.03, "black"),
            }
        )
        {
            Assert.Equal(shown, await page.EvaluateAsync<string>("seconds => shownAt(seconds)", seconds).WaitAsync(Timely.Within(30), Ct));
        }
    }

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task An_owner_corrects_a_cue_finds_its_word_and_follows_the_transcript(Device device)
    {
        using var account = await Account.NewAsync(platform);
        await using var visitor = await Visitor.OpenAsync(platform, account, device);
        var page = visitor.Page;
        await page.GotoAsync($"/videos/{await UploadAsync(visitor)}?tab=captions");
        await visitor.FollowAsync("Edit captions (English)");
        await visitor.TypeAsync(page.Locator("caption-editor textarea").Nth(1), "Chlorophyll");
        Assert.Empty(await Axe.FindingsAsync(page));
        await visitor.PressAsync("Save");
        await Expect(page.Locator(".toast")).ToContainTextAsync("Saved.");

        await page.GotoAsync("/?q=chlorophyll");
        await visitor.PressAsync(page.Locator(".moments a"));
        await visitor.VideoAsync("video.currentTime >= 7");
        var current = page.Locator(".transcript [aria-current]");
        await Expect(current).ToContainTextAsync("0:07");
        await visitor.TypeAsync(page.GetByLabel("Find in the transcript"), "morning");
        await Expect(page.Locator(".transcript li")).ToHaveTextAsync("0:01Good morning & <img src=x> --> you");
        Assert.Empty(await Axe.FindingsAsync(page));
        await visitor.PressAsync(page.Locator(".transcript li button"));
        await visitor.VideoAsync("video.played.length > 0 && Math.abs(video.played.start(0) - 1) < 0.1");
        await visitor.TypeAsync(page.GetByLabel("Find in the transcript"), " ");
        await visitor.VideoAsync("video.ended");
        await Expect(current).ToContainTextAsync("0:07");
        Assert.Empty(visitor.Errors);
    }

    private async Task<Guid> UploadAsync(Visitor visitor)
    {
        const string Flash = "color=black:320x180:25:d=9,negate=enable='between(t,6.99,7.99)'";
        var clip = await Sources.ClipAsync("flash", "mp4", Flash, Sources.Sine(9), "-c:v libx264 -pix_fmt yuv420p -c:a aac");
        var folder = Sources.NewFolder("talk");
        string[] files = [Path.Combine(folder, "talk.en.srt"), Path.Combine(folder, "talk.mp4")];
        await File.WriteAllTextAsync(files[0], Srt, Ct);
        File.Copy(clip, files[1]);
        visitor.Page.SetDefaultTimeout(Visitor.WithinMilliseconds);
        await visitor.Page.GotoAsync("/upload");
        await visitor.Page.SetInputFilesAsync("input[type=file]", files);
        await visitor.Page.GetByText("talk.en.srt: Captions added.").WaitForAsync();
        var video = Guid.Parse((await visitor.Page.GetAttributeAsync("[data-link=watch][href]", "href"))!.Split('/')[^1]);
        await platform.EndsAsync(video, "READY");
        return video;
    }
}
