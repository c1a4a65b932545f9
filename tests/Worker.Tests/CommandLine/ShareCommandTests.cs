namespace Worker.Tests.CommandLine;

[Trait("Category", "Long")]
public sealed class ShareCommandTests(Servers servers)
{
    [Fact]
    public async Task An_export_names_the_videos_of_editors_that_it_leaves_out()
    {
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        await platform.StartApiAsync();
        await platform.RegisterAsync();
        var id = Guid.NewGuid();
        await platform.Store.ExecuteAsync(
            """
            with editor as (insert into users (id, email, password_hash, role) values ($1, 'editor@example.com', '', 'user')),
            video as (insert into videos (id, state, file_name, source_bytes, owner_id) values ($1, 'READY', 'a.mp4', 1, $1))
            insert into playlists (id, owner_id, title, video_ids) select $1, id, 'Cells', array[$1] from users
            """,
            id
        );
        await platform.Store.ExecuteAsync("update playlist_entries set added_by = $1", id);

        Assert.Matches($"ignored +Cells/{id}", await platform.RunAsync(0, "export", Testing.Media.Sources.NewFolder("export")));
    }

    [Fact]
    public async Task An_admin_creates_a_group_and_gets_the_link_of_an_invitation()
    {
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        await platform.StartApiAsync();
        await platform.RegisterAsync();
        await platform.Store.ExecuteAsync("update users set role = 'admin'");

        await platform.RunAsync(0, "groups", "create", "Class 7b");
        await platform.RunAsync(0, "groups", "add", "Class 7b", "teacher@school.example", "--role", "manager");
        Assert.Matches("teacher@school.example.*/web/accept#", await platform.RunAsync(0, "groups", "offers", "Class 7b"));

        var list = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid():N}.xlsx");
        await File.WriteAllBytesAsync(list, Spreadsheets.Xlsx(("7b", "Name\tPupil\tParent\nLea\tlea@schüle.example\tp@home.example")), Ct);
        string[] add = ["groups", "add", "Class 7b", "--file", list, "--name-column", "Name", "--account-role", "viewer"];
        await platform.RunAsync(1, [.. add, "--dry-run"]);
        Assert.Matches("ready +lea@schüle.example +Lea +Pupil", await platform.RunAsync(0, [.. add, "--column", "Pupil", "--dry-run"]));
        await platform.RunAsync(1, "groups", "withdraw", "Class 7b", "lea@schüle.example");
        await platform.RunAsync(0, [.. add, "--column", "Pupil"]);
        File.Delete(list);
        Assert.Equal("Lea", await platform.Store.ScalarAsync<string>("select listed_name from offers where joins_as_viewer"));
        await platform.RunAsync(0, "groups", "withdraw", "Class 7b", "lea@xn--schle-mva.example");
    }

    [Fact]
    public async Task A_group_is_added_listed_changed_and_removed()
    {
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        await platform.StartApiAsync();
        await platform.RegisterAsync();
        var (course, group) = ($"{Guid.NewGuid()}", $"{Guid.NewGuid()}");
        await platform.Store.ExecuteAsync("insert into playlists (id, owner_id, title) select $1::uuid, id, 'Cells' from users", course);
        await platform.Store.ExecuteAsync("insert into groups (id, name) values ($1::uuid, 'Class 7b')", group);

        Assert.Matches("viewer +Class 7b", await platform.RunAsync(0, "share", "add", "playlist", course, "class 7B"));
        await platform.RunAsync(0, "share", "add", "playlist", course, group, "--role", "editor");
        Assert.Matches("(?s)owner@example.com.*private.*editor +Class 7b", await platform.RunAsync(0, "share", "list", "playlist", course));
        await platform.RunAsync(0, "share", "remove", "playlist", course, "Class 7b");
        await platform.RunAsync(2, "share", "remove", "playlist", course, "Class 7b");
    }
}
