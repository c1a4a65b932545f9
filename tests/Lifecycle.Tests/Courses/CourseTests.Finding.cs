using Lifecycle.Store.Analytics;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    [Fact]
    public async Task A_member_finds_granted_videos_until_the_membership_ends()
    {
        var (lecture, single) = (await TitledAsync("Okapi"), await TitledAsync("Okapi", "unlisted"));
        var hidden = await TitledAsync("Okapi", "unlisted");
        var playlist = await PlaylistAsync(null, lecture);
        await GrantToClassAsync("playlist_id", playlist);
        await GrantToClassAsync("video_id", single, "editor");
        await SendAsync(_owner, "PUT profile", 200, new { display_name = "Ada" });
        (string Path, Guid[] Expected)[] lists =
        [
            ("videos?q=okapi", [single, lecture]),
            ("videos?scope=shared", [single, lecture]),
            ("videos?scope=shared&sort=-updated_at", [single, lecture]),
            ("videos?scope=shared&role=editor", [single]),
            ("videos?scope=shared&through=video", [single]),
            ("videos?scope=shared&through=course", [lecture]),
            ("videos?scope=shared&q=mp4", []),
            ("videos?scope=findable&visibility=private", [lecture]),
            ($"videos?scope=findable&video_ids={hidden},{lecture},{lecture}", [lecture]),
            ("videos?q=okapi&scope=own_and_public", []),
            ("videos", []),
        ];
        foreach (var (path, expected) in lists)
        {
            Assert.Equal(expected, Ids(await SendAsync(_member, $"GET {path}")));
        }

        var course = await SendAsync(_member, $"GET videos?scope=shared&views=true&playlist_id={playlist}");
        Assert.Equal(
            ("1", "viewer", "Ada"),
            (At(course, "total"), At(course, "videos.0.role"), At(course, "videos.0.author.display_name"))
        );
        Assert.DoesNotMatch("\"(filename|views)\"", $"{course}");
        Assert.Equal([lecture], Ids(await SendAsync(_owner, $"GET videos?playlist_id={playlist}")));
        Assert.Empty(Ids(await SendAsync(_owner, "GET videos?scope=shared")));
        Assert.Equal([playlist], Ids(await SendAsync(_member, $"GET public/authors/{_owner.Id}"), "playlists"));

        await _store.ExecuteAsync("delete from group_members where user_id = $1", _member.Id);
        await SendAsync(_member, $"GET videos?playlist_id={playlist}", 404);
        await Assert.AllAsync(lists, async list => Assert.Empty(Ids(await SendAsync(_member, $"GET {list.Path}"))));
    }

    [Fact]
    public async Task A_search_finds_own_public_granted_and_spoken_videos_once_in_every_order()
    {
        Guid[] granted = [await TitledAsync("Tapir 10"), await TitledAsync("Tapir 9", "public"), await SpokenAsync("A tapir swims")];
        Guid[] all = [.. granted, await TitledAsync("Tapir 2", "internal"), await _store.UploadedAsync(_member.Id, name: "tapir.mp4")];
        await _store.FinishAsync(await _store.ClaimAsync());
        await GrantToClassAsync("playlist_id", await PlaylistAsync(null, granted));
        await GrantToClassAsync("video_id", granted[0]);
        foreach (var sort in (string[])["-created_at", "created_at", "title", "relevance"])
        {
            var request = $"GET videos?q=tapir&sort={sort}";
            var whole = Ids(await SendAsync(_member, request));
            Assert.Equal(all.Order(), whole.Order());
            var after = "";
            foreach (var id in whole)
            {
                var page = await SendAsync(_member, $"{request}&limit=1{after}");
                Assert.Equal((id, "5"), (Assert.Single(Ids(page)), At(page, "total")));
                after = page.TryGetProperty("next", out var next) ? $"&after={next}" : "";
            }
        }

        Assert.Equal("0.5", At(await SendAsync(_member, "GET videos?q=%22tapir+swims%22"), "videos.0.moments.0.start"));
        Assert.Empty(Ids(await SendAsync(_member, "GET videos?q=%22swims+tapir%22")));
    }

    [Fact]
    public async Task A_search_within_a_course_finds_only_what_the_viewer_has_opened()
    {
        var (titled, spoken) = (await TitledAsync("Lemur", "unlisted"), await SpokenAsync("Two lemurs"));
        await TitledAsync("Lemur", "public");
        var playlist = await PlaylistAsync("unlisted", spoken, titled, await ReadyAsync());
        var link = await ShareAsync(new { playlist_id = playlist });
        using var found = await _host.Http.SendAsync(HttpMethod.Get, "/api/v1/public/shared?q=lemur", ("X-Share-Link", link.Secret));
        var course = (await found.JsonAsync()).GetProperty("playlist");
        Assert.Equal([titled, spoken], Ids(course));
        Assert.Equal("Two \u0002lemurs\u0003", At(course.GetProperty("videos")[1], "moments.0.text"));

        var search = $"GET public/playlists/{playlist}?q=";
        Assert.Equal([titled], Ids(await SendAsync(_member, $"{search}lemur")));
        Assert.Empty(Ids(await SendAsync(_member, $"{search}!!")));
        await SendAsync(_member, search + new string('a', 201), 400);
        await GrantToClassAsync("playlist_id", playlist);
        Assert.Equal([titled, spoken], Ids(await SendAsync(_member, $"{search}lemur")));
        Assert.Contains("?token=", At(await SendAsync(_member, "GET videos?q=two+lemurs"), "videos.0.playback.hls"));
    }

    [Fact]
    public async Task Each_viewer_finds_the_courses_of_its_audience_by_their_current_title()
    {
        var video = await ReadyAsync();
        List<Guid> lists = [];
        foreach (var visibility in (string[])["public", "internal", "private", "private", "unlisted"])
        {
            lists.Add(await PlaylistAsync(visibility, video));
            await SendAsync(_owner, $"PATCH playlists/{lists[^1]}", 200, new { title = "Ökologie" });
        }

        await GrantToClassAsync("playlist_id", lists[2]);
        Assert.Equal([lists[0]], await FindAsync(_stranger, ""));
        Assert.Equal([lists[2], lists[1], lists[0]], await FindAsync(_member, ""));
        Assert.Equal([lists[2]], await FindAsync(_member, "scope=mine"));
        Assert.Equal([lists[1], lists[0]], await FindAsync(_member, "scope=others"));
        Assert.Equal([lists[3]], await FindAsync(_owner, $"limit=1&after={lists[4]}"));
        await SendAsync(_owner, $"PATCH playlists/{lists[0]}", 200, new { title = "Genetik" });
        Assert.Empty(await FindAsync(_stranger, ""));

        await _store.ExecuteAsync(
            """
            insert into channels (id, owner_id, title, visibility, latency, reconnect_seconds, slots, passthrough, is_rehearsal)
            values ('ch_hall', $1, 'Hörsaal', 'private', 'normal', 60, 1, false, false)
            """,
            _owner.Id
        );
        Assert.Equal("[]", At(await SendAsync(_member, "GET courses?q=horsaal"), "courses"));
        await GrantToClassAsync("channel_id", "ch_hall");
        Assert.EndsWith("/live/ch_hall", At(await SendAsync(_member, "GET courses?q=horsaal"), "courses.0.url"));

        static async Task<Guid[]> FindAsync(TestAccount account, string query) =>
            Ids(await SendAsync(account, $"GET courses?q=OKOLOG&{query}"), "courses");
    }

    [Fact]
    public async Task An_editor_finds_the_totals_of_a_course_and_a_viewer_does_not()
    {
        Guid[] videos = [await TitledAsync("=One"), await ReadyAsync(), await ReadyAsync()];
        var playlist = await PlaylistAsync("public", videos[..2]);
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        var keys = from video in videos from age in (int[])[0, 1, 40] select new ViewingKey(video, today.AddDays(-age), 1);
        var counts = keys.ToDictionary(key => key, _ => new ViewingCounts { Views = 2, WatchedMs = 3000 });
        await _host.Get<ViewingStore>().AddAsync(Guid.NewGuid(), 1, counts, Ct);
        var path = $"playlists/{playlist}/analytics?from={today.AddDays(-1):O}";
        await SendAsync(_member, $"GET {path}", 404);
        await GrantToClassAsync("playlist_id", playlist);
        await SendAsync(_member, $"GET {path}", 404);
        await GrantToClassAsync("playlist_id", playlist, "editor");

        var figures = await SendAsync(_member, $"GET {path}");
        Assert.Equal(("8", "12"), (At(figures, "total.views"), At(figures, "total.watch_seconds")));
        Assert.Equal(("4", "4"), (At(figures, "days.0.views"), At(figures, "videos.0.total.views")));
        Assert.Contains(
            $"{videos[0]},4,0,6,0,0,0,\"'=One\"",
            await _owner.Http.GetStringAsync($"/api/v1/{path}&format=csv&table=videos", Ct)
        );
        Assert.Equal("6", At(await SendAsync(_owner, "GET videos?views=True"), "videos.0.views"));
        Assert.Equal("6", At(await SendAsync(_member, "GET videos?scope=shared&views=true"), "videos.0.views"));
    }

    private async Task<Guid> TitledAsync(string title, string visibility = "private")
    {
        var video = await ReadyAsync(visibility);
        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { title });
        return video;
    }

    private async Task<Guid> SpokenAsync(string words)
    {
        var video = await ReadyAsync();
        using StringContent track = new($"WEBVTT\n\n00:00.500 --> 00:02.000\n{words}\n");
        using var stored = await _owner.Http.PutAsync($"/api/v1/videos/{video}/captions/en", track, Ct);
        stored.EnsureSuccessStatusCode();
        return video;
    }

    /// <summary>Grants a role to a new group of the member and the owner.</summary>
    private async Task GrantToClassAsync(string column, object id, string role = "viewer") =>
        await _store.ExecuteAsync(
            $"""
            with class as (insert into groups (id, name) values ($1, $1::text)),
            members as (insert into group_members (group_id, user_id, role) values ($1, $2, 'member'), ($1, $3, 'manager'))
            insert into grants (id, group_id, {column}, role) values ($1, $1, $4, $5)
            """,
            Guid.NewGuid(),
            _member.Id,
            _owner.Id,
            id,
            role
        );
}
