using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task The_watched_share_of_a_playlist_arrives_after_an_outage()
    {
        var second = await VideoAsync(_ownerId);
        var playlist = await _owner.ExpectAsync("POST playlists", new { title = "Week 1", video_ids = new[] { _video, second } }, "201");
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true, "playlist", playlist.Field("id")));
        Assert.Equal("Week 1", $"{_lms.LastItem!["lineItem"]!["label"]}");
        _lms.RefusesScores = true;

        Assert.Equal(20, await PlayAsync(pupil, _video, 0, 40));
        await _host.RunDueAsync();
        await Poll.UntilAsync(
            async () => $"{await _admin.ExpectAsync("GET lti/platforms", null, "200")}".Contains("responded with 503"),
            Timely.Within(10),
            "the failure"
        );
        Assert.Equal(30, await PlayAsync(pupil, _video, 20, 60));
        _lms.RefusesScores = false;
        await shared.Store.ExecuteAsync("update lti_scores set due = due - interval '10 seconds'");
        await _host.RunDueAsync();
        await Poll.UntilAsync(() => _lms.Scores.Contains(("a", "pupil", 30, "InProgress")), Timely.Within(10), "the retry");

        await Task.WhenAll(PlayAsync(pupil, _video, 60, 100), PlayAsync(pupil, second, 0, 100));
        await Poll.UntilAsync(() => _lms.Scores.Contains(("a", "pupil", 100, "Completed")), Timely.Within(10), "the full score");
    }

    [Fact]
    public async Task Only_learners_of_a_graded_link_are_recorded_until_their_account_or_course_is_deleted()
    {
        var (graded, plain) = (await LinkAsync(isGraded: true), await LinkAsync());
        Assert.Null(_lms.LastItem!["lineItem"]);
        foreach (var (person, course, link) in new[] { ("pupil", "a", plain), ("teacher", "a", graded), ("pupil", "b", graded) })
        {
            var launch = await LaunchAsync(person, course, link);
            await launch.ExpectAsync("POST lti/session/progress", new { video_id = _video, parts = new string('1', 100) }, "403 forbidden");
        }

        var pupil = await LaunchAsync("pupil", "a", graded);
        await pupil.ExpectAsync("POST lti/session/progress", new { video_id = _video, parts = "1" }, "400 invalid-field");
        await pupil.ExpectAsync(
            "POST lti/session/progress",
            new { video_id = _ownerId, parts = new string('1', 100) },
            "404 unknown-video"
        );
        await PlayAsync(pupil, _video, 0, 10);
        await PlayAsync(await LaunchAsync("classmate", "a", graded), _video, 0, 10);
        Assert.Equal(2, await CountAsync());

        await _admin.ExpectAsync($"DELETE users/{await AccountOfAsync("pupil")}", null, "204");
        Assert.Equal(1, await CountAsync());
        await _admin.ExpectAsync($"DELETE groups/{await shared.Store.ScalarAsync<Guid>("select group_id from lti_scores")}", null, "204");
        Assert.Equal(0, await CountAsync());

        Task<long> CountAsync() => shared.Store.ScalarAsync<long>("select count(*) from lti_scores");
    }

    private static async Task<int> PlayAsync(HttpClient launch, Guid videoId, int from, int to)
    {
        var parts = new string('0', from).PadRight(to, '1').PadRight(100, '0');
        return (await launch.ExpectAsync("POST lti/session/progress", new { videoId, parts }, "200")).GetProperty("percent").GetInt32();
    }
}
