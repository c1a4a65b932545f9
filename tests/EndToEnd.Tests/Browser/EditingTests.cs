using Microsoft.Playwright;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

/// <summary>An owner edits a video in Chromium while a viewer plays it with hls.js.</summary>
[Trait("Category", "Browser")]
public sealed class EditingTests(Platform platform)
{
    /// <summary>Loops over the beginning with a small buffer, so that the rest is loaded after the switch.</summary>
    private const string Begin = """
        manifest => {
            const Hls = document.querySelector('hls-video').api.constructor;
            const video = document.body.appendChild(document.createElement('video'));
            const hls = new Hls({ startLevel: 0, maxBufferLength: 4, maxMaxBufferLength: 4 });
            window.viewer = { video, hls, errors: [], loaded: [] };
            hls.on(Hls.Events.MANIFEST_PARSED, () => hls.loadLevel = 0);
            hls.on(Hls.Events.ERROR, (_, error) => error.details !== 'bufferStalledError' && viewer.errors.push(error.details));
            hls.on(Hls.Events.FRAG_LOADED, (_, { frag }) => viewer.loaded.push(frag.url.split('/').pop()));
            video.ontimeupdate = () => video.currentTime > 1.5 && (video.currentTime = 0.5);
            hls.loadSource(manifest);
            hls.attachMedia(video);
            return video.play();
        }
        """;

    private const string Continue = "() => { viewer.loaded = []; viewer.video.ontimeupdate = null; viewer.hls.loadLevel = 1; }";

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_viewer_plays_to_the_end_while_the_owner_replaces_and_trims_the_video(Device device)
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await ClipAsync(20));
        await platform.EndsAsync(video, "READY");
        await using var viewer = await Visitor.OpenAsync(platform);
        viewer.Page.SetDefaultTimeout(Visitor.WithinMilliseconds);
        await viewer.Page.GotoAsync($"/embed/{video}");
        await viewer.VideoAsync("true");
        await viewer.Page.EvaluateAsync(Begin, $"/stream/{video}/manifest");

        await using var owner = await Visitor.OpenAsync(platform, account, device);
        var page = owner.Page;
        page.SetDefaultTimeout(Visitor.WithinMilliseconds);
        await page.GotoAsync($"/videos/{video}?tab=edit");
        await owner.VideoAsync("video.duration > 19");
        await owner.PressAsync("Replace the file");
        await page.GetByLabel("New file").SetInputFilesAsync(await ClipAsync(5));
        await owner.ConfirmAsync();
        await owner.VideoAsync("Math.round(video.duration) === 5");
        await viewer.Page.EvaluateAsync(Continue);

        await owner.TypeAsync(page.Locator("[name=start]"), "0:01");
        await owner.TypeAsync(page.Locator("[name=end]"), "4");
        await owner.PressAsync("Save changes");
        await owner.VideoAsync("Math.round(video.duration) === 3");
        var image = await Sources.ClipAsync("edit-poster", "png", Sources.Picture("1", 1, ",noise=alls=50", "1000x1000"), "", "-update 1");
        await page.GetByLabel("Upload an image").SetInputFilesAsync(image); // above the gateway's default limit of 1 MiB
        await page.WaitForFunctionAsync("() => document.querySelector('.poster-choice img').naturalHeight === 720");
        await owner.PressAsync("Current position: moment");
        await owner.PressAsync("Use this frame");
        await page.WaitForFunctionAsync("() => document.querySelector('.poster-choice img').naturalHeight === 360");

        await viewer.Page.WaitForFunctionAsync("() => viewer.video.ended || viewer.errors.length > 0");
        Assert.Empty(await viewer.Page.EvaluateAsync<string[]>("() => viewer.errors"));
        Assert.Equal(20, await viewer.Page.EvaluateAsync<double>("() => viewer.video.currentTime"), 0.2);
        Assert.Contains("v1-360p-00003.m4s", await viewer.Page.EvaluateAsync<string[]>("() => viewer.loaded"));
        var first = page.Locator(".versions [data-key='1']");
        await owner.PressAsync(first.GetByRole(AriaRole.Button, new() { Name = "Remove now" }));
        await owner.ConfirmAsync();
        await first.WaitForAsync(new() { State = WaitForSelectorState.Detached });
        Assert.Empty(owner.Errors);
    }

    [Fact]
    public async Task The_handles_move_the_fields_and_the_player_and_show_the_cue_that_they_divide()
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await ClipAsync(20));
        using StringContent cue = new("WEBVTT\n\n00:01.000 --> 00:05.600\nThank you, &lt;Quixotina&gt;.\n");
        (await account.Http.PutAsync($"/api/v1/videos/{video}/captions/en", cue, Ct)).Dispose();
        await platform.EndsAsync(video, "READY");
        await using var owner = await Visitor.OpenAsync(platform, account);
        var page = owner.Page;
        await page.GotoAsync($"/videos/{video}?tab=edit");
        await owner.VideoAsync("video.duration > 19");
        await page.Locator(".trim-frames[data-drawn]").ScrollIntoViewIfNeededAsync();

        var strip = (await page.Locator(".trim-timeline").BoundingBoxAsync())!;
        await page.Mouse.MoveAsync(strip.X - 12, strip.Y + 60);
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(strip.X - 12 + (strip.Width / 4), strip.Y + 60);
        await page.Mouse.UpAsync();
        await owner.VideoAsync("Math.abs(video.currentTime - 5) < 0.2");
        await page.GetByText("so it is hidden: Thank you, <Quixotina>.").WaitForAsync();
        await page.GetByLabel("Handle of the end").PressAsync("PageDown");
        await owner.PressAsync("Preview");
        await owner.VideoAsync("!video.paused && video.currentTime < 14");
        await owner.VideoAsync("video.paused && Math.abs(video.currentTime - 15) < 0.2");
        var playhead = (await page.Locator("[data-slider=playhead]").BoundingBoxAsync())!;
        Assert.InRange((playhead.X + (playhead.Width / 2) - strip.X) / strip.Width, 0.73f, 0.77f);
        await page.GetByLabel("Remove older versions").CheckAsync();
        await owner.PressAsync("Save changes");

        await owner.VideoAsync("Math.round(video.duration) === 10");
        await page.Locator(".versions [data-key='1']").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await page.Locator(".trim-editor:not([data-start='0']) [data-drawn]").WaitForAsync();
        Assert.Empty(owner.Errors);
    }

    private static Task<string> ClipAsync(int seconds) =>
        Sources.ClipAsync(
            $"edit-{seconds}",
            "mp4",
            Sources.Picture("10", seconds, size: "640x360"),
            Sources.Sine(seconds),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );
}
