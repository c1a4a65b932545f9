using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class KeptInputTests(Platform platform)
{
    private const string AsksBeforeLeaving = "!dispatchEvent(new Event('beforeunload', { cancelable: true }))";

    [Fact]
    public async Task Unsaved_details_survive_another_tab_and_guard_the_page_until_they_are_saved()
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var page = visitor.Page;
        await page.GotoAsync($"/videos/{video}");
        await visitor.TypeAsync(page.Locator("textarea[name=description]"), "About cells");
        await page.Locator("[type=radio][value=private]").CheckAsync();
        await visitor.FollowAsync("Chapters");
        await Expect(page.GetByLabel("One chapter a line")).ToBeVisibleAsync();
        Assert.True(await page.EvaluateAsync<bool>(AsksBeforeLeaving));

        await visitor.FollowAsync("Details");
        await Expect(page.Locator("[data-refresh=tab] form[data-draft]")).ToHaveAttributeAsync("data-draft", "Not saved yet");
        await visitor.PressAsync("Save");
        await Expect(page.GetByText("Saved.")).ToBeVisibleAsync();

        var stored = await account.GetAsync($"/api/v1/videos/{video}");
        Assert.Equal("About cells, private", $"{stored.GetProperty("description")}, {stored.GetProperty("visibility")}");
        Assert.False(await page.EvaluateAsync<bool>(AsksBeforeLeaving));

        await visitor.FollowAsync("Edit");
        await page.GetByLabel("Handle of the start").PressAsync("ArrowRight");
        await page.CheckAsync("[data-trim] [name=remove_older]");
        var start = await page.InputValueAsync("[name=start]");
        await visitor.FollowAsync("Chapters");
        await Expect(page.GetByLabel("One chapter a line")).ToBeVisibleAsync();
        await visitor.FollowAsync("Edit");
        await Expect(page.Locator("[data-trim] [name=remove_older]")).ToBeCheckedAsync();
        await Expect(page.GetByLabel("Handle of the start")).ToHaveAttributeAsync("aria-valuetext", start);
        Assert.NotEqual("0:00", start);
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task The_upload_page_remembers_private()
    {
        using var account = await Account.NewAsync(platform);
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var choice = visitor.Page.GetByRole(AriaRole.Combobox);
        await visitor.Page.GotoAsync("/upload");
        await choice.SelectOptionAsync("private");
        await visitor.Page.GotoAsync("/library");
        await visitor.Page.GotoAsync("/upload");
        await Expect(choice).ToHaveValueAsync("private");
    }
}
