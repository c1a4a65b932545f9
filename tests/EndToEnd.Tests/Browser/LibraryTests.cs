using System.Net.Http.Json;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>The library in Chromium.</summary>
[Trait("Category", "Browser")]
public sealed class LibraryTests(Platform platform)
{
    private const int Videos = 150;
    private const int Batch = 5000;

    [Fact]
    public async Task A_long_library_scrolls_to_its_end_stays_current_and_is_changed_in_bulk()
    {
        using var account = await Account.NewAsync(platform);
        await FillAsync(account);
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var page = visitor.Page;
        await page.GotoAsync("/library");
        await page.WaitForFunctionAsync(
            "count => { scrollTo(0, document.body.scrollHeight); return document.querySelectorAll('.card').length === count; }",
            Videos,
            new() { Timeout = Visitor.WithinMilliseconds }
        );

        // A change elsewhere arrives by an event. It leaves the rows that were added by scrolling.
        var newest = (await account.GetAsync("/api/v1/videos?limit=1")).GetProperty("videos")[0].GetProperty("id").GetGuid();
        using var changed = await account.Http.PatchAsJsonAsync(
            $"/api/v1/videos/{newest}",
            new { title = "Harbour", visibility = "private" },
            Ct
        );
        Assert.Equal(200, (int)changed.StatusCode);
        await Assertions.Expect(page.Locator($"[data-key='{newest}']")).ToContainTextAsync("Harbour");
        await Assertions.Expect(page.Locator(".card")).ToHaveCountAsync(Videos);

        var last = page.Locator(".card").Last;
        await last.GetByRole(AriaRole.Checkbox).CheckAsync();
        await page.Locator("#chosen").GetByRole(AriaRole.Button, new() { Name = "Public" }).ClickAsync();
        await Assertions.Expect(page.GetByText("1 now public.")).ToBeVisibleAsync();
        await Assertions.Expect(last).ToContainTextAsync("Public");
        await last.GetByRole(AriaRole.Checkbox).CheckAsync();
        await page.Locator("#chosen").GetByRole(AriaRole.Button, new() { Name = "Delete" }).ClickAsync();
        await visitor.ConfirmAsync();
        await Assertions.Expect(page.Locator(".card")).ToHaveCountAsync(Videos - 1);
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task All_selects_videos_that_were_not_loaded_and_giving_them_an_audience_asks_first()
    {
        using var account = await Account.NewAsync(platform);
        await FillAsync(account);
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var page = visitor.Page;
        await page.GotoAsync("/library");
        await page.GetByRole(AriaRole.Checkbox).First.CheckAsync();
        await visitor.PressAsync("All");
        await Assertions.Expect(page.Locator("#chosen output")).ToHaveTextAsync($"{Videos} selected");
        await visitor.PressAsync("Public");
        await Assertions.Expect(page.Locator("#ask")).ToContainTextAsync($"{Videos} videos");
        await visitor.PressAsync(visitor.Page.Locator("#ask [value=no]"));
        Assert.Equal(0, (await account.GetAsync("/api/v1/videos?visibility=public")).GetProperty("videos").GetArrayLength());
        await visitor.PressAsync("Internal");
        await visitor.ConfirmAsync();
        await Assertions.Expect(page.GetByText($"{Videos} now internal.")).ToBeVisibleAsync();
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task A_range_is_selected_with_Shift_added_to_a_new_playlist_and_ordered_by_dragging()
    {
        using var account = await Account.NewAsync(platform);
        await FillAsync(account, 5);
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var page = visitor.Page;
        await page.GotoAsync("/library?view=table");
        await page.GetByRole(AriaRole.Checkbox).Nth(1).ClickAsync();
        await page.GetByRole(AriaRole.Checkbox).Nth(3).ClickAsync(new() { Modifiers = [KeyboardModifier.Shift] });
        await page.GetByText("Add to course").ClickAsync();
        await page.GetByLabel("Name of the new course").FillAsync("Biology");
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(page.GetByText("Added 3 videos to Biology.")).ToBeVisibleAsync();
        var playlist = Assert.Single(await page.Locator("[name=playlist_id]").SelectOptionAsync("Biology"));
        await Assertions.Expect(page.Locator("tbody tr")).ToHaveCountAsync(3);

        await page.GotoAsync($"/playlists/{playlist}/edit");
        var rows = page.Locator(".order li");
        await rows.First.Locator("[draggable=true]").DragToAsync(rows.Last);
        await Assertions.Expect(rows).ToContainTextAsync(["clip-3", "clip-2", "clip-4"]);
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task A_filter_changes_the_address_and_the_list_and_Back_returns()
    {
        using var account = await Account.NewAsync(platform);
        await FillAsync(account);
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var page = visitor.Page;
        await page.GotoAsync("/library?view=table");
        await page.GetByLabel("State").SelectOptionAsync("ready");
        await Assertions.Expect(page.GetByText("No video matches")).ToBeVisibleAsync();
        Assert.EndsWith("/library?view=table&status=ready", page.Url, StringComparison.Ordinal);
        await page.GoBackAsync();
        await Assertions.Expect(page.Locator("tbody tr").First).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Searchbox).FillAsync("clip-17");
        await page.Keyboard.PressAsync("Enter");
        await page.GetByText("Search your library").ClickAsync();
        await Assertions.Expect(page.GetByText("Search: clip-17")).ToBeVisibleAsync();
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task A_library_of_100000_videos_scrolls_as_fast_after_a_thousand_as_at_first()
    {
        using var account = await Account.NewAsync(platform);
        await FillAsync(account, 100_000);
        await using var visitor = await Visitor.OpenAsync(platform, account);
        await visitor.Page.GotoAsync("/library");
        var pages = await visitor.Page.EvaluateAsync<double[]>(
            """
            async () => {
                const cards = document.getElementsByClassName('card'), times = [];
                while (cards.length < 1200) {
                    const [before, begun] = [cards.length, performance.now()];
                    while (cards.length === before) {
                        if (performance.now() - begun > 20000) throw new Error(`The list ends after ${before} videos.`);
                        scrollTo(0, document.body.scrollHeight);
                        await new Promise(requestAnimationFrame);
                    }
                    times.push(performance.now() - begun);
                }
                return times;
            }
            """
        );
        var owner = (await account.GetAsync("/api/v1/auth/me")).GetProperty("id").GetGuid();
        while (
            await platform.Store.ExecuteAsync(
                "delete from videos where id in (select id from videos where owner_id = $1 limit $2)",
                owner,
                Batch
            ) > 0
        )
        {
            // Other tests share this platform.
        }

        var (first, last) = (pages.Take(5).Min(), pages.TakeLast(5).Min());
        TestContext.Current.TestOutputHelper!.WriteLine($"A page takes {first:0} ms at first, {last:0} ms after a thousand videos.");
        Assert.InRange(last / first, 0, 4);
    }

    /// <summary>Adds videos that need no worker, in batches: one statement for 100,000 outlasts the command timeout.</summary>
    private async Task FillAsync(Account account, int count = Videos)
    {
        var owner = (await account.GetAsync("/api/v1/auth/me")).GetProperty("id").GetGuid();
        for (var added = 0; added < count; added += Batch)
        {
            await platform.Store.ExecuteAsync(
                """
                insert into videos (id, owner_id, state, file_name)
                select (lpad(to_hex((extract(epoch from now()) * 1000)::bigint + i), 12, '0') || '7000' || '8000'
                    || substr(md5($1::text || i), 1, 12))::uuid, $1, 'FAILED', 'clip-' || i || '.mp4'
                from generate_series($2, $3) i
                """,
                owner,
                added + 1,
                Math.Min(added + Batch, count)
            );
        }
    }
}
