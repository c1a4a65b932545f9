using System.Text.Json;
using Lifecycle.Store.Database;
using Lifecycle.Tests.Access;
using Microsoft.Extensions.Hosting;
using Testing.Lti;
using VideoPlatform.Data;
using VideoPlatform.Management;
using VideoPlatform.Management.Lti;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Theory]
    [InlineData(200, """[{"userId":"pupil","resultScore":8,"resultMaximum":10}]""", "kept")]
    [InlineData(200, """[{"userId":"pupil","resultScore":"0.4"}]""", "kept")]
    [InlineData(200, """[null,{"userId":"other","resultScore":1},{"userId":"pupil","resultScore":1,"resultMaximum":0}]""", "sent")]
    [InlineData(403, "", "sent")]
    [InlineData(404, "", "sent")]
    [InlineData(503, "", "retried")]
    public async Task A_learner_whose_records_were_lost_keeps_a_higher_grade(int status, string results, string expected)
    {
        _lms.Grades = (status, results);

        await PlayAsync(await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true)), _video, 0, 40);

        await Poll.UntilAsync(
            () => shared.Store.ScalarAsync<bool>("select sent_at is not null from lti_scores"),
            Timely.Within(10),
            "the attempt"
        );
        var unsent = await shared.Store.ScalarAsync<bool>("select due is null from lti_scores") ? "kept" : "retried";
        Assert.Equal(expected, _lms.Scores.IsEmpty ? unsent : "sent");
    }

    [Fact]
    public async Task A_higher_score_is_newer_than_the_grade_and_only_a_full_one_is_an_attempt_in_Canvas()
    {
        _lms.Dialect = LmsDialect.Canvas;
        await PlayAsync(await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true)), _video, 0, 40);
        await SettleAsync();
        var first = _lms.LastScoreTime;
        Assert.Contains("\"new_submission\":false", _lms.LastScore!.ToJsonString());

        await shared.Store.ExecuteAsync("update lti_scores set percent = 100, due = now(), lease_token = null");

        await Poll.UntilAsync(() => _lms.Scores.Count == 2, Timely.Within(10), "the full score");
        Assert.True(_lms.LastScoreTime > first);
        Assert.Contains("\"new_submission\":true", _lms.LastScore.ToJsonString());
    }

    [Theory]
    [InlineData(LmsDialect.Moodle)]
    [InlineData(LmsDialect.Canvas)]
    public async Task A_teachers_grade_stays_even_when_the_score_passes_it(LmsDialect dialect)
    {
        _lms.Dialect = dialect;
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true));
        await PlayAsync(pupil, _video, 0, 40);
        Assert.Equal(40, await GradeAsync());

        _lms.Gradebook[("a", "pupil")] = new(60, IsTeachers: true);
        foreach (var watched in (int[])[60, 61, 100])
        {
            await PlayAsync(pupil, _video, 0, watched);
            Assert.Equal(60, await GradeAsync());
        }

        _lms.Grades = (403, "");
        await OpenAsync(pupil);
        await Poll.UntilAsync(
            () => shared.Store.ScalarAsync<bool>("select error is not null from lti_scores"),
            Timely.Within(10),
            "the read"
        );
        _lms.Grades = null;
        await SettleAsync();
        Assert.Single(_lms.Scores);
        Assert.True((await WatchAsync(pupil, _video, 1)).GetProperty("is_overridden").GetBoolean());
        _lms.Gradebook[("a", "pupil")] = new(40); // Moodle shows our score again once the override is removed
        await OpenAsync(pupil);
        Assert.Equal(100, await GradeAsync());
    }

    [Fact]
    public async Task A_grade_stays_ours_when_a_teacher_scales_its_column_in_Moodle()
    {
        _lms.Dialect = LmsDialect.Moodle;
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true));
        await PlayAsync(pupil, _video, 0, 40);
        await SettleAsync();

        _lms.Gradebook[("a", "pupil")] = _lms.Gradebook[("a", "pupil")] with { Percent = 4 };
        await PlayAsync(pupil, _video, 0, 70);

        Assert.Equal(70, await GradeAsync());
    }

    [Fact]
    public async Task A_reset_is_noticed_for_a_score_that_was_never_read_but_not_while_the_last_release_runs()
    {
        var link = await LinkAsync(isGraded: true);
        await PlayAsync(await LaunchAsync("pupil", "a", link), _video, 0, 100);
        await SettleAsync();
        await shared.Store.ExecuteAsync("update lti_platforms set hides_grades = false"); // as the upgrade leaves it
        _lms.Dialect = LmsDialect.Moodle;
        _lms.Reset();
        var pupil = await LaunchAsync("pupil", "a", link);

        await using (var older = await _host.Get<LifecycleDatabase>().Source.OpenConnectionAsync(Ct))
        {
            await older.ExecuteAsync("begin; set local application_name = 'videoplatform/Upload.Api'", [], Ct);
            await OpenAsync(pupil);
            Assert.True(await shared.Store.ScalarAsync<bool>("select due is null and percent = 100 from lti_scores"));
            await older.ExecuteAsync("rollback", [], Ct);
        }

        _lms.Grades = (503, "");
        await OpenAsync(pupil);
        await PlayAsync(pupil, _video, 0, 10);
        await Poll.UntilAsync(
            () => shared.Store.ScalarAsync<bool>("select error is not null from lti_scores"),
            Timely.Within(10),
            "the outage"
        );
        _lms.Grades = null;
        Assert.Equal(10, await GradeAsync());
    }

    [Fact]
    public async Task A_score_that_one_column_has_hidden_is_sent_again_after_an_hour()
    {
        (_lms.Dialect, _lms.Grades) = (LmsDialect.Moodle, (200, "[]"));
        var link = await LinkAsync(isGraded: true);
        var pupil = await LaunchAsync("pupil", "a", link);
        await PlayAsync(pupil, _video, 0, 100);
        await SettleAsync();
        _lms.Grades = null;
        _lms.Reset();
        await PlayAsync(await LaunchAsync("classmate", "a", link), _video, 0, 10);
        await SettleAsync();

        await shared.Store.ExecuteAsync("update lti_scores set sent_at = sent_at - interval '61 minutes'");
        await OpenAsync(pupil);

        Assert.Equal(100, await GradeAsync());
    }

    [Fact]
    public async Task A_score_whose_response_was_lost_is_not_taken_for_a_teachers()
    {
        (_lms.Dialect, _lms.LosesResponses) = (LmsDialect.Canvas, true);
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true));
        await PlayAsync(pupil, _video, 0, 40);
        await Poll.UntilAsync(
            () => shared.Store.ScalarAsync<bool>("select error is not null from lti_scores"),
            Timely.Within(10),
            "the loss"
        );

        _lms.LosesResponses = false;
        await PlayAsync(pupil, _video, 0, 70);

        Assert.Equal(70, await GradeAsync());
    }

    [Fact]
    public async Task What_is_watched_during_an_outage_after_a_reset_counts()
    {
        _lms.Dialect = LmsDialect.Moodle;
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true));
        await PlayAsync(pupil, _video, 0, 100);
        await SettleAsync();

        _lms.Reset();
        _lms.Grades = (503, "");
        await OpenAsync(pupil);
        await PlayAsync(pupil, _video, 20, 30);
        await Poll.UntilAsync(
            () => shared.Store.ScalarAsync<bool>("select error is not null from lti_scores"),
            Timely.Within(10),
            "the outage"
        );
        _lms.Grades = null;

        Assert.Equal(10, await GradeAsync());
    }

    [Theory]
    [InlineData(null)]
    [InlineData(200)]
    [InlineData(403)]
    public async Task A_platform_that_shows_no_grades_resets_nothing_and_the_admin_is_told(int? status)
    {
        _lms.Grades = status is { } given ? (given, "[]") : null;
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true));
        await PlayAsync(pupil, _video, 0, 40);
        await SettleAsync();
        await OpenAsync(pupil);
        await SettleAsync();
        await PlayAsync(pupil, _video, 40, 50);
        await SettleAsync();

        Assert.Equal([40, 50], _lms.Scores.Select(each => each.Score));
        var platform = await PlatformAsync();
        Assert.True(platform.GetProperty("hides_grades").GetBoolean());
        Assert.Equal(
            status == 200 ? ["hidden"] : [],
            platform.GetProperty("refusals").EnumerateArray().Select(each => each.Field("cause"))
        );
    }

    [Fact]
    public async Task A_grade_goes_on_rising_with_other_content_in_a_copy_with_grades_and_after_a_restore()
    {
        _lms.Dialect = LmsDialect.Canvas;
        var playlist = (await _owner.ExpectAsync("POST playlists", new { title = "Week 1", video_ids = new[] { _video } }, "201")).Field(
            "id"
        );
        await PlayAsync(await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true, "playlist", playlist)), _video, 0, 40);
        await SettleAsync();

        await _owner.ExpectAsync($"DELETE playlists/{playlist}", null, "204");
        var link = await LinkAsync(isGraded: true);
        var pupil = await LaunchAsync("pupil", "a", link);
        await PlayAsync(pupil, _video, 40, 50);
        Assert.Equal(50, await GradeAsync());

        _lms.Gradebook[("b", "pupil")] = new(50);
        await PlayAsync(await LaunchAsync("pupil", "b", link, "a"), _video, 0, 60);
        Assert.Equal(60, await GradeAsync("b"));

        _lms.Gradebook[("a", "pupil")] = new(70); // sent after the backup
        await using var connection = await _host.Get<LifecycleDatabase>().Source.OpenConnectionAsync(Ct);
        await connection.RaiseAsync(TableEvent.Restore, [], Ct);
        await PlayAsync(pupil, _video, 50, 60);
        Assert.Equal(70, await GradeAsync());
        await PlayAsync(pupil, _video, 60, 80);
        Assert.Equal(80, await GradeAsync());
    }

    [Theory]
    [InlineData(LmsDialect.Moodle, "teacher", "preview")]
    [InlineData(LmsDialect.Canvas, "pupil", "person")]
    public async Task A_refusal_names_its_course_and_cause_and_expires(LmsDialect dialect, string person, string cause)
    {
        _lms.Dialect = dialect;
        _lms.Ungraded.Add(person);
        var claims = _lms.ClaimsOf("pupil", "a", await LinkAsync(isGraded: true));
        claims["sub"] = person;
        var launch = await LaunchAsync(claims);
        await PlayAsync(launch, _video, 0, 40);
        await SettleAsync();

        var refusal = Assert.Single((await PlatformAsync()).GetProperty("refusals").EnumerateArray());
        Assert.Matches($"^Biology <a> .* {cause} 1$", $"{refusal.Field("course")} {refusal.Field("cause")} {refusal.Field("count")}");
        await shared.Store.ExecuteAsync("update lti_scores set sent_at = sent_at - interval '25 hours'");
        Assert.DoesNotContain("responded", $"{await PlatformAsync()}");

        _lms.Ungraded.Clear();
        await OpenAsync(launch);
        await SettleAsync();
        Assert.Equal(40, _lms.Gradebook[("a", person)].Percent);
    }

    [Fact]
    public async Task A_column_that_the_teacher_adds_in_the_platform_is_graded_and_the_learner_is_told_first()
    {
        var link = await LinkAsync();
        Assert.Equal("False", (await OpenAsync(await LaunchAsync("pupil", "a", link))).Field("is_graded"));

        _lms.LinksWithoutColumn.Clear();
        var pupil = await LaunchAsync("pupil", "a", link);
        Assert.Equal("True", (await OpenAsync(pupil)).Field("is_graded"));
        await WatchAsync(pupil, _video, 1);
        Assert.Equal(0, await shared.Store.ScalarAsync<long>("select count(*) from lti_scores"));

        await PlayAsync(pupil, _video, 0, 30);
        Assert.Equal(30, await GradeAsync());
        Assert.Equal("True", (await OpenAsync(await LaunchAsync("teacher", "a"))).Field("suggests_grade"));
    }

    /// <summary>Sends all that is due or waits.</summary>
    private Task SettleAsync() =>
        Poll.UntilAsync(
            async () =>
            {
                // A lease ends within a minute, and no retry that is hastened here waits that long.
                await shared.Store.ExecuteAsync(
                    "update lti_scores set due = now() where attempts = 0 and due is not null or due < now() + interval '45 seconds'"
                );
                await _host.Get<IEnumerable<IHostedService>>().OfType<DueWork<ClaimedScore>>().Single().PassAsync(Ct);
                return await shared.Store.ScalarAsync<bool>("select not exists (select from lti_scores where due is not null)");
            },
            Timely.Within(10),
            "the scores"
        );

    private async Task<double?> GradeAsync(string course = "a")
    {
        await SettleAsync();
        return _lms.Gradebook.GetValueOrDefault((course, "pupil"))?.Percent;
    }

    private async Task<JsonElement> PlatformAsync() =>
        Assert.Single((await _admin.ExpectAsync("GET lti/platforms", null, "200")).GetProperty("platforms").EnumerateArray());
}
