using System.Collections.Concurrent;
using System.Net.Http.Json;
using EndToEnd.Tests.Browser.Engines;
using Microsoft.Playwright;
using Testing.Media;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>An owner cuts a video of 20 s, which beeps from 3 to 4 s and from 14 to 15 s.</summary>
[Trait("Category", "Browser")]
public sealed class CutEditorTests(Platform platform)
{
    private const string Beeps = ",volume='between(t,3,4)+between(t,14,15)':eval=frame";

    /// <summary>The shares of the timeline's width at which the waveform gets loud or quiet.</summary>
    private const string Edges = """
        [...document.querySelector('.trim-sound path').getAttribute('d').matchAll(/v(\d+)/g)]
            .map(([, height]) => height > 50)
            .flatMap((isLoud, x, all) => isLoud !== (all[x - 1] ?? false) ? x / all.length : [])
        """;

    private const string Captions = """
        WEBVTT

        00:01.000 --> 00:04.000
        Good morning.

        00:05.000 --> 00:07.000
        Sorry, &lt;b&gt;wrong&lt;/b&gt; slide.

        00:07.500 --> 00:09.000
        One moment.

        00:09.500 --> 00:11.000
        Here it is.

        00:12.000 --> 00:18.000
        Cells divide.
        """;

    [Fact]
    public async Task A_drag_cuts_a_part_that_the_preview_skips_and_a_later_visit_brings_back()
    {
        using var account = await Account.NewAsync(platform);
        var video = await UploadAsync(account, await ClipAsync());
        (await account.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility = "private" }, Ct)).Dispose();
        await using var owner = await OpenAsync(account, video);
        var page = owner.Page;
        await AssertBeepsAsync(page, 3, 4, 14, 15);
        await Expect(page.GetByText("No cuts yet.")).ToBeVisibleAsync();

        await DragAsync(page, 8, 2);
        await AssertCutsAsync(page, "0:02 - 0:08");
        await DragAsync(page, 8, 10);
        await DragAsync(page, 16, 17);
        await Expect(page.Locator(".trim-summary")).ToHaveTextAsync("Length: 0:11 of 0:20 · 2 cuts");
        await owner.PressAsync("Undo");
        await owner.PressAsync("Undo");
        await AssertCutsAsync(page, "0:02 - 0:08");
        await owner.PressAsync("Redo");
        await AssertCutsAsync(page, "0:02 - 0:10");

        await owner.PressAsync("Preview");
        await owner.VideoAsync("video.currentTime > 10.3 && video.currentTime < 15 && video.played.length > 1");
        await owner.PressAsync(page.Locator("[data-do=play]"));
        var played = await page.EvaluateAsync<double[]>(
            "(ranges => [ranges.end(0), ranges.start(1)])(document.querySelector('hls-video').played)"
        );
        Assert.Equal([2, 10], played, (one, other) => Math.Abs(one - other) < 0.3);
        await owner.PressAsync("Save changes");
        await owner.VideoAsync("Math.round(video.duration) === 12");

        // The timeline still has the file's times.
        await Expect(page.Locator(".trim-missing")).ToHaveCountAsync(1);
        await AssertBeepsAsync(page, 14, 15);
        await page.Locator(".trim-lanes").ClickAsync(new() { Position = await PointAsync(page, 15) });
        await owner.VideoAsync("Math.abs(video.currentTime - 7) < 0.1");
        await DragAsync(page, 16, 18);
        await owner.PressAsync("Zoom in");
        await Expect(page.GetByLabel("Visible part")).ToHaveAttributeAsync("aria-valuetext", "0:09 to 0:19");
        await owner.PressAsync("Zoom out");
        Assert.Empty(await owner.InspectAsync("cuts"));
        await owner.PressAsync("Remove cut 1");
        await Expect(page.GetByText("The hatched parts were cut before.")).ToBeVisibleAsync();
        await owner.PressAsync("Save changes");
        await owner.VideoAsync("Math.round(video.duration) === 18");
        await AssertCutsAsync(page, "0:16 - 0:18");
        Assert.Empty(owner.Errors);
    }

    [Fact]
    public async Task A_trimmed_video_is_cut_with_keys_and_a_screen_reader_in_a_narrow_window()
    {
        using var account = await Account.NewAsync(platform);
        var video = await UploadAsync(account, await ClipAsync());
        await EditAsync(account, video, new { start = 2 });
        await using var owner = await OpenAsync(account, video, Device.Keyboard);
        var (page, reader) = (owner.Page, await ScreenReader.StartAsync(owner.Page));
        await owner.ReachAsync(page.GetByRole(AriaRole.Slider, new() { Name = "Playhead" }));

        await reader.PressAsync("PageUp", "slider, Playhead");
        await Expect(page.Locator(":focus")).ToHaveAttributeAsync("aria-valuetext", "0:07");
        await owner.VideoAsync("Math.abs(video.currentTime - 5) < 0.05");
        await PressAsync(page, "c");
        await reader.HasSaidAsync("The cut starts at 0:07.");
        await PressAsync(page, "Shift+ArrowRight", "Shift+ArrowRight", "ArrowRight", ".", "c");
        await reader.HasSaidAsync("Cut out from 0:07 to 0:09.2.");
        await reader.HasSaidAsync("Length: 0:15.8 of 0:20 · 1 cut");
        await PressAsync(page, "Control+z");
        await AssertCutsAsync(page, "");
        await PressAsync(page, "Control+Shift+z", "Home", "c", "End", "c");
        await reader.HasSaidAsync("At least half a second of the video must remain.");
        await AssertCutsAsync(page, "0:07 - 0:09.2");

        await PressAsync(page, "c");
        await owner.PressAsync("Save changes");
        await reader.HasSaidAsync("A cut has no end yet.");
        await PressAsync(page, "Escape");
        await owner.TypeAsync(page.GetByLabel("End of cut 1"), "soon");
        await PressAsync(page, "Enter");
        await reader.HasSaidAsync("Write a time such as");
        await owner.TypeAsync(page.GetByLabel("End of cut 1"), "11,9");
        await PressAsync(page, "Enter", "ArrowUp");
        await AssertCutsAsync(page, "0:07 - 0:12");
        Assert.Empty(await owner.InspectAsync("cuts"));
        await reader.StopAsync();
        await owner.PressAsync("Save changes");

        await owner.VideoAsync("Math.round(video.duration) === 13");
        await owner.PressAsync("Remove cut 1");
        await Expect(page.Locator(":focus")).ToHaveTextAsync("Start a cut here");
        Assert.Empty(owner.Errors);
    }

    [Fact]
    public async Task Ticked_lines_of_the_transcript_are_cut_and_the_cue_that_a_cut_divides_is_listed()
    {
        using var account = await Account.NewAsync(platform);
        var video = await UploadAsync(account, await ClipAsync());
        using StringContent captions = new(Captions);
        (await account.Http.PutAsync($"/api/v1/videos/{video}/captions/en", captions, Ct)).EnsureSuccessStatusCode().Dispose();
        await using var owner = await OpenAsync(account, video);
        var page = owner.Page;
        await page.GetByText("Cut by the transcript").ClickAsync();

        await page.GetByLabel("Sorry, <b>wrong</b> slide.").ClickAsync();
        await page.GetByText("Here it is.").ClickAsync(new() { Modifiers = [KeyboardModifier.Shift] });
        await AssertCutsAsync(page, "0:05 - 0:11");
        await page.GetByLabel("Here it is.").FocusAsync();
        await PressAsync(page, "ArrowUp", "Space");
        await AssertCutsAsync(page, "0:05 - 0:07\n0:09.5 - 0:11");
        await PressAsync(page, "Space");
        await DragAsync(page, 13, 14);
        await Expect(page.Locator(".divided-cues p"))
            .ToHaveTextAsync(["A cut divides this caption (0:12, en). Viewers read all of it: Cells divide."]);
        await Expect(page.GetByLabel("Cells divide.")).ToHaveJSPropertyAsync("indeterminate", true);
        await Expect(page.GetByText("It still holds what you cut")).ToBeVisibleAsync();
        Assert.Empty(await owner.InspectAsync("cuts-transcript"));

        // The cuts are kept while another tab is open.
        await owner.FollowAsync("Chapters");
        await Expect(page.GetByLabel("One chapter a line")).ToBeVisibleAsync();
        await owner.FollowAsync("Edit");
        await Expect(page.Locator(".trim-cuts li")).ToHaveCountAsync(2);
        await owner.PressAsync("Save changes");
        await owner.VideoAsync("Math.round(video.duration) === 13");
        await page.GetByText("Cut by the transcript").ClickAsync();
        await Expect(page.Locator(".trim-transcript :checked + span")).ToHaveCountAsync(3);

        // The caption editor has the version's times, and saving it keeps the lines that are cut.
        await page.GotoAsync($"/videos/{video}?tab=captions&edit=en");
        await Expect(page.Locator("caption-editor [data-field=start]").Last).ToHaveValueAsync("0:06.000");
        await page.Locator("caption-editor textarea").Last.FillAsync("Cells grow.");
        await owner.PressAsync(page.Locator("caption-editor").GetByText("Save", new() { Exact = true }));
        await Expect(page.Locator(".toast")).ToContainTextAsync("Saved.");
        var stored = await account.Http.GetStringAsync($"/api/v1/videos/{video}/captions/en?untrimmed=true", Ct);
        Assert.Matches(@"(?s)One moment\..*14\.000 --> 00:00:18\.000\nCells grow\.", stored);
        Assert.Empty(owner.Errors);
    }

    [Fact]
    public async Task A_video_without_sound_says_so_and_a_sound_that_fails_is_loaded_again()
    {
        using var account = await Account.NewAsync(platform);
        var mute = await UploadAsync(account, await ClipAsync(hasSound: false));
        var podcast = await UploadAsync(account, await SoundAsync());
        await using var owner = await OpenAsync(account, mute);
        var page = owner.Page;
        await Expect(page.GetByText("This video has no sound.")).ToBeVisibleAsync();
        await Expect(page.Locator(".trim-frames[data-drawn]")).ToBeVisibleAsync();

        await page.RouteAsync("**/segment/*", route => route.Request.ResourceType == "fetch" ? route.AbortAsync() : route.ContinueAsync());
        await page.GotoAsync($"/videos/{podcast}?tab=edit");
        await Expect(page.GetByText("The sound could not be shown.")).ToBeVisibleAsync();
        await Expect(page.Locator(".trim-frames")).ToBeHiddenAsync();
        await SwipeAsync(page, 5, 10);
        await AssertCutsAsync(page, "0:05 - 0:10");
        Assert.Empty(await owner.InspectAsync("cuts-failed-sound"));
        await page.UnrouteAllAsync();
        await owner.PressAsync("Load the sound again");
        await AssertBeepsAsync(page, 3, 4, 14, 15);
        await owner.PressAsync("Save changes");
        await owner.VideoAsync("Math.round(video.duration) === 15");
        Assert.Empty(owner.Errors);
    }

    [Fact]
    public async Task Of_two_hours_only_the_visible_sound_is_loaded_and_a_hundred_cuts_are_the_limit()
    {
        using var account = await Account.NewAsync(platform);
        var file = await Sources.MakeAsync(
            "two-hours",
            "m4a",
            ["-stream_loop", "-1", "-i", await SoundAsync(), "-t", "7200", "-c", "copy"]
        );
        var video = await UploadAsync(account, file);
        var cues = Enumerable
            .Range(0, 1800)
            .Select(i => $"{TimeSpan.FromSeconds(4 * i)}.000 --> {TimeSpan.FromSeconds((4 * i) + 3)}.000\nLine {i}.");
        using StringContent captions = new($"WEBVTT\n\n{string.Join("\n\n", cues)}\n");
        (await account.Http.PutAsync($"/api/v1/videos/{video}/captions/en", captions, Ct)).EnsureSuccessStatusCode().Dispose();
        await using var owner = await Visitor.OpenAsync(platform, account);
        var page = owner.Page;
        ConcurrentBag<IRequest> requests = [];
        page.Request += (_, request) => requests.Add(request);
        await page.GotoAsync($"/videos/{video}?tab=edit");
        await Expect(page.GetByText("Zoom in to see the sound.")).ToBeVisibleAsync();
        Assert.Equal(0, Loaded());

        await page.Locator(".trim-lanes").ClickAsync();
        await owner.VideoAsync("Math.abs(video.currentTime - 3600) < 20");
        await PressAsync(page, [.. Enumerable.Repeat("+", 7)]);
        await Expect(page.Locator(".trim-sound")).ToHaveAttributeAsync("data-state", "drawn");
        Assert.InRange((await page.EvaluateAsync<double[]>(Edges)).Length, 10, 12); // 56 s, with two beeps in 20
        Assert.InRange(Loaded(), 9, 110); // of 1,200. A slow key press lets a wider view load

        await page.GetByText("Type or paste the cuts").ClickAsync();
        await page.FillAsync("[name=cuts]", string.Join('\n', Enumerable.Range(1, 99).Select(i => $"{(70 * i) + 1} - {(70 * i) + 9}")));
        await page.GetByText("Cut by the transcript").ClickAsync();
        await Expect(page.GetByText("Lines 801 to 1,000 of 1,800")).ToBeVisibleAsync();
        await page.GetByLabel("Line 900.").ClickAsync();
        await page.GetByLabel("Line 903.").ClickAsync();
        await Expect(page.Locator(".trim-editor .problem")).ToHaveTextAsync("A video can have at most 100 cuts.");
        await Expect(page.GetByLabel("Line 903.")).Not.ToBeCheckedAsync();
        await Expect(page.Locator(".divided-cues")).ToHaveAttributeAsync("tabindex", "0");
        Assert.Empty(await owner.InspectAsync("cuts-two-hours"));
        Assert.Empty(owner.Errors);

        // hls.js does not use fetch.
        int Loaded() =>
            requests.Count(request => request.ResourceType == "fetch" && request.Url.Contains(".m4s", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Each_engine_draws_the_sound_of_a_cut_video_and_skips_a_further_cut(Engine engine)
    {
        using var account = await Account.NewAsync(platform);
        var video = await UploadAsync(account, await ClipAsync());
        await EditAsync(account, video, new { start = 1.3, cuts = new[] { new { start = 6.2, end = 9.5 } } });
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.GoAsync(platform, "/sign-in");
        watcher.Browser.Manage().Cookies.AddCookie(new("videoplatform-session", account.Token));
        await watcher.GoAsync(platform, $"/videos/{video}?tab=edit");

        await watcher.UntilAsync("video.readyState > 0 && document.querySelector('.trim-sound').dataset.state === 'drawn'");
        AssertBeeps(watcher.Evaluate<double[]>(Edges), [3, 4, 14, 15]);
        watcher.Run(
            """
            const field = document.querySelector('[name=cuts]');
            field.value += '\n2.3 - 18';
            field.dispatchEvent(new Event('change', { bubbles: true }));
            """
        );
        await watcher.ShootAsync($"cuts-{engine}");
        watcher.Click("[data-do=play]");
        await watcher.UntilAsync("video.ended");
        Assert.Equal(3, watcher.Evaluate<double>("secondsOf(video.played)"), 0.5);
    }

    private static Task<string> ClipAsync(bool hasSound = true) =>
        Sources.ClipAsync(
            $"cuts-{hasSound}",
            "mp4",
            Sources.Picture("10", 20),
            hasSound ? Sources.Sine(20, Beeps) : "",
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );

    private static Task<string> SoundAsync() => Sources.ClipAsync("cuts-sound", "m4a", "", Sources.Sine(20, Beeps), "-c:a aac");

    private static Task AssertCutsAsync(IPage page, string text) => Expect(page.Locator("[name=cuts]")).ToHaveValueAsync(text);

    private static async Task AssertBeepsAsync(IPage page, params double[] seconds)
    {
        await Expect(page.Locator(".trim-sound")).ToHaveAttributeAsync("data-state", "drawn");
        AssertBeeps(await page.EvaluateAsync<double[]>(Edges), seconds);
    }

    private static void AssertBeeps(double[] shares, double[] seconds) =>
        Assert.Equal(seconds, shares.Select(share => share * 20), (one, other) => Math.Abs(one - other) < 0.1);

    private static async Task PressAsync(IPage page, params string[] keys)
    {
        foreach (var key in keys)
        {
            await page.Keyboard.PressAsync(key);
        }
    }

    private static async Task<Position> PointAsync(IPage page, float seconds) =>
        new() { X = (await page.Locator(".trim-lanes").BoundingBoxAsync())!.Width * seconds / 20, Y = 20 };

    private static async Task DragAsync(IPage page, float from, float to)
    {
        var lanes = page.Locator(".trim-lanes");
        await lanes.HoverAsync(new() { Position = await PointAsync(page, from) });
        await page.Mouse.DownAsync();
        var box = (await lanes.BoundingBoxAsync())!;
        await page.Mouse.MoveAsync(box.X + (await PointAsync(page, to)).X, box.Y + 20, new() { Steps = 4 });
        await page.Mouse.UpAsync();
    }

    private static async Task SwipeAsync(IPage page, float from, float to)
    {
        var (box, screen) = ((await page.Locator(".trim-lanes").BoundingBoxAsync())!, await page.Context.NewCDPSessionAsync(page));
        foreach (var (type, seconds) in new[] { ("touchStart", from), ("touchMove", (from + to) / 2), ("touchMove", to), ("touchEnd", to) })
        {
            object[] fingers = type == "touchEnd" ? [] : [new { x = box.X + (box.Width * seconds / 20), y = box.Y + 20 }];
            await screen.SendAsync("Input.dispatchTouchEvent", new(StringComparer.Ordinal) { ["type"] = type, ["touchPoints"] = fingers });
        }
    }

    private async Task<Guid> UploadAsync(Account account, string file)
    {
        var video = await account.Http.UploadAsync(file);
        await platform.EndsAsync(video, "READY");
        return video;
    }

    private async Task EditAsync(Account account, Guid video, object edit)
    {
        (await account.Http.PutAsJsonAsync($"/api/v1/videos/{video}/trim", edit, Ct)).EnsureSuccessStatusCode().Dispose();
        await Poll.UntilAsync(
            () => platform.Store.ScalarAsync<bool>("select version = 2 from videos where id = $1", video),
            Timely.Within(60),
            "the edit"
        );
    }

    private async Task<Visitor> OpenAsync(Account account, Guid video, Device device = Device.Mouse)
    {
        var owner = await Visitor.OpenAsync(platform, account, device);
        await owner.Page.GotoAsync($"/videos/{video}?tab=edit");
        await owner.VideoAsync("video.readyState > 0");
        return owner;
    }
}
