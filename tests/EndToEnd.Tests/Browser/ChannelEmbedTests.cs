using EndToEnd.Tests.Live;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class ChannelEmbedTests(Platform platform) : IAsyncDisposable
{
    private string? _channel;

    /// <summary>After a failure, a broadcast would keep its worker from the other tests for the whole reconnect window.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_channel is not null)
        {
            await platform.Admin.PostForJsonAsync($"{_channel}/end", null);
        }
    }

    [Fact]
    public async Task An_embed_on_another_origin_shows_two_broadcasts_on_one_key_and_no_rehearsal_without_a_reload()
    {
        using var account = await Account.NewAsync(platform);
        var playlist = $"{(await account.PostAsync("/api/v1/playlists", new { title = "Season" })).GetProperty("id")}";
        await using var owner = await Visitor.OpenAsync(platform, account);
        var page = owner.Page;
        await page.GotoAsync("/live");
        await owner.PressAsync("Create a channel");
        await owner.TypeAsync(page.GetByLabel("Channel's name"), "Sunday match");
        await owner.PressAsync("Create");
        await page.ClickAsync(".folded > summary");
        await page.Locator("[name=playlist]").SelectOptionAsync(playlist);
        await page.Locator("[name=visibility]").SelectOptionAsync("public");
        await page.Locator("[name=next]").FillAsync("2100-01-03T10:00");
        await page.Locator("[name=reconnect]").FillAsync("1800");
        await owner.PressAsync("Save");
        await page.GetByText("Saved.").First.WaitForAsync();
        var channel = _channel = $"/api/v1{new Uri(page.Url).AbsolutePath}";
        var push = $"{(await account.GetAsync(channel)).GetProperty("pushUrl")}";

        var code = await page.GetByLabel("Embed code").InputValueAsync();
        await using var club = LocalServer.Create();
        club.MapGet("/", () => Results.Content(code, "text/html"));
        await club.StartAsync(Ct);
        await using var fan = await Visitor.OpenAsync(platform);
        var otherHost = platform.Http.BaseAddress!.Host == "localhost" ? "127.0.0.1" : "localhost";
        await fan.Page.GotoAsync(new UriBuilder(club.Urls.First()) { Host = otherHost }.ToString());
        var frame = fan.Page.MainFrame.ChildFrames[0];
        await frame.EvaluateAsync("window.isFirstLoad = true");

        await owner.PressAsync("Rehearse");
        await page.GetByText("only you see it").WaitForAsync();
        await BroadcastAsync(_ => EmbedAsync("!video && text.includes('Sunday match') && text.includes('2100')"));
        await owner.PressAsync("Stop rehearsing");
        await page.GetByRole(AriaRole.Button, new() { Name = "Rehearse", Exact = true }).WaitForAsync();
        string[] videos = [await BroadcastAsync(WatchAsync), await BroadcastAsync(WatchAsync)];

        await EmbedAsync($"video?.src?.includes('{videos[1]}') && video.duration > 1");
        Assert.Equal(
            videos,
            (await account.GetAsync($"/api/v1/playlists/{playlist}")).GetProperty("video_ids").EnumerateArray().Select(id => $"{id}")
        );
        Assert.Empty(owner.Errors.Concat(fan.Errors));

        await ChooseAsync("private");
        await EmbedAsync("!video && text.includes('This stream is unavailable')");
        await ChooseAsync("public");
        await EmbedAsync($"video?.src?.includes('{videos[1]}') && video.duration > 1 && !text.includes('This stream is unavailable')");

        async Task ChooseAsync(string visibility)
        {
            await page.Locator("[name=visibility]").SelectOptionAsync(visibility);
            await owner.PressAsync("Save");
        }

        async Task WatchAsync(string id)
        {
            await EmbedAsync(
                $"video?.src?.includes('{id}') && video.muted && !video.paused && video.played.length && text.includes('1 watching')"
            );
            Assert.Contains("Sunday match", $"{await account.GetAsync("/api/v1/public/broadcasts")}", StringComparison.Ordinal);
        }

        // Returns the recording's id.
        async Task<string> BroadcastAsync(Func<string, Task> meanwhile)
        {
            await using var broadcaster = Broadcaster.Push(push);
            await owner.VideoAsync("!video.paused && video.currentTime > 1");
            var broadcast = (await account.GetAsync(channel)).GetProperty("broadcast");
            await meanwhile($"{broadcast.GetProperty("streamId")}");
            await broadcaster.FinishAsync();
            await owner.PressAsync("End the broadcast");
            await owner.ConfirmAsync();
            await page.GetByText("See the last broadcast").WaitForAsync();
            const string IsReady = "select exists (select from videos where id = $1 and state = 'READY')"; // it can be private
            await Poll.UntilAsync(
                () => platform.Store.ScalarAsync<bool>(IsReady, broadcast.GetProperty("videoId").GetGuid()),
                Library.EndsWithin,
                "the recording"
            );
            return $"{broadcast.GetProperty("videoId")}";
        }

        Task EmbedAsync(string condition) =>
            frame.WaitForFunctionAsync(
                $$"""
                () => {
                  const [video, text] = [document.querySelector('hls-video'), document.body.textContent];
                  return window.isFirstLoad && {{condition}};
                }
                """,
                null,
                new() { Timeout = Visitor.WithinMilliseconds, PollingInterval = 250 }
            );
    }
}
