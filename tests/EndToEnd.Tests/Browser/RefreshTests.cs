using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>A part of a page is brought up to date (<c>client/parts.js</c>) while the visitor is in one of its fields.</summary>
[Trait("Category", "Browser")]
public sealed class RefreshTests(Platform platform)
{
    [Theory]
    [InlineData("<progress></progress> <p><input></p>", "<p><input></p>")]
    [InlineData("<p><input></p>", "<progress></progress> <p><input></p>")]
    [InlineData("<p>Why</p> <p class='actions'><input></p>", "<p class='actions'><input></p>")]
    [InlineData("<p class='actions'><input></p>", "<p>Why</p> <p class='actions'><input></p>")]
    [InlineData("Saving <input>", "<input> Saved")]
    [InlineData("<p class='now'><input></p> <p>Next</p>", "<p>Done <input></p> <p class='now'>Next</p>")]
    [InlineData("<h2>Saving</h2> <p id='b'><input></p>", "<p id='b'><input></p>")]
    [InlineData("<p id='a'>A</p> <p id='b'><input></p>", "<p id='b'><input></p> <p id='a'>A</p>")]
    [InlineData("<p id='b'><input></p> <p id='a'>A</p>", "<p id='a'>A</p> <p id='b'><input></p>")]
    public async Task The_focus_and_the_typed_text_stay_when_what_is_around_them_changes(string before, string after)
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        var (page, part) = (visitor.Page, before);
        await page.RouteAsync("**/part", route => route.FulfillAsync(new() { ContentType = "text/html", Body = Document(part) }));
        await page.RouteAsync("**/*.js", route =>
            route.FulfillAsync(new() { Path = Repository.PathOf($"VideoPlatform.Web/client/{Path.GetFileName(route.Request.Url)}") })
        );
        await page.GotoAsync("/part");
        await visitor.TypeAsync(page.Locator("input"), "Not saved yet");

        part = after;
        Assert.True(await page.EvaluateAsync<bool>("import('/parts.js').then(parts => parts.refresh())"));

        Assert.Equal(after.Replace('\'', '"'), await page.Locator("main").InnerHTMLAsync());
        await Assertions.Expect(page.Locator("input")).ToBeFocusedAsync();
        await Assertions.Expect(page.Locator("input")).ToHaveValueAsync("Not saved yet");
    }

    private static string Document(string part) => $"<!doctype html><html lang='en'><main data-refresh='part'>{part}</main></html>";
}
