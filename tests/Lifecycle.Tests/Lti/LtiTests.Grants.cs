using Lifecycle.Tests.Access;
using VideoPlatform.Management.Lti;
using VideoPlatform.Management.Sharing;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task Sharing_with_a_course_reaches_its_copies_and_no_launch_undoes_its_removal()
    {
        var link = await LinkAsync();
        Assert.Equal("requested", await StateAsync("b", link));
        Assert.Contains("\"context_id\":\"b\"", $"{await _owner.ExpectAsync("GET lti/uses", null, "200")}");
        var access = $"videos/{_video}/access/{await GroupOfAsync("b")}";
        await _owner.ExpectAsync($"PUT {access}", new { role = "viewer" }, "200");
        Assert.Equal("active", await StateAsync("c", link, "b"));

        await _owner.ExpectAsync($"DELETE {access}", null, "204");

        Assert.Equal("ended", await StateAsync("b", link, "a"));
    }

    [Fact]
    public async Task Grants_of_courses_are_audited_and_have_their_own_limit()
    {
        var link = await LinkAsync();
        Assert.Equal(1, await EntriesAsync("video.grant", "group_id", await GroupOfAsync("a")));
        await shared.Store.ExecuteAsync(
            """
            with g as (insert into groups (id, name) select gen_random_uuid(), 'Copy ' || n from generate_series(2, $2) n returning id),
                c as (insert into lti_courses select g.id, platform_id, '1', g.id::text from g, lti_courses where context_id = 'a')
            insert into grants (id, video_id, group_id, role) select id, $1, id, 'viewer' from g
            """,
            _video,
            GrantStore.MaxCoursesPerTarget
        );

        Assert.Equal("requested", await StateAsync("b", link, "a"));
        Assert.EndsWith("too-many-grants", (await _owner.TryAsync($"PUT lti/{await GrantOfAsync("b")}", null)).Outcome);
        await _owner.ExpectAsync($"PUT videos/{_video}/access/{await AccountOfAsync("pupil of b")}", new { role = "viewer" }, "200");
    }

    [Fact]
    public async Task Access_lapses_before_the_cleanup_and_joining_and_lapsing_are_audited()
    {
        var link = await LinkAsync();
        var (id, token) = await _host.RegisterAsync(Ct);
        using var member = _host.Client(token);
        await ConnectAsync(await LaunchAsync("teacher 2", "b"), member);
        await LaunchAsync("teacher 2", "a", link);
        await LaunchAsync("teacher 2", "a", link);
        Assert.Equal(1, await EntriesAsync("group.set_member", "user_id", id));
        await member.ExpectAsync($"GET public/videos/{_video}", null, "200");

        await shared.Store.ExecuteAsync("update group_members set lapses_at = now() where user_id = $1", id);

        await member.ExpectAsync($"GET public/videos/{_video}", null, "404 unknown-video");
        await _host.Get<LtiSessions>().DeleteLapsedAsync(Ct);
        Assert.Equal(2, await EntriesAsync("group.remove_member", "user_id", id));
    }

    [Fact]
    public async Task Disconnecting_leaves_the_courses_and_keeps_the_scores()
    {
        var claims = _lms.ClaimsOf("pupil", "a", await LinkAsync(isGraded: true));
        claims["sub"] = "teacher";
        await PlayAsync(await LaunchAsync(claims.DeepClone().AsObject()), _video, 0, 40);

        await _owner.ExpectAsync("DELETE auth/lti/connections", null, "204");

        Assert.Equal(50, await PlayAsync(await LaunchAsync(claims), _video, 40, 50));
        Assert.Equal(0, await shared.Store.ScalarAsync<long>("select count(*) from group_members where user_id = $1", _ownerId));
    }

    private Task<Guid> GroupOfAsync(string course) =>
        shared.Store.ScalarAsync<Guid>("select group_id from lti_courses where context_id = $1", course);

    private Task<long> EntriesAsync(string action, string detail, Guid id) =>
        shared.Store.ScalarAsync<long>("select count(*) from audit_log where action = $1 and details ->> $2 = $3", action, detail, $"{id}");
}
