namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Fact]
    public async Task An_internal_video_is_shown_to_accounts_until_it_becomes_private()
    {
        var (video, open) = (await ReadyAsync("internal"), await ReadyAsync());
        await ReadyAsync("private");
        Assert.Equal("internal", At(await SendAsync(_owner, $"PATCH videos/{video}", 200, new { language = "en" }), "visibility"));
        await SendAsync(_stranger, $"GET public/videos/{video}", 404);
        await _stranger.SendAsync(HttpMethod.Get, $"/video/{video}/status", null, 404, Ct);
        await SendAsync(_owner, $"PUT videos/{video}/edge", 409);
        await SendAsync(_member, $"GET videos/{video}", 404);
        await SendAsync(_member, $"POST videos/{video}/playback-tokens", 404, new { });
        Assert.Equal([open], await ListedAsync(_stranger, "public/videos?q=zebra"));
        Assert.Equal([open], await ListedAsync(_owner, "public/videos")); // with an API key
        Assert.Equal([open, video], await ListedAsync(_member, "public/videos"));
        Assert.Equal([open, video], await ListedAsync(_member, "videos?q=zebra"));
        Assert.Equal([video], await ListedAsync(_member, "videos?scope=own_and_public&visibility=internal"));
        Assert.Empty(await ListedAsync(_member, "videos?scope=own_and_public&visibility=private"));

        var token = new Uri(At(await SendAsync(_member, $"GET public/videos/{video}"), "playback.hls")).Query;
        await _stranger.GetAsync($"/video/{video}/status{token}", Ct);
        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { visibility = "private" });
        await _stranger.SendAsync(HttpMethod.Get, $"/video/{video}/status{token}", null, 404, Ct);
        await SendAsync(_member, $"GET public/videos/{video}{token}", 404);
        Assert.Equal([open], await ListedAsync(_member, "public/videos"));
    }

    [Fact]
    public async Task An_upload_can_be_internal()
    {
        await UploadAsync(_stranger, 100, 400, "internal");
        var video = Guid.Parse(At(await UploadAsync(_owner, 100, 201, "internal"), "videoId"));
        Assert.Equal("internal", At(await SendAsync(_owner, $"GET videos/{video}"), "visibility"));
        Assert.Equal("internal", await _store.ScalarAsync<string>("select privacy from videos where id = $1", video));
        await SendAsync(_owner, "POST upload-tokens", 201, new { visibility = "internal" });
    }

    [Fact]
    public async Task An_internal_video_without_an_owner_is_not_shown_because_it_cannot_be_played()
    {
        var video = await _store.ReadyAsync();
        await SendAsync(_admin, $"PATCH videos/{video}", 200, new { visibility = "internal" });
        await SendAsync(_member, $"GET public/videos/{video}", 404);
    }
}
