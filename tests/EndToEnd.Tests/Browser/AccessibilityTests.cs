using System.Net.Http.Json;
using EndToEnd.Tests.Live;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>Every page on a wide light screen and on a narrow dark one.</summary>
[Trait("Category", "Browser")]
public sealed class AccessibilityTests(Platform platform)
{
    private const string Check = """
        async () => (await axe.run(document, { resultTypes: ['violations'] })).violations
            .filter(rule => ['serious', 'critical'].includes(rule.impact))
            .flatMap(rule => rule.nodes.map(node => `${rule.id} ${node.target} ${node.failureSummary}`))
        """;

    private static readonly (int Width, int Height, ColorScheme Theme)[] _screens =
    [
        (1280, 800, ColorScheme.Light),
        (360, 740, ColorScheme.Dark),
    ];

    [Fact]
    public async Task Axe_finds_nothing_serious_and_no_page_is_wider_than_its_window()
    {
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser");
        await NodePackages.InstallAsync(folder);
        var axe = await File.ReadAllTextAsync(Path.Combine(folder, "node_modules/axe-core/axe.min.js"), Ct);
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await using var visitor = await Visitor.OpenAsync(platform, account);
        await using var stranger = await Visitor.OpenAsync(platform);
        await using var admin = await Visitor.OpenAsync(platform);
        await admin.SignInAsAdminAsync();
        List<string> findings = [];
        await CheckAsync(stranger.Page, "/", "/sign-in", "/sign-up", $"/watch/{video}", $"/embed/{video}", $"/watch/{Guid.NewGuid()}");
        await CheckAsync(stranger.Page, "/web/forgot", "/web/join", "/web/reset#used");
        await CheckAsync(admin.Page, "/users", "/users?tab=invitations", "/system");
        await CheckAsync(
            visitor.Page,
            "/library",
            "/library?view=table",
            "/library?status=deleted",
            "/upload",
            "/jobs",
            "/jobs?status=dead",
            "/live",
            "/account",
            $"/videos/{video}",
            $"/videos/{video}?tab=jobs",
            $"/videos/{video}?tab=renditions",
            $"/videos/{video}?tab=events",
            $"/videos/{video}?tab=share",
            $"/videos/{video}?tab=json"
        );
        await account.Http.PostAsJsonAsync($"/api/v1/videos/{video}/reports", new { reason = "Spam." }, Ct);
        await CheckAsync(admin.Page, "/admin/reports", "/admin/videos", "/admin/streams", "/admin/usage", "/admin/audit");
        await CheckAsync(visitor.Page, "/usage", $"/watch/{video}/report");

        // Only now, because a stream without a broadcaster is soon given up.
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
                await page.EvaluateAsync(axe);
                foreach (var (width, height, theme) in _screens)
                {
                    await page.SetViewportSizeAsync(width, height);
                    await page.EmulateMediaAsync(new() { ColorScheme = theme, ReducedMotion = ReducedMotion.Reduce });
                    findings.AddRange((await page.EvaluateAsync<string[]>(Check)).Select(found => $"{path} {width} {theme}: {found}"));
                    var excess = await page.EvaluateAsync<int>("() => document.documentElement.scrollWidth - innerWidth");
                    if (excess > 0)
                    {
                        findings.Add($"{path} {width}: {excess} pixels wider than the window");
                    }
                }
            }
        }
    }
}
