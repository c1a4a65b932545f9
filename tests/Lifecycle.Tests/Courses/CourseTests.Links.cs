using System.Net;
using System.Text.Json;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    private const string Password = "green leaves";

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_link_opens_its_owner_s_videos_in_the_playlist_and_its_revocation_ends_only_its_own_tokens()
    {
        var (first, later, outside) = (await ReadyAsync(), await ReadyAsync("internal"), await ReadyAsync());
        var list = await PlaylistAsync(null, first);
        var (link, other) = (await ShareAsync(new { playlist_id = list }), await ShareAsync(new { video_id = first }));
        Assert.EndsWith($"/shared#{link.Secret}", At(await SendAsync(_owner, $"GET share-links?playlist_id={list}"), "share_links.0.url"));
        await SendAsync(_owner, $"POST playlists/{list}/videos", 200, new { video_id = later });
        Assert.Equal([first, later], Ids((await OpenAsync(link.Secret)).GetProperty("playlist")));
        await _store.ExecuteAsync("update videos set owner_id = $2 where id = $1", later, _member.Id); // as in the middle of a transfer
        Assert.Equal([first], Ids((await OpenAsync(link.Secret)).GetProperty("playlist")));

        var token = new Uri(At(await OpenAsync(link.Secret), "playlist.videos.0.playback.hls")).Query;
        var kept = new Uri(At(await OpenAsync(other.Secret), "video.playback.hls")).Query;
        await SendAsync(_stranger, $"GET public/videos/{first}{token}");
        await SendAsync(_stranger, $"GET public/videos/{outside}{token}", 404);

        await SendAsync(_owner, $"DELETE share-links/{link.Id}", 204);
        await OpenAsync(link.Secret, 404);
        await Poll.UntilAsync(
            () => _host.Http.GetAsync($"/api/v1/public/videos/{first}{token}", Ct),
            response => response.StatusCode == HttpStatusCode.NotFound,
            Timely.Within(10),
            "the end of the token"
        );
        await SendAsync(_stranger, $"GET public/videos/{first}{kept}");
    }

    [Theory]
    [InlineData("deletion")]
    [InlineData("suspension")]
    [InlineData("closure")]
    [InlineData("transfer")]
    public async Task A_link_and_its_key_end_with_the_playlist_or_its_owner_s_rights(string cause)
    {
        var video = await ReadyAsync();
        var list = await PlaylistAsync(null, video);
        var link = await ShareAsync(new { playlist_id = list });
        await OpenAsync(link.Secret);
        await _store.ExecuteAsync("update users set role = 'admin' where id = $1", _member.Id);
        await (
            cause switch
            {
                "deletion" => SendAsync(_owner, $"DELETE playlists/{list}", 204),
                "suspension" => SendAsync(_member, $"PATCH users/{_owner.Id}", 200, new { disabled = true }),
                "closure" => SendAsync(_owner, "POST auth/close", 204, new { password = ApiHost.Password }),
                _ => SendAsync(_member, $"POST users/{_owner.Id}/transfer", 200, new { to = _member.Id }),
            }
        );

        await OpenAsync(link.Secret, 404);
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from signing_keys where id = $1", link.Id));
        Assert.Equal(cause == "transfer", $"{await SendAsync(_member, "GET playlists")}".Contains($"{video}"));
    }

    [Fact]
    public async Task No_token_outlasts_its_link()
    {
        var link = await ShareAsync(new { video_id = await ReadyAsync(), expires_in = 600 });
        var expires = At(await SendAsync(_owner, "GET share-links"), "share_links.0.expires_at");
        Assert.Equal(expires, At(await OpenAsync(link.Secret), "tokens_expire_at"));
        await _store.ExecuteAsync("update share_links set expires_at = now() where id = $1", link.Id);
        await OpenAsync(link.Secret, 404);
    }

    [Fact]
    public async Task A_class_behind_one_address_gets_in_and_guesses_are_limited_by_address_and_by_link()
    {
        var video = await ReadyAsync();
        await SendAsync(_owner, "POST share-links", 400, new { video_id = video, pasword = Password });
        var (id, secret) = await ShareAsync(new { video_id = video, password = Password });
        var other = await ShareAsync(new { video_id = video, password = Password });
        var stored = await _store.ScalarAsync<string>("select s::text from share_links s where id = $1", id);
        Assert.All((string[])[secret, Password], text => Assert.DoesNotContain(text, stored));
        await OpenAsync(secret, 401);

        var credential = At(await UnlockAsync(1, $"{Password} ", 200), "credential");
        await OpenAsync(credential.Replace(secret, other.Secret), 401);
        await TogetherAsync(ClassSize + 2, 2, "a guess", 401);
        await UnlockAsync(2, Password, 429);
        for (var lesson = 0; lesson < 3; lesson++)
        {
            await TogetherAsync(ClassSize, 1, Password, 200);
        }

        await TogetherAsync(ClassSize + 2, 3, "a guess", 401);
        Assert.Contains("share-password", At(await UnlockAsync(4, "a guess", 429), "detail"));
        Assert.Equal($"{video}", At(await OpenAsync(credential), "video.id"));

        Task TogetherAsync(int count, int address, string password, int status) =>
            Task.WhenAll(Enumerable.Range(0, count).Select(_ => UnlockAsync(address, password, status)));

        async Task<JsonElement> UnlockAsync(int address, string password, int status)
        {
            using var client = _host.Client(forwardedFor: $"203.0.113.{address}");
            return await SendAsync(new(Guid.Empty, client), "POST auth/share-link", status, new { secret, password });
        }
    }

    [Fact]
    public async Task A_link_outlives_the_platform_s_secret()
    {
        var video = await ReadyAsync();
        var link = await ShareAsync(new { video_id = video });
        _host = await shared.HostAsync([.. TestAccount.Nearby, ("Accounts:Secret", new string('n', 40))]);
        var token = new Uri(At(await OpenAsync(link.Secret), "video.playback.hls")).Query;
        Assert.Equal($"{video}", At(await SendAsync(_stranger, $"GET public/videos/{video}{token}"), "id"));
    }

    private async Task<(Guid Id, string Secret)> ShareAsync(object body)
    {
        var link = await SendAsync(_owner, "POST share-links", 201, body);
        return (Guid.Parse(At(link, "id")), new Uri(At(link, "url")).Fragment[1..]);
    }

    private async Task<JsonElement> OpenAsync(string credential, int status = 200)
    {
        using var response = await _host.Http.SendAsync(HttpMethod.Get, "/api/v1/public/shared", ("X-Share-Link", credential));
        Assert.Equal((status, true), ((int)response.StatusCode, response.Headers.CacheControl!.NoStore));
        return await response.JsonAsync();
    }
}
