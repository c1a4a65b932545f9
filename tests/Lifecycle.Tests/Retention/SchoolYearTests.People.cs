using System.Text;
using Lifecycle.Store.Live;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Groups;
using VideoPlatform.Management.Accounts;

namespace Lifecycle.Tests.Retention;

public sealed partial class SchoolYearTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_class_keeps_its_course_and_its_channel_through_a_handover(bool leavesFirst)
    {
        var (channels, (id, recording), (trashed, old)) = (_host.Get<ChannelStore>(), await ChannelAsync(), await ChannelAsync());
        var (keys, heir) = (
            new[] { (await channels.FindAsync(id, Ct))!.KeySalt, (await channels.DeleteAsync(trashed, Ct))!.KeySalt },
            await PersonAsync()
        );
        var preview = await _teacher.Client.PreviewDeletionAsync("account", [$"{_teacher.Id}"], Ct);
        Assert.Equal((_class.Name, "Biology"), (preview.Groups.Single(), preview.Playlists.Single()));
        Assert.Equal(_course, (await _admin.Client.ListPlaylistsOfAsync(_teacher.Email, Ct).SingleAsync(Ct)).Id);
        Assert.Empty(await heir.Client.ListPlaylistsOfAsync(_teacher.Email, Ct).ToListAsync(Ct));
        if (leavesFirst)
        {
            await _teacher.Http.ExpectAsync("POST auth/close", new { ApiHost.Password, keep_content = true }, "204");
            await _host.Get<ClosedAccounts>().PassAsync(Ct);
            Assert.True((await _admin.Client.GetUserAsync(_teacher.Id, Ct)).HasLeft && await CanWatchAsync(_pupil, recording));
            await _admin.Http.ExpectAsync($"PATCH users/{_teacher.Id}", new { disabled = false }, "403 forbidden");
            await _host.Http.ExpectAsync("POST auth/register", new { _teacher.Email, ApiHost.Password }, "201");
        }

        var moved = await _admin.Client.TransferVideosAsync(_teacher.Id, heir.Email, Ct);
        await _admin.Client.DeleteUserAsync(_teacher.Id, Ct);
        await _host.Get<ClosedAccounts>().PassAsync(Ct);
        await heir.Client.RestoreFromTrashAsync(trashed, Ct);

        Assert.Equal((3, 1, 1), (moved.Transferred, moved.Playlists, moved.Channels));
        await Assert.AllAsync([_lecture, recording, old], async video => Assert.True(await CanWatchAsync(_pupil, video)));
        var owned = await channels.ListAsync(heir.Id, Ct);
        Assert.Equal([_course, _course], owned.Select(channel => channel.Settings.PlaylistId!.Value));
        Assert.Empty(owned.Select(channel => channel.KeySalt).Intersect(keys));
        Assert.Equal(2, await _store.ScalarAsync<long>("select count(*) from streams where owner_id = $1", heir.Id));
    }

    [Fact]
    public async Task A_class_is_changed_after_a_preview_that_leaves_out_managers_and_admins()
    {
        var selection = await _admin.Client.PreviewAccountsAsync([_admin.Id, _teacher.Id], [_class.Id], Ct);
        Assert.Equal(1, selection.Admins);
        Assert.Equal(
            new HashSet<(Guid, int)>([(_pupil.Id, 0), (_teacher.Id, 1)]),
            [.. selection.Accounts.Select(each => (each.Id, each.Videos))]
        );
        Guid[] ids = [_admin.Id, _pupil.Id, _teacher.Id];

        Assert.Equal([_admin.Id], (await _admin.Client.ChangeAccountsAsync(ids, "viewer", ct: Ct)).Skipped);
        Assert.True((await _admin.Client.GetUserAsync(_pupil.Id, Ct)) is { IsViewer: true, Disabled: false });
        await _admin.Client.ChangeAccountsAsync(ids, "suspend", ct: Ct);
        await _pupil.Http.ExpectAsync("GET auth/me", null, "401 unauthorized");
        Assert.Equal(2, (await _admin.Client.ChangeAccountsAsync(ids, "delete", keepContent: true, Ct)).Changed);

        await _admin.Http.ExpectAsync($"GET users/{_pupil.Id}", null, "404 unknown-user");
        Assert.True((await _admin.Client.GetUserAsync(_teacher.Id, Ct)).HasLeft);
        Assert.Equal(1, (await _admin.Client.DeleteGroupsAsync([_class.Id, Guid.NewGuid()], Ct)).Changed);
    }

    [Fact]
    public async Task An_export_has_the_person_s_data_and_no_secret_or_other_person()
    {
        var key = (await _teacher.Http.ExpectAsync("POST api-keys", new { name = "Laptop" }, "201")).Field("key");
        await _admin.Client.UpdateUserAsync(_teacher.Id, dailyQuota: 5, ct: Ct);
        await _teacher.Http.ExpectAsync($"POST playlists/{_course}/access", new { to = _pupil.Email }, "200");
        using MemoryStream own = new(),
            byAdmin = new();

        await _teacher.Client.DownloadOwnDataAsync(own, Ct);
        await _admin.Client.DownloadUserDataAsync(_pupil.Id, byAdmin, Ct);

        var (teacher, pupil) = (Encoding.UTF8.GetString(own.ToArray()), System.Text.Json.JsonElement.Parse(byAdmin.ToArray()));
        Assert.All([_teacher.Email, "Laptop", "Cells", "Biology", "127.0.0.1", "user.update"], text => Assert.Contains(text, teacher));
        Assert.All([key, "hash", "salt", _pupil.Email, ApiHost.AdminEmail, $"{_admin.Id}"], text => Assert.DoesNotContain(text, teacher));
        Assert.Equal(_class.Name, pupil.GetProperty("groups")[0].Field("name"));
        Assert.Contains("user.export", await _store.ActionsOfAsync(_pupil.Id));
    }

    [Fact]
    public async Task After_an_erasure_no_table_has_the_person_s_address_name_or_network_address()
    {
        const string Network = "203.0.113.77",
            Name = "Ada Lovelace";
        var (first, second) = (AccessSteps.NewEmail(), AccessSteps.NewEmail());
        using var stranger = _host.Client(forwardedFor: Network);
        await stranger.ExpectAsync("POST auth/register", new { email = first, ApiHost.Password }, "201");
        var login = await stranger.ExpectAsync("POST auth/login", new { email = first, ApiHost.Password }, "200");
        using var http = _host.Client(login.Field("token"), Network);
        Person ada = new(Guid.Parse(login.Field("user_id")), second, http);
        await http.ExpectAsync("PUT profile", new { display_name = Name }, "200");
        await http.ExpectAsync("POST api-keys", new { name = $"{Name}'s laptop" }, "201");
        await ada.AcceptAsync((await _class.AddAsync($"{Name} <{first}>"))[0].Url!, "200");
        var playback = await _teacher.Http.ExpectAsync($"POST videos/{_lecture}/playback-tokens", new { }, "201");
        await http.ExpectAsync(
            $"POST videos/{_lecture}/reports?token={playback.Field("token")}",
            new { reason = $"{Name} objects." },
            "204"
        );
        await http.ExpectAsync("PUT auth/email", new { email = second, ApiHost.Password }, "204");
        await _teacher.Http.ExpectAsync($"POST playlists/{_course}/access", new { to = second }, "200");
        await _teacher.Http.ExpectAsync($"POST videos/{_lecture}/access", new { to = first }, "200");
        await _teacher.Client.DeletePlaylistAsync(_course, Ct);
        var (held, other) = (await LectureAsync(ada), await LectureAsync(ada));
        await http.ExpectAsync($"PATCH videos/{other}", new { title = Name }, "200");
        await ada.Client.DeletePlaylistAsync((await ada.Client.CreatePlaylistAsync(new(Name), Ct)).Id, Ct);
        await _admin.Client.PlaceHoldAsync(held, "Appeal", new(2030, 1, 1), Ct);
        await _admin.Http.ExpectAsync($"POST users/{ada.Id}/erase", null, "409 account-open");
        await http.ExpectAsync("POST auth/close", new { ApiHost.Password }, "204");
        var entries = await _store.ScalarAsync<long>("select count(*) from audit_log where actor_id = $1", ada.Id);
        Assert.Contains("audit_log", await _store.TablesWithAsync(Network));

        var erased = await _admin.Client.EraseUserAsync(ada.Id, Ct);

        Assert.Equal((true, held), (erased.Complete, erased.Held.Single().VideoId));
        await Assert.AllAsync([first, second, Name, Network], async trace => Assert.Empty(await _store.TablesWithAsync(trace)));
        Assert.Equal(entries, await _store.ScalarAsync<long>("select count(*) from audit_log where actor_id = $1", ada.Id));
        Assert.Contains("audit_log", await _store.TablesWithAsync(_teacher.Email));
        await PassAsync(400);
        Assert.Equal((true, false), (await HasFileAsync(held), await HasFileAsync(other)));
    }
}
