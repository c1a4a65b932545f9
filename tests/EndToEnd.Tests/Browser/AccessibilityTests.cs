using System.Net.Http.Json;
using EndToEnd.Tests.Live;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>Every page on a wide light screen and on a narrow dark one.</summary>
[Trait("Category", "Browser")]
public sealed class AccessibilityTests(Platform platform)
{
    private static readonly (int Width, int Height, ColorScheme Theme)[] _screens =
    [
        (1280, 800, ColorScheme.Light),
        (360, 740, ColorScheme.Dark),
    ];

    [Fact]
    public async Task Axe_finds_nothing_serious_and_no_page_is_wider_than_its_window()
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await using var visitor = await Visitor.OpenAsync(platform, account);
        await using var stranger = await Visitor.OpenAsync(platform);
        await using var admin = await Visitor.OpenAsync(platform);
        await admin.SignInAsAdminAsync();
        List<string> findings = [];
        using var beacon = await platform.Http.PostAsJsonAsync($"/stream/{video}/beacon", new { startupMs = 300, parts = (int[])[0] }, Ct);
        await CheckAsync(stranger.Page, "/", "/sign-in", "/sign-up", $"/watch/{video}", $"/embed/{video}", $"/watch/{Guid.NewGuid()}");
        await CheckAsync(stranger.Page, "/web/forgot", "/web/join", "/web/reset#used");
        await CheckAsync(admin.Page, "/users", "/users?tab=invitations", "/system");
        await CheckAsync(
            visitor.Page,
            "/library",
            "/library?view=table",
            "/library?status=deleted",
            "/upload",
            "/imports",
            "/jobs",
            "/jobs?status=dead",
            "/live",
            "/account",
            $"/videos/{video}",
            $"/videos/{video}?tab=jobs",
            $"/videos/{video}?tab=edit",
            $"/videos/{video}?tab=renditions",
            $"/videos/{video}?tab=analytics",
            $"/videos/{video}?tab=events",
            $"/videos/{video}?tab=share",
            $"/videos/{video}?tab=json"
        );
        await account.Http.PostAsJsonAsync($"/api/v1/videos/{video}/reports", new { reason = "Spam." }, Ct);
        await CheckAsync(admin.Page, "/admin/reports", "/admin/videos", "/admin/streams", "/admin/usage", "/admin/audit");
        await CheckAsync(visitor.Page, "/usage", $"/watch/{video}/report", "/webhooks");

        // Only now, because a stream without a broadcaster is soon given up.
        var channel = (await account.PostAsync("/api/v1/channels", new { title = "Sunday match" })).GetProperty("id");
        await CheckAsync(visitor.Page, $"/channels/{channel}");
        await CheckAsync(visitor.Page, $"/live/{channel}");
        await CheckAsync(visitor.Page, $"/live/{(await TestStream.ProvisionedAsync(platform, account)).Id}");
        await visitor.PressAsync("Cancel the stream"); // it would hold a worker during the next test
        await visitor.ConfirmAsync();
        await Pool.IdleAsync(platform);
        Assert.True(findings.Count == 0, string.Join('\n', findings));

        async Task CheckAsync(IPage page, params string[] paths)
        {
            foreach (var path in paths)
            {
                await page.GotoAsync(path);
                foreach (var (width, height, theme) in _screens)
                {
                    await page.SetViewportSizeAsync(width, height);
                    await page.EmulateMediaAsync(new() { ColorScheme = theme, ReducedMotion = ReducedMotion.Reduce });
                    findings.AddRange((await Axe.FindingsAsync(page)).Select(found => $"{path} {width} {theme}: {found}"));
                }
            }
        }
    }
}
