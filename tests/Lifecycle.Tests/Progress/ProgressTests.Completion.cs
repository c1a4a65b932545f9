using System.Text;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Groups;
using VideoPlatform.Client;
using VideoPlatform.Management.Progress;

namespace Lifecycle.Tests.Progress;

public sealed partial class ProgressTests
{
    [Fact]
    public async Task Only_what_is_played_with_the_notice_counts_for_the_teacher()
    {
        await WatchAsync(_first, (0, 100));
        Assert.Empty((await _pupil.Client.GetProgressAsync(playlistId: _course, ct: Ct)).Completions);
        await AskAsync();
        await WatchAsync(_second, (0, 100));
        Assert.False((await NoticeAsync(_pupil)).HasBegun);
        Assert.Equal(0, await RecordedAsync());
        Assert.Equal(0, (await CardAsync(_pupil)).Finished);

        await _pupil.Client.SwitchProgressAsync(false, Ct);
        Assert.False(await StudyAsync(_pupil, _first, 50));
        Assert.True(await StudyAsync(_pupil, _second, 100));
        await _pupil.Client.ClearProgressAsync(Ct);

        var learner = Assert.Single((await _teacher.Client.GetCompletionAsync(_course, ct: Ct)).Learners);
        Assert.Equal((_pupil.Email, _second), (learner.Email, Assert.Single(learner.Finished)));
        Assert.Equal([_second], Assert.Single((await _pupil.Client.GetProgressAsync(_first, ct: Ct)).Completions).Finished);
        Assert.Empty(await KeptAsync());
    }

    [Fact]
    public async Task A_teacher_who_does_not_manage_the_class_learns_only_of_those_who_have_begun()
    {
        var other = await PupilAsync();
        await _store.ExecuteAsync("update group_members set listed_name = '=Ada' where user_id = $1", other.Id);
        await AskAsync();
        await StudyAsync(_pupil, _first, 100);

        var list = await _teacher.Client.GetCompletionAsync(_course, ct: Ct);
        Assert.Equal((_pupil.Id, 1), (Assert.Single(list.Learners).UserId, list.Unnamed));

        await _class.Admin.ExpectAsync($"PUT {_class.Path}/members/{_teacher.Id}", new { role = "manager" }, "204");
        using MemoryStream csv = new();
        await _teacher.Client.DownloadCompletionAsync(_course, csv, Ct);
        var lines = Encoding.UTF8.GetString(csv.ToArray()).Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal("\uFEFFname,email,finished,\"Cells\",\"'=Genes\"", lines[0]);
        Assert.Equal([$"\"\",\"{_pupil.Email}\",1,1,0", $"\"'=Ada\",\"{other.Email}\",0,0,0"], lines[1..].Order(StringComparer.Ordinal));

        var path = $"GET playlists/{_course}/completion?limit=1";
        var next = (await _teacher.Http.ExpectAsync(path, null, "200")).Field("next");
        var rest = await _teacher.Http.ExpectAsync($"{path}&after={next}", null, "200");
        Assert.NotEqual(next, Assert.Single(rest.GetProperty("learners").EnumerateArray()).Field("user_id"));
        other.Http.Dispose();
    }

    [Fact]
    public async Task Sharing_by_id_reveals_no_address_even_after_a_play()
    {
        var stranger = await Person.UnverifiedAsync(_host);
        await _teacher.Http.ExpectAsync($"PUT playlists/{_course}/access/{stranger.Id}", new { role = "viewer" }, "200");
        await AskAsync();
        await StudyAsync(stranger, _first, 1);

        var learner = Assert.Single((await _teacher.Client.GetCompletionAsync(_course, ct: Ct)).Learners);
        Assert.Equal((stranger.Id, null), (learner.UserId, learner.Email));
        stranger.Http.Dispose();
    }

    [Fact]
    public async Task Stopping_deletes_the_record_and_a_page_of_the_former_request_adds_nothing()
    {
        await AskAsync();
        var former = await NoticeAsync(_pupil);
        await StudyAsync(_pupil, _first, 100);
        await AskAsync();
        Assert.Equal(1, await RecordedAsync());

        await _teacher.Client.StopCompletionAsync(_course, Ct);
        Assert.Null((await _teacher.Client.GetCompletionAsync(_course, ct: Ct)).AskedAt);
        await AskAsync();

        await RefusedAsync(_pupil, _first, former.RequestId, "403 forbidden");
        Assert.Equal(0, await RecordedAsync());
    }

    [Theory]
    [InlineData("DELETE groups/{class}/members/{pupil}")]
    [InlineData("DELETE groups/{class}")]
    [InlineData("DELETE playlists/{course}/access/{class}")]
    [InlineData("DELETE playlists/{course}")]
    public async Task Leaving_the_course_deletes_the_record_and_keeps_the_viewer_s_own_progress(string request)
    {
        await AskAsync();
        await StudyAsync(_pupil, _first, 100);
        await WatchAsync(_first, (0, 100));

        var route = request.Replace("{class}", $"{_class.Id}").Replace("{pupil}", $"{_pupil.Id}").Replace("{course}", $"{_course}");
        await _class.Admin.ExpectAsync(route, null, "204");

        Assert.Equal(0, await RecordedAsync());
        Assert.Equal([_first], await KeptAsync());
    }

    [Fact]
    public async Task A_suspension_and_a_change_between_two_of_the_course_s_groups_keep_the_record()
    {
        await AskAsync();
        await StudyAsync(_pupil, _first, 100);
        var other = (await _class.Admin.ExpectAsync("POST groups", new { name = $"{Guid.NewGuid()}" }, "201")).Field("id");
        await _class.Admin.ExpectAsync($"PUT playlists/{_course}/access/{other}", new { role = "viewer" }, "200");
        await _class.Admin.ExpectAsync($"PUT groups/{other}/members/{_pupil.Id}", new { role = "member" }, "204");
        await _class.Admin.ExpectAsync($"DELETE {_class.Path}/members/{_pupil.Id}", null, "204");
        await _class.Admin.ExpectAsync($"PATCH users/{_pupil.Id}", new { disabled = true }, "200");

        // As if a report had been saved while its sender was removed.
        await _store.ExecuteAsync("insert into completions values ($1, $2, $3, '', '{}', true)", _course, _teacher.Id, _first);
        await _host.Get<CompletionStore>().DeleteOfFormerMembersAsync(Ct);

        Assert.Equal(
            [_pupil.Id],
            await _store.QueryAsync("select user_id from completions where video_id = $1", row => row.GetGuid(0), _first)
        );
    }

    [Fact]
    public async Task Completion_needs_a_group_and_concerns_only_its_learners_and_the_course_s_videos()
    {
        var alone = await _teacher.Client.CreatePlaylistAsync(new("Mine"), Ct);
        await _teacher.Http.ExpectAsync($"PUT playlists/{alone.Id}/completion", null, "400 invalid-field");
        await AskAsync();
        var request = (await NoticeAsync(_pupil)).RequestId;

        Assert.Empty((await _class.Manager.Client.GetProgressAsync(playlistId: _course, ct: Ct)).Completions);
        await RefusedAsync(_class.Manager, _first, request, "403 forbidden");
        await RefusedAsync(_teacher, _first, request, "403 forbidden");
        await RefusedAsync(_pupil, await LectureAsync("Elsewhere"), request, "404 unknown-video");
        Assert.Equal(0, await RecordedAsync());
    }

    private Task AskAsync() => _teacher.Client.AskForCompletionAsync(_course, Ct);

    private async Task<CompletionNoticeInfo> NoticeAsync(Person pupil) =>
        Assert.Single((await pupil.Client.GetProgressAsync(playlistId: _course, ct: Ct)).Completions);

    /// <returns>Whether it is finished.</returns>
    private async Task<bool> StudyAsync(Person pupil, Guid video, int seconds)
    {
        var request = (await NoticeAsync(pupil)).RequestId;
        return (await pupil.Client.RecordCompletionAsync(_course, video, request, new(100, [new(0, seconds)]), Ct)).IsFinished;
    }

    private async Task RefusedAsync(Person sender, Guid video, Guid requestId, string expected) =>
        await sender.Http.ExpectAsync(
            $"POST playlists/{_course}/completion/{video}",
            new
            {
                requestId,
                duration = 100,
                played = new[] { new { start = 0, end = 100 } },
            },
            expected
        );

    private Task<int> RecordedAsync() => _store.ScalarAsync<int>("select count(*)::int from completions where playlist_id = $1", _course);
}
