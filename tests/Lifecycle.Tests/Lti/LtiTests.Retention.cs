using Lifecycle.Tests.Access;
using Testing.Lti;
using VideoPlatform.Management.YearEnd;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Theory]
    [InlineData("playlists")]
    [InlineData("groups")]
    public async Task A_link_and_its_grade_return_from_the_trash(string kind)
    {
        _lms.Dialect = LmsDialect.Moodle;
        var video = await LectureAsync(40);
        var playlist = (await _owner.ExpectAsync("POST playlists", new { title = "Week 1", video_ids = new[] { video } }, "201")).Field(
            "id"
        );
        var link = await LinkAsync(isGraded: true, "playlist", playlist);
        await WatchAsync(await ReturnAsync(), video, 40, (0, 20));
        Assert.Equal(50, await GradeAsync());
        var use = (await _admin.ExpectAsync($"GET lti/uses?owner={_ownerId}", null, "200")).GetProperty("uses")[0];
        var id = kind == "groups" ? use.Field("course_id") : playlist;

        await _admin.ExpectAsync($"DELETE {kind}/{id}", null, "204");
        await _admin.ExpectAsync($"POST trash/{id}/restore", null, "204");

        await WatchAsync(await ReturnAsync(), video, 40, (20, 30));
        Assert.Equal(75, await GradeAsync());

        async Task<HttpClient> ReturnAsync()
        {
            var launch = await LaunchAsync("pupil", "a", link);
            Assert.Equal("active", (await OpenAsync(launch)).Field("state"));
            return launch;
        }
    }

    [Fact]
    public async Task A_learner_is_found_by_the_platform_s_id_and_erased()
    {
        var subject = $"pupil {Guid.NewGuid()}";
        await OpenAsync(await LaunchAsync(subject, "a", await LinkAsync(isGraded: true)));
        var id = (await _admin.ExpectAsync($"GET users?q={Uri.EscapeDataString(subject)}", null, "200"))
            .GetProperty("users")[0]
            .Field("id");
        Assert.Contains(subject, $"{await _admin.ExpectAsync($"GET users/{id}/data", null, "200")}");

        await _admin.ExpectAsync($"DELETE users/{id}", null, "204");
        await _admin.ExpectAsync($"POST users/{id}/erase", null, "200");

        Assert.Empty(await shared.Store.TablesWithAsync(subject));
    }

    [Fact]
    public async Task The_rule_removes_only_accounts_without_content_and_without_a_launch_for_13_months()
    {
        var (link, people) = (await LinkAsync(), new[] { $"left {Guid.NewGuid()}", $"back {Guid.NewGuid()}", $"owner {Guid.NewGuid()}" });
        await Assert.AllAsync(people, person => LaunchAsync(person, "a", link));
        await VideoAsync(await AccountOfAsync(people[2]));
        await shared.Store.ExecuteAsync("update lti_identities set launched_on = current_date - 400 where subject = any($1)", [people]);
        await LaunchAsync(people[1], "a", link);
        Assert.Equal(3, await LeftAfterPassAsync());

        await _admin.ExpectAsync("PATCH retention", new { removes_lms_accounts = true }, "200");

        Assert.Equal(2, await LeftAfterPassAsync());
        Assert.Empty(await shared.Store.TablesWithAsync(people[0]));

        async Task<long> LeftAfterPassAsync()
        {
            await _host.Get<LapsedLmsAccounts>().PassAsync(Ct);
            return await shared.Store.ScalarAsync<long>("select count(*) from lti_identities where subject = any($1)", [people]);
        }
    }
}
