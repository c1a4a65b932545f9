using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>A part of a page is brought up to date (<c>client/parts.js</c>) while the visitor is in one of its fields.</summary>
[Trait("Category", "Browser")]
public sealed class RefreshTests(Platform platform)
{
    private string _part = "";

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
    [InlineData("<p data-key='a'>A</p><p data-key='b'><input></p>", "<p data-key='b'><input></p><p data-key='a'>A</p>")]
    [InlineData("<input value='Stored'>", "<input value='Changed elsewhere'>")]
    public async Task The_focus_and_the_typed_text_stay_when_what_is_around_them_changes(string before, string after)
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        var page = await ShowAsync(visitor, before);
        await visitor.TypeAsync(page.Locator("input"), "Not saved yet");

        await RefreshAsync(page, after);

        Assert.Equal(after.Replace('\'', '"'), await page.Locator("main").InnerHTMLAsync());
        await Assertions.Expect(page.Locator("input")).ToBeFocusedAsync();
        await Assertions.Expect(page.Locator("input")).ToHaveValueAsync("Not saved yet");
    }

    [Fact]
    public async Task A_form_keeps_its_error()
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        var page = await ShowAsync(visitor, "<form><p>Old</p><p class='problem refusal'>Wrong</p></form>");

        await RefreshAsync(page, "<form><p>New</p></form>");

        await Assertions.Expect(page.Locator("main p")).ToHaveTextAsync(["New", "Wrong"]);
    }

    [Fact]
    public async Task Changed_fields_stay_without_the_focus_and_a_reset_shows_what_is_stored_now()
    {
        const string Values = "form => [...new FormData(form).values()].join()";
        static string Form(string text) =>
            $"""
                <form><input name=a value={text}><input name=b value={text}><textarea name=c>{text}</textarea>
                <select name=d><option selected>one<option>two</select><input name=e type=checkbox></form>
                <details><summary>More</summary></details>
                """;
        await using var visitor = await Visitor.OpenAsync(platform);
        var page = await ShowAsync(visitor, Form("old"));
        await page.FillAsync("[name=a]", "typed");
        await page.FillAsync("textarea", "written");
        await page.SelectOptionAsync("select", "two");
        await page.CheckAsync("[name=e]");
        await page.ClickAsync("summary");

        await RefreshAsync(page, Form("new"));

        Assert.Equal("typed,new,written,two,on", await page.Locator("form").EvaluateAsync<string>(Values));
        Assert.Equal(1, await page.Locator("details[open]").CountAsync());
        await page.Locator("form").EvaluateAsync("form => form.reset()");
        Assert.Equal("new,new,new,one", await page.Locator("form").EvaluateAsync<string>(Values));
    }

    [Theory]
    [InlineData("<p>Why</p> <p><button>Go</button></p>", "<p><button>Go</button></p>")]
    [InlineData("<form action='pause'><button>Pause</button></form>", "<form action='resume'><button>Resume</button></form>")]
    public async Task A_button_keeps_the_focus(string before, string after)
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        var page = await ShowAsync(visitor, before);
        await page.FocusAsync("button");

        await RefreshAsync(page, after);

        Assert.Equal(after.Replace('\'', '"'), await page.Locator("main").InnerHTMLAsync());
        await Assertions.Expect(page.Locator("button")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task A_continued_list_takes_the_changes_of_its_first_page_and_keeps_the_other_rows()
    {
        static string Rows(string keys) => $"<ul>{string.Concat(keys.Select(key => $"<li data-key={key}>{key}</li>"))}</ul>";
        await using var visitor = await Visitor.OpenAsync(platform);
        var page = await ShowAsync(visitor, Rows("bcdef"));
        await page.Locator("ul").EvaluateAsync("list => list.isLong = true");

        await RefreshAsync(page, Rows("abd"));

        Assert.Equal("abdef", await page.Locator("ul").TextContentAsync());
    }

    private async Task<IPage> ShowAsync(Visitor visitor, string part)
    {
        var (page, web) = (visitor.Page, Repository.PathOf("VideoPlatform.Web"));
        var module = await Scripts.RunAsync(web, $"{web}/node_modules/.bin/esbuild", ["client/parts.js", "--bundle", "--format=esm"]);
        _part = part;
        await page.RouteAsync("**/part", route => route.FulfillAsync(new() { ContentType = "text/html", Body = Document(_part) }));
        await page.RouteAsync("**/parts.js", route => route.FulfillAsync(new() { ContentType = "text/javascript", Body = module }));
        await page.GotoAsync("/part");
        return page;
    }

    private async Task RefreshAsync(IPage page, string part)
    {
        _part = part;
        Assert.True(await page.EvaluateAsync<bool>("import('/parts.js').then(parts => parts.refresh())"));
    }

    private static string Document(string part) => $"<!doctype html><html lang='en'><main data-refresh='part'>{part}</main></html>";
}
