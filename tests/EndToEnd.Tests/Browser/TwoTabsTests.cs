using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Testing.Lti;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>The same form is open in two tabs, and one of them is outdated.</summary>
[Trait("Category", "Browser")]
public sealed class TwoTabsTests(Platform platform)
{
    private const string Shown = """
        form => [...form.elements]
            .filter(field => field.type !== 'hidden' && form.elements[`was.${field.name}`] && (field.type !== 'radio' || field.checked))
            .map(field => `${field.name}=${field.type === 'checkbox' && !field.checked ? '' : field.value}`)
        """;

    private const string Reveal = """
        form => {
            form.closest('details')?.setAttribute('open', '');
            form.querySelector('details')?.setAttribute('open', '');
            form.closest('dialog:not([open])')?.showModal();
        }
        """;

    [Fact]
    public async Task Every_form_saves_only_what_was_changed_in_it_and_asks_about_a_field_that_both_changed()
    {
        using var owner = await Account.NewAsync(platform);
        using var editor = await Account.NewAsync(platform);
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        var user = await editor.GetAsync("/api/v1/auth/me");
        var lti = await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        var channel = (await owner.PostAsync("/api/v1/channels", new { title = "Old", passthrough = false })).GetProperty("id");
        await PutAsync(owner.Http, $"/api/v1/channels/{channel}/access/{user.GetProperty("id")}", new { role = "editor" });
        Dictionary<string, object> ids = new(StringComparer.Ordinal)
        {
            ["video"] = await ReadyAsync(owner),
            ["playlist"] = await PlaylistAsync(owner),
            ["channel"] = channel,
            ["group"] = (await platform.Admin.PostForJsonAsync("/api/v1/groups", new { name = $"{Guid.NewGuid()}" })).GetProperty("id"),
            ["user"] = user.GetProperty("id"),
            ["email"] = user.GetProperty("email"),
            ["lti"] = lti.GetProperty("id"),
            ["issuer"] = lti.GetProperty("issuer"),
        };
        try
        {
            await PutAsync(platform.Admin, Expand("/api/v1/holds/{video}"), new { reason = "Old", review_on = "2040-01-01" });
            foreach (var forms in EditingForms.All.GroupBy(form => form.Who))
            {
                var account =
                    forms.Key == "admin" ? null
                    : forms.Key == "owner" ? owner
                    : editor;
                await using var visitor = await Visitor.OpenAsync(platform, account, timeZone: "Asia/Tokyo");
                if (forms.Key == "admin")
                {
                    await visitor.SignInAsAdminAsync();
                }

                var other = await OutdatedTabAsync(visitor);
                foreach (var form in forms)
                {
                    await EditTwiceAsync(visitor.Page, other, form, Expand, StopOptimizingAsync);
                }

                Assert.Empty(visitor.Errors);
            }

            var stored = await owner.GetAsync($"/api/v1/channels/{channel}");
            Assert.Equal(new DateTimeOffset(2031, 1, 1, 18, 4, 0, TimeSpan.Zero), stored.GetProperty("nextStartAt").GetDateTimeOffset());
        }
        finally
        {
            var names = (string[])["name", "accent_color", "front_page_text", "imprint_url", "privacy_url", "terms_url"];
            using var site = await platform.Admin.PatchAsJsonAsync("/api/v1/site", names.ToDictionary(name => name, _ => ""), Ct);
            using var setup = await platform.Admin.PatchAsJsonAsync(
                "/api/v1/site/setup",
                new { registration = "open", keeps_progress = true },
                Ct
            );
            var rules = new
            {
                archive_months = 0,
                trash_months = 0,
                removes_lms_accounts = false,
            };
            using var retention = await platform.Admin.PatchAsJsonAsync("/api/v1/retention", rules, Ct);
            using var released = await platform.Admin.DeleteAsync(Expand("/api/v1/holds/{video}"), Ct);
            using var removed = await platform.Admin.DeleteAsync($"/api/v1/lti/platforms/{ids["lti"]}", Ct);
            await PutAsync(platform.Admin, "/api/v1/usage/default-quota", new { bytes = 0 });
            await Pool.IdleAsync(platform);
            await Poll.UntilAsync(
                () => platform.Http.GetStringAsync("/sign-in", Ct),
                page => !page.Contains("school.example", StringComparison.Ordinal),
                Timely.Within(30),
                "the site's default look"
            );
        }

        string Expand(string text) => Regex.Replace(text, @"\{(\w+)\}", id => $"{ids[id.Groups[1].Value]}");

        // The form is hidden while its job runs.
        async Task StopOptimizingAsync()
        {
            if ((await owner.GetAsync(Expand("/api/v1/videos/{video}/optimization"))).TryGetProperty("job", out var job))
            {
                using var cancelled = await owner.Http.PostAsync($"/api/v1/jobs/{job.GetProperty("id")}/cancel", null, Ct);
            }
        }
    }

    [Fact]
    public async Task Neither_a_refresh_nor_Back_nor_a_refusal_opens_what_another_tab_has_closed()
    {
        using var owner = await Account.NewAsync(platform);
        var path = $"/playlists/{await PlaylistAsync(owner)}";
        await using var visitor = await Visitor.OpenAsync(platform, owner);
        var (page, form) = (visitor.Page, FormOf(visitor.Page, path));
        page.Dialog += (_, question) => _ = question.AcceptAsync();

        // The visitor chooses Unlisted and goes back to Public. A refresh brings two changes, one of them to a typed field.
        await page.GotoAsync($"{path}/edit?tab=details");
        await FillAsync(form, ["visibility=unlisted", "visibility=public", "title=Mine"]);
        await ChangeAsync(new { title = "Theirs", visibility = "private" });
        await page.EvaluateAsync("dispatchEvent(new Event('online'))");
        await Expect(page.Locator("h1")).ToHaveTextAsync("Theirs");
        await Expect(form.Locator("[type=radio][value=private]")).ToBeCheckedAsync();
        await form.GetByRole(AriaRole.Button).ClickAsync();
        await Expect(page.Locator(".conflicts .choice")).ToHaveTextAsync(["Your change Mine", "Saved meanwhile Theirs"]);
        Assert.Empty(await visitor.InspectAsync("conflict"));
        await visitor.PressAsync(page.Locator(".conflicts").GetByText("Cancel"));
        await Expect(form.Locator(".refusal")).ToContainTextAsync("Not saved");
        await Expect(form.Locator("[name=title]")).ToHaveValueAsync("Mine");
        await SaveAsync(form, "Saved meanwhile");
        await Expect(form.Locator("[name=title]")).ToHaveValueAsync("Theirs");
        Assert.Equal("Theirs, , private", await StoredAsync());

        // Public was chosen and saved in this page, before it was left with a draft.
        await FillAsync(form, ["visibility=public"]);
        await SaveAsync(form);
        await FillAsync(form, ["description=Typed"]);
        await page.GotoAsync("/playlists");
        await ChangeAsync(new { visibility = "private" });
        await page.GoBackAsync();
        await Expect(form.Locator("[name=description]")).ToHaveValueAsync("Typed");
        await SaveAsync(form);
        Assert.Equal("Theirs, Typed, private", await StoredAsync());

        // Another tab saves what was chosen here, and the visitor goes back to Private.
        await FillAsync(form, ["visibility=public"]);
        await ChangeAsync(new { title = "Open", visibility = "public" });
        await page.EvaluateAsync("dispatchEvent(new Event('online'))");
        await Expect(page.Locator("h1")).ToHaveTextAsync("Open");
        await FillAsync(form, ["visibility=private"]);
        await SaveAsync(form);
        Assert.Equal("Open, Typed, private", await StoredAsync());

        // The visitor goes on typing while a save is under way.
        await page.RouteAsync(
            $"**/web{path}",
            async route =>
            {
                await FillAsync(form, ["description=Later"]);
                await route.ContinueAsync();
            },
            new() { Times = 1 }
        );
        await FillAsync(form, ["title=Sent"]);
        await SaveAsync(form);
        await Expect(page.Locator("h1")).ToHaveTextAsync("Sent");
        await SaveAsync(form);
        Assert.Equal("Sent, Later, private", await StoredAsync());
        Assert.Empty(visitor.Errors);

        async Task ChangeAsync(object change) =>
            (await owner.Http.PatchAsJsonAsync($"/api/v1{path}", change, Ct)).EnsureSuccessStatusCode();

        async Task<string> StoredAsync() =>
            await owner.GetAsync($"/api/v1{path}") is var stored
                ? $"{stored.GetProperty("title")}, {stored.GetProperty("description")}, {stored.GetProperty("visibility")}"
                : "";
    }

    [Fact]
    public async Task Corrections_of_different_cues_are_merged_and_those_of_the_same_cue_are_shown()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await ReadyAsync(owner);
        var track = $"/api/v1/videos/{video}/captions/en";
        var cues = ((string[])["One", "Two", "Three", "Four"]).Select((text, i) => $"00:0{i}.000 --> 00:0{i}.900\n{text}\n\n");
        using StringContent file = new($"WEBVTT\n\n{string.Concat(cues)}");
        (await owner.Http.PutAsync(track, file, Ct)).EnsureSuccessStatusCode();
        await using var visitor = await Visitor.OpenAsync(platform, owner);
        var (first, second) = (visitor.Page, await OutdatedTabAsync(visitor));
        foreach (var (page, words) in new[] { (first, "Theirs"), (second, "Mine") })
        {
            await page.GotoAsync($"/videos/{video}?tab=captions&edit=en");
            await page.Locator("caption-editor textarea").Nth(page == first ? 0 : 1).FillAsync($"Only {words}");
            await page.Locator("caption-editor textarea").Nth(2).FillAsync(words);
        }

        await first.GetByLabel("Remove this cue").Last.ClickAsync();
        await SaveAsync(first.Locator("caption-editor form"));
        await second.Locator("caption-editor").GetByText("Save", new() { Exact = true }).ClickAsync();
        await Expect(second.Locator(".conflicts .choice")).ToContainTextAsync(["Mine", "Theirs"]);
        await ChooseAsync(second, "Your change");
        await Expect(second.Locator(".toast")).ToContainTextAsync("Saved.");

        var texts = (await owner.Http.GetStringAsync(track, Ct)).Split('\n').Where(line => line is [>= 'A', ..]);
        Assert.Equal(["WEBVTT", "Only Theirs", "Only Mine", "Mine"], texts);
    }

    [Fact]
    public async Task A_new_title_on_the_upload_page_leaves_the_audience_alone()
    {
        using var owner = await Account.NewAsync(platform);
        await using var visitor = await Visitor.OpenAsync(platform, owner);
        var page = visitor.Page;
        await page.GotoAsync("/upload");
        FilePayload file = new()
        {
            Name = "a.mp4",
            MimeType = "video/mp4",
            Buffer = await Library.ShortClipAsync(),
        };
        await page.SetInputFilesAsync("input[type=file]", file);
        var link = await page.GetAttributeAsync("[data-link=watch][href]", "href", new() { Timeout = Visitor.WithinMilliseconds });
        var video = Guid.Parse(link!.Split('/')[^1]);
        await platform.EndsAsync(video, "READY");
        (await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility = "private" }, Ct)).EnsureSuccessStatusCode();

        await page.FillAsync(".upload [name=title]", "Cells");
        await page.RunAndWaitForResponseAsync(() => page.Keyboard.PressAsync("Tab"), $"**/web/videos/{video}");

        var stored = await owner.GetAsync($"/api/v1/videos/{video}");
        Assert.Equal("Cells, private", $"{stored.GetProperty("title")}, {stored.GetProperty("visibility")}");
    }

    private static async Task EditTwiceAsync(
        IPage first,
        IPage second,
        EditingForm edited,
        Func<string, string> expand,
        Func<Task> afterSaving
    )
    {
        var (one, other) = (FormOf(first, expand(edited.Action)), FormOf(second, expand(edited.Action)));
        string[] expected = [.. edited.First.Concat(edited.Second).Select(expand)];
        await OpenAsync(first, second);
        Assert.Empty(expected.Intersect(await other.EvaluateAsync<string[]>(Shown))); // each is a change
        await FillAsync(one, edited.First.Select(expand));
        await FillAsync(other, edited.Second.Select(expand));
        await SaveAsync(one);
        await SaveAsync(other);
        await (edited.Fields == "Loudness" ? afterSaving() : Task.CompletedTask);
        await OpenAsync(first, second);
        Assert.Equal(expected.Order(StringComparer.Ordinal), (await one.EvaluateAsync<string[]>(Shown)).Order(StringComparer.Ordinal));
        if (edited.Disputed.Select(expand).ToArray() is not [var name, var theirs, var mine])
        {
            return;
        }

        await FillAsync(one, [$"{name}={theirs}"]);
        await FillAsync(other, [$"{name}={mine}"]);
        await SaveAsync(one);
        await SaveAsync(other, "Your change", () => Expect(second.Locator(".conflicts .choice")).ToContainTextAsync([mine, theirs]));
        await OpenAsync(first);
        Assert.Contains($"{name}={mine}", await one.EvaluateAsync<string[]>(Shown));

        async Task OpenAsync(params IPage[] pages)
        {
            foreach (var page in pages)
            {
                await page.GotoAsync("about:blank");
                await page.GotoAsync(expand(edited.Page));
                await FormOf(page, expand(edited.Action)).EvaluateAsync(Reveal);
            }
        }
    }

    private static ILocator FormOf(IPage page, string action) => page.Locator($"form[action='/web{action}']");

    /// <summary>Opens a tab that gets no events.</summary>
    private static async Task<IPage> OutdatedTabAsync(Visitor visitor)
    {
        var other = await visitor.Page.Context.NewPageAsync();
        other.PageError += (_, error) => visitor.Errors.Add(error);
        await other.RouteAsync("**/web/events", route => route.AbortAsync());
        return other;
    }

    private static async Task FillAsync(ILocator form, IEnumerable<string> changes)
    {
        foreach (var (name, value) in changes.Select(change => change.Split('=', 2)).Select(parts => (parts[0], parts[1])))
        {
            var field = form.Locator($"[name={name}]").Or(form.Page.Locator($"[form='{await form.GetAttributeAsync("id")}'][name={name}]"));
            await (
                await field.First.EvaluateAsync<string>("field => field.type") switch
                {
                    "radio" => form.Locator($"[name={name}][value={value}]").CheckAsync(),
                    "checkbox" => field.SetCheckedAsync(value == "on"),
                    "select-one" => field.SelectOptionAsync(value),
                    _ => field.FillAsync(value),
                }
            );
        }
    }

    /// <param name="choice">The side to keep, if a conflict is expected.</param>
    private static async Task SaveAsync(ILocator form, string? choice = null, Func<Task>? check = null)
    {
        var page = form.Page;
        var isRenaming = await form.EvaluateAsync<bool>("form => (window.isOld = true) && form.action.includes('/web/groups/')");
        var asks = await form.GetAttributeAsync("data-preview") is not null;
        await page.RunAndWaitForResponseAsync(PressAsync, response =>
            response.Request.Method == "POST" && response.Ok && !response.Url.EndsWith("/preview", StringComparison.Ordinal)
        );
        await page.WaitForFunctionAsync(
            isRenaming
                ? "() => !window.isOld && document.readyState === 'complete'"
                : "() => !document.querySelector('form[aria-busy=true]')"
        );

        async Task PressAsync()
        {
            await form.Locator("button:not([type])").ClickAsync();
            await (asks ? page.ClickAsync("#ask [value=yes]") : Task.CompletedTask);
            if (choice is not null)
            {
                await (check?.Invoke() ?? Task.CompletedTask);
                await ChooseAsync(page, choice);
            }
        }
    }

    private static async Task ChooseAsync(IPage page, string side)
    {
        await page.Locator(".conflicts").GetByLabel(side).CheckAsync();
        await page.Locator(".conflicts [value=save]").ClickAsync();
    }

    private static async Task PutAsync(HttpClient client, string path, object body) =>
        (await client.PutAsJsonAsync(path, body, Ct)).EnsureSuccessStatusCode();

    private static async Task<string> PlaylistAsync(Account owner) =>
        $"{(await owner.PostAsync("/api/v1/playlists", new { title = "Old", visibility = "public" })).GetProperty("id")}";

    private async Task<Guid> ReadyAsync(Account owner)
    {
        var video = await owner.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        return video;
    }
}
