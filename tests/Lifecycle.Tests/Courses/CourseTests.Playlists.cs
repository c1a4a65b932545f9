namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    [Fact]
    public async Task Videos_are_added_moved_and_removed_and_a_restored_one_returns_to_its_place()
    {
        var (a, b, c) = (await ReadyAsync(), await ReadyAsync(), await ReadyAsync());
        var list = $"playlists/{await PlaylistAsync(null)}";
        await Task.WhenAll(PlaceAsync(a), PlaceAsync(b), PlaceAsync(c), PlaceAsync(a));
        Assert.Equal([a, b, c], Ids(await SendAsync(_owner, $"GET {list}")).Order());

        Assert.Equal([c, a, b], Ids(await SendAsync(_owner, $"PATCH {list}", 200, new { video_ids = (Guid[])[c, a, b] })));
        Assert.Equal([a, c, b], await PlaceAsync(c, 1));
        await SendAsync(_owner, $"DELETE videos/{a}", 204);
        Assert.Equal([b, c], await PlaceAsync(c, 1));
        await SendAsync(_owner, $"POST videos/{a}/restore");
        await SendAsync(_owner, $"DELETE {list}/videos/{b}", 204);
        Assert.Equal([a, c], Ids(await SendAsync(_owner, $"GET {list}")));

        async Task<Guid[]> PlaceAsync(Guid video, int? position = null) =>
            Ids(await SendAsync(_owner, $"POST {list}/videos", 200, new { video_id = video, position }));
    }

    [Fact]
    public async Task A_playlist_shows_each_viewer_only_what_that_viewer_can_watch()
    {
        Guid[] videos = [await ReadyAsync("public"), await ReadyAsync("unlisted"), await ReadyAsync("internal"), await ReadyAsync()];
        foreach (var (visibility, admitted) in ((string?, int)[])[("public", 3), ("unlisted", 3), ("internal", 2), (null, 1)])
        {
            var list = await PlaylistAsync(visibility, videos);
            foreach (var (rank, viewer) in new[] { _owner, _member, _stranger }.Index())
            {
                var text = $"{await SendAsync(viewer, $"GET public/playlists/{list}", rank < admitted ? 200 : 404)}";
                Assert.Equal(videos.Take(rank < admitted ? 4 - rank : 0), videos.Where(video => text.Contains($"{video}")));
            }
        }
    }

    [Fact]
    public async Task Another_account_s_videos_and_playlists_count_as_missing()
    {
        var video = await ReadyAsync();
        var list = await PlaylistAsync("public", video);
        var foreign = await SendAsync(_member, "POST playlists", 400, new { title = "Mine", video_ids = video });
        var missing = await SendAsync(_member, "POST playlists", 400, new { title = "Mine", video_ids = Guid.NewGuid() });
        Assert.Equal($"{missing}", $"{foreign}");
        Assert.Empty(Ids(await SendAsync(_member, "GET playlists"), "playlists"));
        await SendAsync(_member, $"GET playlists/{list}", 404);
        await SendAsync(_member, $"PATCH playlists/{list}", 404, new { title = "Mine" });
        await SendAsync(_member, $"DELETE playlists/{list}", 404);
        await SendAsync(_member, "POST share-links", 404, new { playlist_id = list });
        await SendAsync(_member, "POST share-links", 404, new { video_id = video });
        await SendAsync(_member, $"GET share-links?playlist_id={list}", 404);
        await SendAsync(_member, $"DELETE share-links/{(await ShareAsync(new { playlist_id = list })).Id}", 404);
    }

    [Fact]
    public async Task Each_change_reaches_webhooks_once()
    {
        var video = await ReadyAsync();
        var hook = await _owner.HookAsync(
            $"{_host.Http.BaseAddress}alive",
            Ct,
            "playlist_created",
            "playlist_updated",
            "playlist_deleted",
            "video_updated"
        );
        var list = await PlaylistAsync(null);
        for (var repeat = 0; repeat < 2; repeat++)
        {
            await SendAsync(_owner, $"POST playlists/{list}/videos", 200, new { video_id = video });
            await SendAsync(_owner, $"PUT videos/{video}/chapters", 200, new { text = "0:00 A" });
        }

        await SendAsync(_owner, $"DELETE playlists/{list}", 204);
        Assert.Equal(["playlist.created", "playlist.updated", "video.updated", "playlist.deleted"], await _store.EventsAsync(hook));
    }

    [Fact]
    public async Task An_account_s_playlists_and_links_are_limited_and_expired_links_make_room()
    {
        var list = await PlaylistAsync(null);
        await _store.ExecuteAsync(
            """
            with lists as (insert into playlists (id, owner_id, title) select gen_random_uuid(), $1, 'a' from generate_series(2, 1000)),
            keys as (insert into signing_keys select gen_random_uuid(), $1, '', '' from generate_series(1, 200) returning id)
            insert into share_links (id, playlist_id, secret_hash, expires_at) select id, $2, uuid_send(id), now() + '1 day' from keys
            """,
            _owner.Id,
            list
        );
        await SendAsync(_owner, "POST playlists", 409, new { title = "One more" });
        await SendAsync(_owner, "POST share-links", 409, new { playlist_id = list });
        await SendAsync(_owner, "POST signing-keys", 201, new { name = "Mine" });
        Assert.Single(Ids(await SendAsync(_owner, "GET signing-keys"), "signing_keys"));

        await _store.ExecuteAsync("update share_links set expires_at = now() where playlist_id = $1", list);
        await ShareAsync(new { playlist_id = list });
    }
}
