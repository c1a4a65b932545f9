using Lifecycle.Store.Live;
using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Retention;

public sealed partial class SchoolYearTests
{
    [Fact]
    public async Task A_deleted_course_grants_nothing_and_comes_back_with_its_class_its_link_and_what_was_finished()
    {
        var secret = (await _teacher.Http.ExpectAsync("POST share-links", new { playlist_id = _course }, "201")).Field("url").Split('#')[1];
        await _teacher.Client.AskForCompletionAsync(_course, Ct);
        var request = (await _pupil.Client.GetProgressAsync(playlistId: _course, ct: Ct)).Completions[0].RequestId;
        await _pupil.Client.RecordCompletionAsync(_course, _lecture, request, new(9, [new(0, 9)]), Ct);
        Assert.Equal([_class.Name], (await _teacher.Client.PreviewDeletionAsync("playlist", [$"{_course}"], Ct)).Groups);

        await _teacher.Client.DeletePlaylistAsync(_course, Ct);

        Assert.Equal((false, false), (await CanWatchAsync(_pupil, _lecture), await OpensAsync(secret)));
        var entry = await _teacher.Client.ListTrashAsync(ct: Ct).SingleAsync(Ct);
        Assert.Equal(("playlist", "Biology", 30), (entry.Kind, entry.Title, (entry.Until - entry.DeletedAt).Days));
        await _pupil.Http.ExpectAsync($"POST trash/{_course}/restore", null, "404 unknown-trash-entry");
        await _pupil.Http.ExpectAsync($"DELETE trash/{_course}", null, "404 unknown-trash-entry");

        await _teacher.Client.RestoreFromTrashAsync(entry.Id, Ct);

        Assert.Equal((true, true), (await CanWatchAsync(_pupil, _lecture), await OpensAsync(secret)));
        Assert.Equal([_lecture], (await _teacher.Client.GetCompletionAsync(_course, ct: Ct)).Learners.Single().Finished);
        Assert.Empty(await _teacher.Client.ListTrashAsync(ct: Ct).ToListAsync(Ct));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task A_grant_returns_once_both_its_course_and_its_class_are_back(bool deletesCourseFirst, bool restoresCourseFirst)
    {
        string[] both = [$"playlists/{_course}", _class.Path];
        foreach (var path in deletesCourseFirst ? both : both.Reverse())
        {
            await _admin.Http.ExpectAsync($"DELETE {path}", null, "204");
        }

        foreach (var path in restoresCourseFirst ? both : both.Reverse())
        {
            Assert.False(await CanWatchAsync(_pupil, _lecture));
            await _admin.Client.RestoreFromTrashAsync(path.Split('/')[1], Ct);
        }

        Assert.True(await CanWatchAsync(_pupil, _lecture));
    }

    [Fact]
    public async Task A_grant_and_a_link_that_are_revoked_in_the_trash_do_not_return()
    {
        var link = await _teacher.Http.ExpectAsync("POST share-links", new { playlist_id = _course }, "201");
        await _admin.Client.DeleteGroupAsync(_class.Id, Ct);
        await _teacher.Http.ExpectAsync($"DELETE playlists/{_course}/access/{_class.Id}", null, "204");
        await _teacher.Client.DeletePlaylistAsync(_course, Ct);
        await _teacher.Http.ExpectAsync($"DELETE share-links/{link.Field("id")}", null, "204");

        await _teacher.Client.RestoreFromTrashAsync($"{_course}", Ct);
        await _admin.Client.RestoreFromTrashAsync($"{_class.Id}", Ct);

        Assert.Equal((false, false), (await CanWatchAsync(_pupil, _lecture), await OpensAsync(link.Field("url").Split('#')[1])));
    }

    [Fact]
    public async Task A_group_frees_its_name_and_returns_without_members_from_single_sign_on()
    {
        var (claimed, offer) = (await PersonAsync(), await _class.OfferAsync(AccessSteps.NewEmail()));
        await _store.ExecuteAsync(
            "insert into group_members (group_id, user_id, role, by_sso) values ($1, $2, 'member', true)",
            _class.Id,
            claimed.Id
        );
        Assert.Equal(["Biology"], (await _admin.Client.PreviewDeletionAsync("group", [$"{_class.Id}"], Ct)).Playlists);
        Assert.Empty((await _teacher.Client.PreviewDeletionAsync("group", [$"{_class.Id}"], Ct)).Playlists);

        await _admin.Client.DeleteGroupAsync(_class.Id, Ct);
        await _class.JoinAsync(offer, "404 unknown-link");
        var namesake = (await _admin.Http.ExpectAsync("POST groups", new { name = _class.Name }, "201")).Field("id");
        await _admin.Http.ExpectAsync($"POST trash/{_class.Id}/restore", null, "409 group-name-taken");
        await _admin.Http.ExpectAsync($"DELETE groups/{namesake}", null, "204");
        await _admin.Client.RestoreFromTrashAsync($"{_class.Id}", Ct);

        Assert.Equal((true, false), (await CanWatchAsync(_pupil, _lecture), await CanWatchAsync(claimed, _lecture)));
        await _class.JoinAsync(offer, "200");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_channel_returns_with_its_key_and_its_link_unless_a_suspension_has_revoked_them(bool isSuspended)
    {
        var (channels, (id, recording)) = (_host.Get<ChannelStore>(), await ChannelAsync());
        var secret = (await _teacher.Http.ExpectAsync("POST share-links", new { channel_id = id }, "201")).Field("url").Split('#')[1];
        var before = await channels.DeleteAsync(id, Ct);
        await _teacher.Client.DeletePlaylistAsync(_course, Ct);
        Assert.False(await CanWatchAsync(_pupil, recording));
        await _admin.Client.UpdateUserAsync(_teacher.Id, disabled: isSuspended, ct: Ct);

        await _admin.Client.RestoreFromTrashAsync(id, Ct);
        await _admin.Client.RestoreFromTrashAsync($"{_course}", Ct);

        var after = await channels.FindAsync(id, Ct);
        Assert.Equal(before!.Settings, after!.Settings);
        Assert.Equal((!isSuspended, !isSuspended), (before.KeySalt == after.KeySalt, await OpensAsync(secret)));
        Assert.True(await CanWatchAsync(_pupil, recording));
    }

    [Fact]
    public async Task What_an_admin_has_deleted_is_not_in_its_owner_s_trash()
    {
        await _admin.Client.DeletePlaylistAsync(_course, Ct);
        await _admin.Client.DeleteVideoAsync(_lecture, Ct);

        Assert.Empty(await _teacher.Client.ListTrashAsync(ct: Ct).ToListAsync(Ct));
        await _teacher.Http.ExpectAsync($"POST trash/{_course}/restore", null, "404 unknown-trash-entry");
        await _teacher.Http.ExpectAsync($"DELETE trash/{_lecture}", null, "404 unknown-trash-entry");
        var first = await _admin.Http.ExpectAsync($"GET trash?limit=1&owner={_teacher.Email}", null, "200");
        var second = await _admin.Http.ExpectAsync($"GET trash?limit=1&after={first.Field("next")}", null, "200");
        Assert.Equal([$"{_lecture}", $"{_course}"], new[] { first, second }.Select(page => page.GetProperty("entries")[0].Field("id")));
    }

    [Fact]
    public async Task The_last_page_of_the_trash_has_no_next_and_a_malformed_position_is_refused()
    {
        await _teacher.Client.DeletePlaylistAsync(_course, Ct);
        await _teacher.Client.DeleteVideoAsync(_lecture, Ct);

        var first = await _teacher.Http.ExpectAsync("GET trash?limit=1", null, "200");
        var last = await _teacher.Http.ExpectAsync($"GET trash?limit=1&after={first.Field("next")}", null, "200");

        Assert.Equal([1, 1], new[] { first, last }.Select(page => page.GetProperty("entries").GetArrayLength()));
        Assert.False(last.TryGetProperty("next", out _));
        foreach (var query in (string[])[$"after={_course}", $"after={long.MaxValue}.{_course}", "limit=0"])
        {
            await _teacher.Http.ExpectAsync($"GET trash?{query}", null, "400 invalid-field");
        }
    }

    [Fact]
    public async Task An_entry_keeps_its_deadline_when_the_period_is_shortened()
    {
        await _teacher.Client.DeleteVideoAsync(_lecture, Ct);
        await _teacher.Client.DeletePlaylistAsync(_course, Ct);
        await _admin.Client.UpdateRetentionAsync(new(TrashDays: 0), Ct);
        await _admin.Client.DeleteGroupAsync(_class.Id, Ct);

        await PassAsync(29);
        Assert.Equal((2, true), (await _admin.Client.ListTrashAsync(ct: Ct).CountAsync(Ct), await HasFileAsync(_lecture)));
        await PassAsync(1);
        Assert.Equal((0, false), (await _store.ScalarAsync<long>("select count(*) from trashed_rows"), await HasFileAsync(_lecture)));
    }

    [Fact]
    public async Task The_trash_counts_as_far_as_it_exceeds_the_quota()
    {
        Guid[] videos = [_lecture, await LectureAsync(_teacher), await LectureAsync(_teacher)];
        await _admin.Client.SetStorageQuotaAsync(_teacher.Id, 15, Ct);
        await Assert.AllAsync(videos, video => _teacher.Client.DeleteVideoAsync(video, Ct));

        var upload = new { filename = "a.mp4", total_size = 10 };
        Assert.Contains("The trash is larger", (await _teacher.Http.TryAsync("POST uploads/initiate", upload)).Body.Field("detail"));
        await _teacher.Client.DeleteFromTrashAsync($"{_lecture}", Ct);
        await _teacher.Http.ExpectAsync("POST uploads/initiate", upload, "201");
    }

    [Fact]
    public async Task Only_the_owner_s_own_file_of_the_same_name_and_size_is_a_duplicate()
    {
        Assert.Equal(_lecture, (await _teacher.Client.FindDuplicatesAsync("cells.mp4", 10, Ct)).Single().Id);
        Assert.Empty(await _teacher.Client.FindDuplicatesAsync("cells.mp4", 11, Ct));
        Assert.Empty(await _admin.Client.FindDuplicatesAsync("cells.mp4", 10, Ct));
        await _teacher.Client.DeleteVideoAsync(_lecture, Ct);
        Assert.Empty(await _teacher.Client.FindDuplicatesAsync("cells.mp4", 10, Ct));
    }

    private async Task<bool> OpensAsync(string secret)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, "/api/v1/public/shared") { Headers = { { "X-Share-Link", secret } } };
        using var response = await _host.Http.SendAsync(request, Ct);
        return response.IsSuccessStatusCode;
    }
}
