using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Testing.Lti;

namespace EndToEnd.Tests.Browser;

/// <summary>Runs axe on a wide light screen and on a narrow dark one.</summary>
[Trait("Category", "Browser")]
public sealed partial class AccessibilityTests(Platform platform)
{
    private const string IsSettled = """
        () => !document.querySelector('[data-player]:not([data-started])')
            && !/Checking the link…|Opening…/.test(document.body.innerText)
        """;

    private readonly List<string> _findings = [];

    [Fact]
    public async Task Axe_finds_nothing_on_any_page_and_none_is_wider_than_its_window()
    {
        var unvisited = Directory
            .EnumerateFiles(Repository.PathOf("VideoPlatform.Web"), "*.razor", SearchOption.AllDirectories)
            .SelectMany(File.ReadLines)
            .Where(line => line.StartsWith("@page ", StringComparison.Ordinal))
            .Select(line => Id().Replace(line.Split('"')[1], "ID"))
            .ToHashSet(StringComparer.Ordinal);
        await EveryPage.VisitAsync(platform, VisitAsync);
        AssertNoFindings();
        Assert.Equal("/web/unfinished", Assert.Single(unvisited)); // a part of the front page

        async Task VisitAsync(IPage page, string path)
        {
            await page.GotoAsync(path);
            await page.WaitForFunctionAsync(IsSettled);
            unvisited.Remove(Id().Replace(new Uri(page.Url).AbsolutePath, "ID"));
            await page.EvaluateAsync("() => document.querySelectorAll('details:not(.embed-list)').forEach(each => { each.open = true; })");
            await CheckAsync(page.MainFrame, path);
        }
    }

    [Fact]
    public async Task Axe_finds_nothing_in_the_site_s_menus_and_dialogs()
    {
        await using var admin = await Visitor.OpenAsync(platform);
        await admin.SignInAsAdminAsync();
        await admin.Page.GotoAsync("/account");
        await OpenAsync("[popovertarget=account-menu]", "#account-menu");
        await OpenAsync("text=Sign out everywhere", "#ask");
        await admin.Page.GotoAsync("/users");
        await OpenAsync("td [popovertarget] >> nth=0", ".menu:popover-open");
        await admin.Page.GotoAsync("/courses");
        await OpenAsync("[command=show-modal]", "#new-course");
        await admin.Page.GotoAsync("/account/courses");
        await OpenAsync("text=Create a code", "#keep");
        AssertNoFindings();

        async Task OpenAsync(string button, string opened)
        {
            await admin.Page.ClickAsync(button);
            await admin.Page.Locator(opened).WaitForAsync();
            await CheckAsync(admin.Page.MainFrame, opened);
            await admin.Page.Keyboard.PressAsync("Escape");
        }
    }

    [Fact]
    public async Task Axe_finds_nothing_in_a_learning_platform_s_frame()
    {
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        await using var visitor = await Visitor.OpenAsync(platform);
        var (page, frame) = (visitor.Page, visitor.Page.FrameLocator("iframe"));
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "a")));
        await frame.GetByLabel("Or upload a new video").SetInputFilesAsync(await ScreenReaderTests.SourceAsync());
        await frame.Locator("[name=graded]").CheckAsync();
        await CheckAsync(page.Frames[1], "picker");
        await page.SetViewportSizeAsync(1280, 800);
        await frame.GetByText("Upload and add").ClickAsync();
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("pupil", "a", await frame.Locator("pre").InnerTextAsync())));
        await frame.Locator("media-controller[mediaduration]").WaitForAsync(new() { Timeout = Visitor.WithinMilliseconds });
        await CheckAsync(page.Frames[1], "player");
        AssertNoFindings();
    }

    [Fact]
    public async Task Axe_finds_nothing_in_the_API_reference()
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        await visitor.Page.GotoAsync("/docs");
        await visitor.Page.GetByText("Test Request").First.WaitForAsync();
        await visitor.Page.AddStyleTagAsync(new() { Content = "* { transition: none !important; }" }); // between the themes
        await CheckAsync(visitor.Page.MainFrame, "/docs");
        AssertNoFindings();
    }

    [Fact]
    public async Task The_check_reports_best_practices_and_small_targets()
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        const string Small = "<button style='display:block;height:12px'>Go</button>";
        await visitor.Page.SetContentAsync($"<html lang=en><title>Faults</title><main><h1>Faults</h1><h2></h2>{Small}{Small}</main>");
        var rules = (await Axe.FindingsAsync(visitor.Page)).Select(finding => finding.Split(' ')[0]);
        Assert.Equal(["empty-heading", "target-size"], rules.Distinct(StringComparer.Ordinal), StringComparer.Ordinal);
    }

    private async Task CheckAsync(IFrame frame, string name)
    {
        await frame.Page.SetViewportSizeAsync(640, 400);
        if (await frame.EvaluateAsync<bool>("() => document.documentElement.scrollWidth > innerWidth"))
        {
            _findings.Add($"{name}: wider than the window at a zoom of 200%");
        }

        foreach (var (width, theme) in new[] { (1280, ColorScheme.Light), (320, ColorScheme.Dark) })
        {
            await frame.Page.SetViewportSizeAsync(width, 800);
            await frame.Page.EmulateMediaAsync(new() { ColorScheme = theme, ReducedMotion = ReducedMotion.Reduce });
            _findings.AddRange((await Axe.FindingsAsync(frame)).Select(found => $"{name} {width} {theme}: {found}"));
        }
    }

    private void AssertNoFindings() => Assert.True(_findings.Count == 0, string.Join('\n', _findings));

    /// <summary>A route's parameter, or its value.</summary>
    [GeneratedRegex("[^/]*[{_0-9][^/]*", RegexOptions.None, 1000)]
    private static partial Regex Id();
}
