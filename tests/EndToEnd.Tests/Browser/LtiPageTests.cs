using EndToEnd.Tests.Live;
using Microsoft.Playwright;
using Testing.Lti;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class LtiPageTests(Platform platform)
{
    /// <summary>What a browser does that denies another site's frame all storage.</summary>
    private const string DenyStorage = """
        for (const name of self === top ? [] : ['sessionStorage', 'localStorage']) {
          Object.defineProperty(window, name, { get() { throw new DOMException('denied', 'SecurityError'); } });
        }
        """;

    [Fact]
    public async Task An_admin_registers_a_platform_and_a_frame_without_storage_uploads_in_a_new_window()
    {
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        await using var visitor = await Visitor.OpenAsync(platform, device: Device.Keyboard);
        var (page, frame) = (visitor.Page, visitor.Page.FrameLocator("iframe"));
        await visitor.SignInAsAdminAsync();
        await page.GotoAsync("/admin/lti");
        await visitor.PressAsync("Create a registration address");
        await Expect(page.Locator("#keep")).ToBeVisibleAsync();
        var address = await page.Locator("#keep textarea").InputValueAsync();
        await page.GotoAsync(
            $"{address}&openid_configuration={lms.Issuer}/openid&registration_token=to-register",
            new() { WaitUntil = WaitUntilState.NetworkIdle }
        );
        await visitor.PressAsync("Connect");
        await Expect(page.GetByText("Now activate the tool")).ToBeVisibleAsync();
        await page.GotoAsync("/admin/lti");
        await Expect(page.GetByText(lms.ClientId)).ToBeVisibleAsync();
        await visitor.PressAsync("Connect by hand");
        Assert.Empty(await Axe.FindingsAsync(page));

        await page.Context.ClearCookiesAsync();
        await page.Context.AddInitScriptAsync(DenyStorage);
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "a"), hasStorage: false));
        var window = await page.RunAndWaitForPopupAsync(() => frame.GetByText("Open in a new window").ClickAsync());
        await window
            .GetByLabel("Or upload a new video")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "cells.mp4",
                    MimeType = "video/mp4",
                    Buffer = await Library.ShortClipAsync(),
                }
            );
        Assert.Empty(await Axe.FindingsAsync(window));
        await window.GetByText("Upload and add").ClickAsync();
        var link = await frame.Locator("pre").InnerTextAsync();
        await Poll.UntilAsync(() => window.IsClosed, Timely.Within(5), "the window's end");

        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "b", link)));
        await frame.GetByText("Let this course watch").ClickAsync();
        await frame.Locator("media-controller[mediaduration]").WaitForAsync(new() { Timeout = Visitor.WithinMilliseconds });
        Assert.True(visitor.Errors.Count == 0, string.Join('\n', visitor.Errors));
    }

    [Fact]
    public async Task A_private_channel_goes_on_air_in_the_frame_and_plays_until_the_owner_ends_the_access()
    {
        using var owner = await Account.NewAsync(platform);
        var channel = await owner.PostAsync("/api/v1/channels", new { title = "Hall", visibility = "private" });
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        await using var visitor = await Visitor.OpenAsync(platform);
        var (page, frame) = (visitor.Page, visitor.Page.FrameLocator("iframe"));
        await page.Context.AddInitScriptAsync(DenyStorage);
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "a")));
        await frame.GetByText("I already have an account").PressAsync("Enter");
        await frame
            .GetByLabel("Connection code")
            .FillAsync($"{(await owner.PostAsync("/api/v1/auth/lti/connections")).GetProperty("code")}");
        await page.Keyboard.PressAsync("Enter");
        await frame.GetByLabel("Add Hall").ClickAsync();
        var link = await frame.Locator("pre").InnerTextAsync();
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("early pupil", "a", link)));
        await frame.GetByText("Nothing is on air").WaitForAsync();

        await using var broadcaster = Broadcaster.Push($"{channel.GetProperty("pushUrl")}");

        await PlaysAsync();
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("late pupil", "a", link)));
        await PlaysAsync();
        Assert.True(visitor.Errors.Count == 0, string.Join('\n', visitor.Errors));
        using var uses = await owner.Http.GetAsync("/api/v1/lti/uses", Ct);
        var use = (await uses.JsonAsync()).GetProperty("uses")[0].GetProperty("id");
        using var ended = await owner.Http.DeleteAsync($"/api/v1/lti/uses/{use}/grant", Ct);
        await frame.GetByText("This stream is unavailable").WaitForAsync(new() { Timeout = Visitor.WithinMilliseconds });
        await broadcaster.FinishAsync();

        Task PlaysAsync() =>
            Poll.UntilAsync(
                () =>
                    frame
                        .Locator("[data-live] hls-video")
                        .EvaluateAsync<bool>("v => v.played?.length > 0 && v.played.end(0) - v.played.start(0) > 1"),
                Timely.Within(20),
                "the broadcast"
            );
    }

    [Fact]
    public async Task The_owner_approves_a_course_whose_playlist_then_plays_on_without_storage()
    {
        using var owner = await Account.NewAsync(platform);
        var videos = await Task.WhenAll(Engines.Lectures.UploadAsync(platform, owner), Engines.Lectures.UploadAsync(platform, owner));
        await Engines.Lectures.MakePrivateAsync(owner, videos[1]);
        await owner.PostAsync("/api/v1/playlists", new { title = "Week 1", video_ids = videos });
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        await using var visitor = await Visitor.OpenAsync(platform, owner);
        var (page, frame) = (visitor.Page, visitor.Page.FrameLocator("iframe"));
        await page.Context.AddInitScriptAsync(DenyStorage);
        await page.GotoAsync("/account/courses");
        await visitor.PressAsync("Create a code");
        await Expect(page.Locator("#keep")).ToBeVisibleAsync();
        var code = await page.Locator("#keep textarea").InputValueAsync();

        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "a")));
        await frame.GetByText("I already have an account").PressAsync("Enter");
        await frame.GetByLabel("Connection code").FillAsync(code);
        await page.Keyboard.PressAsync("Enter");
        await frame.GetByLabel("Add Week 1").ClickAsync();
        var course = lms.PageOf(lms.ClaimsOf("pupil", "b", await frame.Locator("pre").InnerTextAsync()));
        await page.GotoAsync(course);
        await Expect(frame.GetByText("waiting for its owner")).ToBeVisibleAsync();

        await Poll.UntilAsync(
            async () => (await (await page.GotoAsync("/library"))!.TextAsync()).Contains("waiting for your approval"),
            TimeSpan.FromSeconds(30),
            "the notice, once the cached site has the platform"
        );
        await page.GetByText("waiting for your approval").ClickAsync();
        await page.WaitForURLAsync("**/account/courses");
        Assert.Empty(await Axe.FindingsAsync(page));
        await visitor.PressAsync("Allow");
        await Expect(page.GetByText("Can watch")).ToHaveCountAsync(2);

        await page.GotoAsync(course);
        await frame.Locator(".embed-list summary").ClickAsync();
        await frame.Locator($"[data-entry='{videos[1]}']").ClickAsync();
        await frame.Locator($"[data-player='{videos[1]}'][mediahasplayed]").WaitForAsync();
        await page.GotoAsync(await frame.Locator("body").EvaluateAsync<string>("() => `${location.href}#${history.state.session}`"));
        await Expect(page.GetByText("This page has expired")).ToBeVisibleAsync();
        Assert.True(visitor.Errors.Count == 0, string.Join('\n', visitor.Errors));
    }

    [Fact]
    public async Task A_launch_uses_Blackboards_storage_speaks_its_language_and_fits_any_frame()
    {
        using var owner = await Account.NewAsync(platform);
        var videos = await Task.WhenAll(Engines.Lectures.UploadAsync(platform, owner), Engines.Lectures.UploadAsync(platform, owner));
        await Task.WhenAll(videos.Select(video => Engines.Lectures.MakePrivateAsync(owner, video)));
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        lms.Dialect = LmsDialect.Blackboard;
        await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        await using var visitor = await Visitor.OpenAsync(platform, owner);
        var (page, frame, outside) = (visitor.Page, visitor.Page.FrameLocator("[name=tool]"), visitor.Page.Locator("[name=tool]"));
        await page.Context.AddInitScriptAsync(DenyStorage);
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "a")));
        await frame.GetByText("I already have an account").PressAsync("Enter");
        await frame
            .GetByLabel("Connection code")
            .FillAsync($"{(await owner.PostAsync("/api/v1/auth/lti/connections")).GetProperty("code")}");
        await page.Keyboard.PressAsync("Enter");
        await Expect(frame.Locator(".thumb img").First).Not.ToHaveJSPropertyAsync("naturalWidth", 0);
        await frame.Locator("[name=graded]").CheckAsync();
        await frame.Locator($"[data-id='{videos[0]}'] button").ClickAsync();
        await frame.Locator("pre").WaitForAsync();
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "a")));
        await Expect(frame.Locator("[name=graded]")).ToBeCheckedAsync();
        await frame.Locator($"[data-id='{videos[1]}'] button").ClickAsync();
        var claims = lms.ClaimsOf("pupil", "b", await frame.Locator("pre").InnerTextAsync());
        claims["locale"] = "de-AT";
        await page.GotoAsync(lms.PageOf(claims));
        await Expect(frame.Locator("html")).ToHaveAttributeAsync("lang", "de");
        await frame.Locator("[data-lti=launch]:not(:has-text('…'))").WaitForAsync();

        await page.GotoAsync("/account/courses");
        await page.GetByText("Allow all that an earlier course has").ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Biology <a>" }).ClickAsync();
        await Expect(page.GetByText("Allow 2 links")).ToBeVisibleAsync();
        Assert.Empty(await Axe.FindingsAsync(page));
        await visitor.PressAsync("Allow 2 links");
        await Expect(page.GetByText("Can watch", new() { Exact = true })).ToHaveCountAsync(4);

        await page.GotoAsync(lms.PageOf(claims));
        await frame.Locator("media-controller[mediaduration]").WaitForAsync(new() { Timeout = Visitor.WithinMilliseconds });
        await frame.Locator("body").EvaluateAsync("() => location.reload()");
        await Expect(frame.Locator(".lti-bar")).ToContainTextAsync("Angesehen");
        Assert.InRange(await outside.EvaluateAsync<int>("frame => +frame.dataset.asked"), 400, 800);
        foreach (var (width, height) in new[] { (360, 640), (800, 142) })
        {
            await outside.EvaluateAsync($"frame => Object.assign(frame, {{ width: {width}, height: {height} }})");
            await Expect(frame.Locator("[data-full-screen]")).ToBeInViewportAsync(new() { Ratio = 1 });
            await Expect(frame.Locator(".lti-bar p")).ToBeInViewportAsync(new() { Ratio = 1 });
            var (player, controls) = (
                await frame.Locator(".player").BoundingBoxAsync(),
                await frame.Locator(".controls").BoundingBoxAsync()
            );
            Assert.True(height > width ? player!.Height <= width : controls!.Height <= height / 3, $"{player!.Height}, {controls!.Height}");
        }

        await frame.Locator("[data-full-screen]").ClickAsync();
        await frame.Locator(".player:fullscreen").WaitForAsync();
        Assert.True(visitor.Errors.Count == 0, string.Join('\n', visitor.Errors));
    }
}
