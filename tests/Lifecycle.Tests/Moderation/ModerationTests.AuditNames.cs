namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Fact]
    public async Task An_audit_entry_names_its_actor_its_resource_and_the_ids_in_its_details()
    {
        var video = await ReadyAsync();
        await _store.ExecuteAsync($"update users set display_name = 'Ada' where id = '{_owner.Id}'");
        var email = At(await SendAsync(_owner, "GET auth/me"), "email");
        var changed = await LastAsync();
        Assert.Equal(($"Ada ({email})", "zebra"), (At(changed, "actor_name"), At(changed, "resource_name")));

        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { title = "Cells" });
        await SendAsync(_owner, $"POST videos/{video}/transcode", 201, new { });
        var job = await LastAsync();
        Assert.Equal(("Cells", "Cells"), (At(job, "resource_name"), At(job, "detail_names.video")));

        await SendAsync(_owner, "POST playlists", 201, new { title = "Biology" });
        Assert.Equal("Biology", At(await LastAsync(), "resource_name"));

        async Task<System.Text.Json.JsonElement> LastAsync() =>
            (await SendAsync(_admin, $"GET audit?actor={_owner.Id}&limit=1")).GetProperty("entries")[0];
    }

    [Fact]
    public async Task Earlier_audit_entries_of_a_deleted_course_have_its_last_title()
    {
        var playlist = At(await SendAsync(_owner, "POST playlists", 201, new { title = "Biology" }), "id");
        await SendAsync(_owner, $"DELETE playlists/{playlist}", 204);
        Assert.Equal("Biology", await CreatedAsync());

        await SendAsync(_owner, $"POST trash/{playlist}/restore", 204);
        await SendAsync(_owner, $"PATCH playlists/{playlist}", 200, new { title = "Cells" });
        Assert.Equal("Cells", await CreatedAsync());

        await SendAsync(_owner, $"DELETE playlists/{playlist}", 204);
        await SendAsync(_owner, $"DELETE trash/{playlist}", 204);
        Assert.Equal("Cells", await CreatedAsync());

        async Task<string?> CreatedAsync() =>
            At(
                (await SendAsync(_admin, $"GET audit?resource={playlist}&action=playlist.create")).GetProperty("entries")[0],
                "resource_name"
            );
    }
}
