using System.Text.Json;
using Lifecycle.Tests.Access;
using VideoPlatform.Client;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Sharing;

namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    [Theory]
    [InlineData("video")]
    [InlineData("playlist")]
    [InlineData("channel")]
    public async Task Granting_is_for_the_owner_and_admins_and_is_audited(string kind)
    {
        var access = await AccessPathAsync(kind);
        var grant = $"{access}/{_member.Id}";
        await RefusedAsync(404);
        await SendAsync(_owner, $"PUT {grant}", 400, new { role = "owner" });
        await SendAsync(_owner, $"PUT {access}/{_owner.Id}", 400, new { role = "viewer" });
        await SendAsync(_owner, $"PUT {access}/{Guid.NewGuid()}", 404, new { role = "viewer" });

        foreach (var role in (string[])["viewer", "editor", "editor"])
        {
            await SendAsync(_owner, $"PUT {grant}", 200, new { role });
            var listed = Assert.Single(await GrantsOfAsync(access));
            Assert.Equal(($"{_member.Id}", role), (At(listed, "id"), At(listed, "role")));
            Assert.DoesNotContain("@", $"{listed}"); // an author's id is public, but not the address
        }

        await RefusedAsync(403);
        using var admin = await _host.AsAdminAsync();
        await admin.ExpectAsync($"DELETE {grant}", null, "204");
        await SendAsync(_owner, $"DELETE {grant}", 404);
        await RefusedAsync(404);
        Assert.Equal(
            $"{kind}.grant true, {kind}.grant true, {kind}.revoke_grant false",
            await _store.ScalarAsync<string>(
                """
                select string_agg(action || ' ' || (actor_id = $2), ', ' order by id) from audit_log
                where details ->> 'user_id' = $1 and action like '%grant'
                """,
                $"{_member.Id}",
                _owner.Id
            )
        );

        async Task RefusedAsync(int status)
        {
            await SendAsync(_member, $"GET {access}", status);
            await SendAsync(_member, $"POST {access}", status, new { to = "sam@school.example" });
            await SendAsync(_member, $"PUT {grant}", status, new { role = "editor" });
            await SendAsync(_member, $"DELETE {grant}", status);
        }
    }

    [Fact]
    public async Task Granting_lists_the_playlists_and_the_channel_that_open_a_video()
    {
        var channel = await ChannelAsync();
        var (video, rehearsal) = (await RecordingAsync(channel, false, false), await RecordingAsync(channel, true, false));
        var (course, linked) = (await PlaylistAsync("private", video), await PlaylistAsync("private", video));
        var open = await PlaylistAsync("public", video);
        var group = await ClassOfMemberAsync();
        await SendAsync(_owner, $"POST playlists/{course}/access", 200, new { to = group });
        await SendAsync(_owner, $"PUT channels/{channel}/access/{_member.Id}", 200, new { role = "viewer" });
        await ShareAsync(new { playlist_id = linked });
        var link = await ShareAsync(new { video_id = video });

        VideoPlatformClient client = new(_owner.Http, new() { Endpoint = _owner.Http.BaseAddress });
        var access = await client.GetAccessAsync(ContentKind.Video, $"{video}", Ct);
        Assert.Equal((_owner.Id, "private", link.Id), (access.Owner.Id, access.Visibility, Assert.Single(access.ShareLinks).Id));
        Assert.Equal(
            [(channel, 1, 0, 0, ""), ($"{course}", 0, 1, 0, group), ($"{linked}", 0, 0, 1, "")],
            access.Through.Select(each => (each.Id, each.People, each.Groups, each.ShareLinks, string.Concat(each.Names)))
        );
        Assert.Empty(Ids(await SendAsync(_owner, $"GET videos/{rehearsal}/access"), "through"));
        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { visibility = "unlisted" });
        Assert.Contains($"{open}", At(await SendAsync(_owner, $"GET videos/{video}/access"), "through"));
    }

    [Fact]
    public async Task Granting_shows_a_contributor_only_the_size_of_the_playlist_s_audience()
    {
        var (course, video) = (await PlaylistAsync("private"), await ReadyAsync(owner: _member));
        await SendAsync(_owner, $"POST playlists/{course}/access", 200, new { to = await ClassOfMemberAsync(), role = "editor" });
        var link = await ShareAsync(new { playlist_id = course });
        await SendAsync(_member, $"POST playlists/{course}/videos", 200, new { video_ids = new[] { video } });

        var access = await SendAsync(_member, $"GET videos/{video}/access");
        string[] fields = ["same_owner", "groups", "share_links", "names"];
        Assert.Equal(["False", "1", "1", "[]"], fields.Select(field => At(access, $"through.0.{field}")));
        Assert.DoesNotContain(link.Secret, $"{access}");
        await SendAsync(_owner, $"GET videos/{video}/access", 403);
    }

    [Fact]
    public async Task Granting_outlasts_a_restore_and_a_transfer_but_not_the_grantee_s_account()
    {
        var (video, heir) = (await ReadyAsync(), (await _host.RegisterAsync(Ct)).Id);
        var access = $"videos/{video}/access";
        using var admin = await _host.AsAdminAsync();
        await Assert.AllAsync([_member.Id, heir], id => SendAsync(_owner, $"PUT {access}/{id}", 200, new { role = "viewer" }));

        await _owner.Http.TryAsync($"DELETE videos/{video}", null);
        await SendAsync(_owner, $"GET {access}", 404);
        await SendAsync(_member, $"GET public/videos/{video}", 404);
        await SendAsync(_owner, $"POST videos/{video}/restore");
        await admin.ExpectAsync($"POST users/{_owner.Id}/transfer", new { to = heir }, "200");
        await SendAsync(_owner, $"GET {access}", 404);
        await SendAsync(_member, $"GET public/videos/{video}");
        Assert.Equal([_member.Id], Ids(await admin.ExpectAsync($"GET {access}", null, "200"), "grants"));

        await admin.TryAsync($"DELETE users/{_member.Id}", null);
        Assert.Empty(Ids(await admin.ExpectAsync($"GET {access}", null, "200"), "grants"));
        await admin.ExpectAsync($"PUT {access}/{_member.Id}", new { role = "viewer" }, "404 unknown-grantee");
        await _host.Get<ClosedAccounts>().PassAsync(Ct);
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from grants where user_id = $1", _member.Id));
    }

    [Fact]
    public async Task Granting_stops_at_the_limit_also_for_parallel_requests()
    {
        var course = await PlaylistAsync("private");
        var access = $"playlists/{course}/access";
        await _store.ExecuteAsync(
            """
            with made as (
                insert into groups (id, name) select gen_random_uuid(), gen_random_uuid() from generate_series(2, $2) returning id)
            insert into grants (id, playlist_id, group_id, role) select id, $1, id, 'viewer' from made
            """,
            course,
            GrantStore.MaxPerTarget
        );
        string[] names = [await ClassOfMemberAsync(), await ClassOfMemberAsync(), AccessSteps.NewEmail(), AccessSteps.NewEmail()];

        var tries = await Task.WhenAll(names.Select(to => _owner.Http.TryAsync($"POST {access}", new { to })));
        var admitted = Assert.Single(tries, each => each.Outcome != "409 too-many-grants");
        await SendAsync(_owner, $"PUT {access}/{At(admitted.Body, "id")}", 200, new { role = "editor" });
        Assert.Equal(GrantStore.MaxPerTarget, (await GrantsOfAsync(access)).Length);
    }

    private async Task<JsonElement[]> GrantsOfAsync(string access) =>
        [.. (await SendAsync(_owner, $"GET {access}")).GetProperty("grants").EnumerateArray()];

    private async Task<string> AccessPathAsync(string kind) =>
        kind switch
        {
            "video" => $"videos/{await ReadyAsync()}/access",
            "playlist" => $"playlists/{await PlaylistAsync("private")}/access",
            _ => $"channels/{await ChannelAsync()}/access",
        };

    /// <returns>The new group's name.</returns>
    private Task<string> ClassOfMemberAsync() =>
        _store.ScalarAsync<string>(
            """
            with joined as (insert into group_members (group_id, user_id, role) values ($1, $2, 'member'))
            insert into groups (id, name) values ($1, 'Class ' || $1) returning name
            """,
            Guid.NewGuid(),
            _member.Id
        );
}
