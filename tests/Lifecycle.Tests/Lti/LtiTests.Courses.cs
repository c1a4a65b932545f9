using Lifecycle.Tests.Access;
using Microsoft.Extensions.DependencyInjection;
using Testing.Lti;
using VideoPlatform.Management.Lti;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_link_opens_its_video_in_its_course_and_elsewhere_only_while_the_owner_allows_it()
    {
        var link = await LinkAsync();
        Assert.Equal("active", await StateAsync("a", link));
        Assert.Equal("missing", await StateAsync("a", $"{await VideoAsync(_ownerId)}"));
        Assert.Equal("requested", await StateAsync("b", link));
        var (grant, colleague) = (await GrantOfAsync("b"), await LaunchAsync("teacher 2", "b"));
        await colleague.ExpectAsync($"PUT lti/session/{grant}", null, "404 unknown-lti-use");

        await _owner.ExpectAsync($"PUT lti/{grant}", null, "204");
        var watch = await WatchRouteAsync(await LaunchAsync("pupil", "b", link));
        SkippingTime time = new();
        await using var replica = await ApiHost.StartAsync(shared.Store, builder => builder.Services.AddSingleton<TimeProvider>(time));
        await replica.Http.ExpectAsync(watch, null, "200");
        await colleague.ExpectAsync("POST lti/session/links", new { kind = "video", id = _video }, "404 unknown-route");

        await _teacher.ExpectAsync($"DELETE lti/session/{grant}", null, "204");
        Assert.Equal("ended", await StateAsync("b", link, "a"));
        time.Skipped = TimeSpan.FromSeconds(45);
        await replica.Http.ExpectAsync(watch, null, "404 unknown-video");
    }

    [Fact]
    public async Task A_copy_follows_its_nearest_original_within_one_deployment()
    {
        var link = await LinkAsync();
        var elsewhere = _lms.ClaimsOf("pupil", "x", link, "a");
        elsewhere[$"{TestLms.Claim}deployment_id"] = "2";

        Assert.Equal("requested", (await OpenAsync(await LaunchAsync(elsewhere))).Field("state"));
        Assert.Equal("requested", await StateAsync("y", link, "y,unrelated"));
        Assert.Equal("active", await StateAsync("b", link, "b, never opened, a"));
        Assert.Equal("active", await StateAsync("c", link, "b,a"));

        await _owner.ExpectAsync($"DELETE lti/{await GrantOfAsync("b")}", null, "204");
        Assert.Equal("requested", await StateAsync("d", link, "b,a"));
        Assert.Equal("active", await StateAsync("e", link, "c,b,a"));
    }

    [Fact]
    public async Task Membership_lapses_unless_a_launch_renews_it()
    {
        var link = await LinkAsync();
        var (left, stayed) = (await LaunchAsync("left", "a", link), await LaunchAsync("stayed", "a", link));
        await shared.Store.ExecuteAsync("update group_members set lapses_at = lapses_at - interval '31 days'");
        await LaunchAsync("stayed", "a", link);

        await _host.Get<LtiSessions>().DeleteLapsedAsync(Ct);

        await left.ExpectAsync("GET lti/session", null, "401 lti-session-ended");
        Assert.Equal(
            [await AccountOfAsync("stayed")],
            await shared.Store.QueryAsync("select user_id from granted_videos where video_id = $1", row => row.GetGuid(0), _video)
        );
        await _host.Http.ExpectAsync(await WatchRouteAsync(stayed), null, "200");
    }

    [Fact]
    public async Task A_private_channel_can_be_linked_but_not_graded()
    {
        const string Id = "ch_0123456789abcdef";
        await shared.Store.ExecuteAsync(
            """
            insert into channels (id, owner_id, title, visibility, latency, reconnect_seconds, slots, passthrough, is_rehearsal)
            values ($1, $2, 'Hall', 'private', 'normal', 60, 1, false, false)
            """,
            Id,
            _ownerId
        );
        await _teacher.ExpectAsync(
            "POST lti/session/links",
            new
            {
                kind = "channel",
                id = Id,
                is_graded = true,
            },
            "400 invalid-field"
        );

        var visit = await OpenAsync(await LaunchAsync("pupil", "a", await LinkAsync(kind: "channel", id: Id)));

        var claims = System.Buffers.Text.Base64Url.DecodeFromChars(
            visit.GetProperty("content").GetProperty("channel").Field("token").Split('.')[1]
        );
        Assert.Contains($"{await AccountOfAsync("pupil")}", System.Text.Encoding.UTF8.GetString(claims));
    }

    private async Task<string> WatchRouteAsync(HttpClient launch) =>
        $"GET public/videos/{_video}?token={$"{await OpenAsync(launch)}".Split("?token=")[1].Split('"')[0]}";

    private async Task<string> GrantOfAsync(string course)
    {
        var uses = (await _owner.ExpectAsync("GET lti/uses", null, "200")).GetProperty("uses").EnumerateArray();
        return $"uses/{uses.Single(use => use.Field("course").Contains($"<{course}>")).Field("id")}/grant";
    }
}
