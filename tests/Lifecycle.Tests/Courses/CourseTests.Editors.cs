using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    [Fact]
    public async Task An_editor_changes_details_in_their_own_name_but_not_the_audience()
    {
        var video = await ReadyAsync();
        await _store.GrantAsync("video", video, _member.Id, "editor");

        var changed = await SendAsync(_member, $"PATCH videos/{video}", 200, new { title = "Mitosis", visibility = "private" });
        Assert.Equal(("Mitosis", "editor"), (At(changed, "title"), At(changed, "role")));
        const string Actor = "select actor_id from audit_log where resource_id = $1::text order by id desc limit 1";
        Assert.Equal(_member.Id, await _store.ScalarAsync<Guid>(Actor, video));
        await SendAsync(_member, $"PATCH videos/{video}", 403, new { visibility = "public" });
        await SendAsync(_member, $"PATCH videos/{video}", 403, new { allow_download = true });
        await SendAsync(_member, $"PUT videos/{video}/trim", 403, new { start = 1, remove_older = true });
        await SendAsync(_member, "POST share-links", 403, new { video_id = video });
        var batch = await SendAsync(_member, "POST videos/batch", 200, new { ids = new[] { video }, action = "delete" });
        Assert.Equal("403", At(batch, "results.0.status"));

        await _store.ExecuteAsync("update users set role = 'viewer' where id = $1", _member.Id);
        await SendAsync(_member, $"DELETE videos/{video}/chapters", 404);
        Assert.Equal("viewer", At(await SendAsync(_member, $"GET public/videos/{video}"), "role"));
    }

    [Fact]
    public async Task Only_its_owner_can_put_a_video_before_a_playlist_s_audience_and_can_always_take_it_back()
    {
        var (lecture, exam, own, diary) = (
            await ReadyAsync(),
            await ReadyAsync(),
            await ReadyAsync(owner: _member),
            await ReadyAsync(owner: _member)
        );
        var (course, pupil) = (await PlaylistAsync(null, lecture), await SignedInAsync());
        await _store.GrantAsync("playlist", course, _member.Id, "editor");
        await _store.GrantAsync("playlist", course, pupil.Id, "viewer");
        await _store.GrantAsync("video", exam, _member.Id, "editor");

        await AddAsync(_member, exam, 400);
        await AddAsync(_owner, diary, 400);
        await SendAsync(_member, "POST playlists", 400, new { title = "Mine", video_ids = new[] { lecture } });
        await AddAsync(_member, own, 200);
        await SendAsync(_owner, "POST playlists", 400, new { title = "Other", video_ids = new[] { own } });
        await SendAsync(_member, $"PATCH playlists/{course}", 200, new { video_ids = new[] { own, lecture } });
        await SendAsync(_member, $"PATCH playlists/{course}", 403, new { video_ids = new[] { own } });
        await SendAsync(_member, $"PATCH playlists/{course}", 403, new { visibility = "public" });
        Assert.Equal([own, lecture], Ids(await SendAsync(pupil, $"GET public/playlists/{course}")));
        Assert.Equal([course], Ids(await SendAsync(_member, "GET playlists?scope=editable"), "playlists"));
        Assert.Empty(Ids(await SendAsync(pupil, "GET playlists?scope=editable"), "playlists"));
        await SendAsync(_owner, $"PATCH videos/{own}", 200, new { title = "Lab" });
        await SendAsync(_owner, $"DELETE videos/{own}", 403);

        await _store.ExecuteAsync("delete from group_members where user_id = $1", _member.Id);
        await SendAsync(pupil, $"GET public/videos/{own}");
        await SendAsync(_member, $"DELETE playlists/{course}/videos/{lecture}", 404);
        await SendAsync(_member, $"DELETE playlists/{course}/videos/{own}", 204);
        await SendAsync(pupil, $"GET public/videos/{own}", 404);
        await AddAsync(_owner, own, 400);

        Task AddAsync(TestAccount account, Guid video, int status) =>
            SendAsync(account, $"POST playlists/{course}/videos", status, new { video_ids = new[] { video } });
    }

    [Fact]
    public async Task A_shared_course_stays_whole_through_a_restore_and_the_transfer_of_both_owners()
    {
        var (lecture, own) = (await ReadyAsync(), await ReadyAsync(owner: _member));
        var (course, pupil, admin) = (await PlaylistAsync(null, lecture), await SignedInAsync(), await TestAccount.AdminAsync(_host, Ct));
        await _store.GrantAsync("playlist", course, _member.Id, "editor");
        await _store.GrantAsync("playlist", course, pupil.Id, "viewer");

        await SendAsync(_owner, $"DELETE videos/{lecture}", 204);
        await SendAsync(pupil, $"GET public/videos/{lecture}", 404);
        await SendAsync(_member, $"PATCH playlists/{course}", 200, new { video_ids = new[] { own } });
        await SendAsync(_owner, $"POST videos/{lecture}/restore");
        foreach (var leaver in (TestAccount[])[_member, _owner])
        {
            await SendAsync(admin, $"POST users/{leaver.Id}/transfer", 200, new { to = (await SignedInAsync()).Id });
            Assert.Equal([own, lecture], Ids(await SendAsync(pupil, $"GET public/playlists/{course}")));
        }
    }

    [Fact]
    public async Task Grants_open_no_rehearsal_and_no_unpublished_recording()
    {
        var channel = await ChannelAsync();
        var shown = await RecordingAsync(channel, isRehearsal: false, isPrivate: false);
        Guid[] hidden = [await RecordingAsync(channel, true, false), await RecordingAsync(channel, false, true)];
        var season = await PlaylistAsync(null, shown, hidden[1]);
        await _store.GrantAsync("channel", channel, _member.Id, "viewer");
        Assert.Equal([shown], Ids(await SendAsync(_member, $"GET public/channels/{channel}"), "recordings"));

        await _store.GrantAsync("playlist", season, _member.Id, "editor");
        Assert.Equal([shown], Ids(await SendAsync(_member, $"GET playlists/{season}")));
        await Assert.AllAsync(hidden, video => SendAsync(_member, $"GET public/videos/{video}", 404));
    }
}
