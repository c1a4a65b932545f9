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
        await visitor.PressAsync(page.GetByText("Connect by hand"));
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
}
