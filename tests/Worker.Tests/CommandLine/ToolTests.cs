namespace Worker.Tests.CommandLine;

[Trait("Category", "Long")]
public sealed class ToolTests(Servers servers)
{
    private const string Cue = "1\r\n00:00:00,100 --> 00:00:00,900\r\nGrüß Gott\r\n";

    private readonly string _folder = Sources.NewFolder("library");
    private readonly string _export = Sources.NewFolder("export");

    [Fact]
    public async Task Fifty_files_survive_kills_and_move_to_a_second_platform()
    {
        var clip = await File.ReadAllBytesAsync(await ClipAsync());
        for (var i = 0; i < 49; i++)
        {
            // Each name is in two folders with the same size, and for the first ten with the same bytes.
            var stem = $"Année {i % 2}/Leçon {i / 2} 日";
            Directory.CreateDirectory($"{_folder}/Année {i % 2}");
            await File.WriteAllBytesAsync($"{_folder}/{stem}.mp4", [.. clip, 0, 0, 0, 9, .. "free"u8, (byte)Math.Max(i, 9)]);
            if (i % 3 == 0)
            {
                await WriteAsync($"{stem}.de.srt", Cue);
                var fields = $$"""{"title":"../É {{i}}","tags":["a"],"metadata":{"n":{{i}}},"visibility":"private"}""";
                await WriteAsync($"{stem}.json", fields);
            }
        }

        await WriteAsync("Année 0/cassé.mp4", "<!DOCTYPE html><html><body>Not found</body></html>");
        await WriteAsync("playlists.json", """[{"title":"C","videos":["Année 1/Leçon 1 日.mp4","Année 0/Leçon 0 日.mp4"]}]""");
        await using ToolPlatform first = new(await servers.CreateStoreAsync(Ct));
        var api = await first.StartApiAsync();
        await first.RegisterAsync();
        foreach (var count in (int[])[4, 12, 27])
        {
            await using var killed = first.StartTool("upload", _folder);
            await BegunAsync(count);
            await killed.KillAsync();
        }

        var run = first.ListAsync(1, "upload", _folder);
        await BegunAsync(32);
        await api.KillAsync();
        await first.StartApiAsync();

        Assert.EndsWith(
            "cassé.mp4",
            Assert.Single(await run, file => file.GetProperty("outcome").ToString() == "failed").GetProperty("file").ToString(),
            StringComparison.Ordinal
        );
        var library = await first.ReadLibraryAsync();
        Assert.Equal(
            Directory
                .GetFiles(_folder, "Le*.mp4", SearchOption.AllDirectories)
                .Select(File.ReadAllBytes)
                .Select(Convert.ToBase64String)
                .Order(),
            library.Where(fact => fact.Length > clip.Length).Order()
        );
        Assert.Equal(17, library.Count(fact => fact == """tags=["a"]"""));
        Assert.Equal(17, library.Count(fact => fact.Contains("Grüß Gott", StringComparison.Ordinal)));
        Assert.Contains("../É 3|../É 0", library);

        Assert.DoesNotContain("token=", await first.RunAsync(0, "export", _export), StringComparison.Ordinal);
        await using ToolPlatform second = new(await servers.CreateStoreAsync(Ct));
        await second.StartApiAsync();
        await second.RegisterAsync();
        await second.RunAsync(0, "upload", _export);
        Assert.Equal(library, await second.ReadLibraryAsync());
        Assert.Contains("49 skipped.", await first.RunAsync(0, "upload", _export), StringComparison.Ordinal);
        Assert.Equal(library, await first.ReadLibraryAsync());

        Task BegunAsync(int count) =>
            Poll.UntilAsync(
                () => first.Store.ScalarAsync<long>("select count(*) from videos"),
                begun => begun >= count,
                ToolPlatform.Patience,
                "uploads"
            );
    }

    [Fact]
    public async Task An_edited_video_moves_with_its_trim_poster_and_chapters()
    {
        File.Copy(await ClipAsync(), $"{_folder}/talk.mp4");
        await Tool.CheckedAsync("ffmpeg", "-v", "error", "-i", await ClipAsync(), "-frames:v", "1", $"{_folder}/talk.poster.jpg");
        await WriteAsync("talk.de.descriptions.srt", Cue);
        await WriteAsync("talk.de.srt", Cue);
        await WriteAsync(
            "talk.json",
            """{"trim":{"start":1},"chapters":[{"start":0,"title":"Start"}],"caption_labels":{"de":"Wien"},"visibility":"public"}"""
        );
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        await Task.WhenAll(platform.StartApiAsync(), platform.StartWorkerAsync());
        await platform.RegisterAsync();

        await platform.RunAsync(0, "upload", _folder, "--wait");
        var library = await platform.ReadLibraryAsync();
        Assert.Empty("duration=2 custom_poster=True label=Wien visibility=public tags=[]".Split(' ').Except(library));
        Assert.Contains("language=de-x-describe", library);
        await platform.RunAsync(0, "export", _export);
        Assert.Contains("1 skipped.", await platform.RunAsync(0, "export", _export), StringComparison.Ordinal);
        await platform.RegisterAsync("second@example.com");
        await platform.RunAsync(0, ["upload", .. Directory.GetFiles(_export), "--wait"]); // as from a shell's *
        Assert.Equal(library, await platform.ReadLibraryAsync());

        var copy = $"{(await platform.ListAsync(0, "list"))[0].GetProperty("id")}";
        Assert.Single(await platform.ListAsync(0, "captions", "list", copy, "--descriptions"));
        Assert.Empty(await platform.ListAsync(0, "captions", "delete", copy, "de", "--descriptions"));
        await platform.RunAsync(0, "captions", "delete", copy, "de");
        Assert.Empty(await platform.ListAsync(0, "captions", "needed")); // it is silent
        await platform.RunAsync(2, "trim", copy);
        await platform.RunAsync(0, "trim", copy, "--start", "1.5", "--remove-older");
        Assert.Contains("duration=1.5", await platform.ReadLibraryAsync());

        await File.WriteAllBytesAsync($"{_export}/cut off.mp4", (await File.ReadAllBytesAsync(await ClipAsync()))[..500]);
        Assert.Equal(
            ["failed", "skipped"],
            (await platform.ListAsync(1, "upload", _export, "--wait")).Select(file => file.GetProperty("outcome").ToString())
        );
    }

    [Fact]
    public async Task A_folder_of_yt_dlp_moves_in_and_on_with_its_dates_and_playlist()
    {
        foreach (var (name, index) in new[] { ("A [a]", 2), ("B [b]", 1) })
        {
            File.Copy(await ClipAsync(), $"{_folder}/{name}.mp4");
            await Tool.CheckedAsync("ffmpeg", "-v", "error", "-i", await ClipAsync(), "-frames:v", "1", $"{_folder}/{name}.jpg");
            await WriteAsync($"{name}.de.vtt", Cue);
            var info = $$"""
                {"title":"Part {{index}}?","description":"Text","tags":["Cell"],"upload_date":"2019030{{index}}","language":null,
                "chapters":[{"start_time":0.0,"title":"Walls"}],"automatic_captions":{"de":[]},"subtitles":{},
                "playlist_id":"P","playlist_title":"Course","playlist_index":{{index}},"availability":"needs_auth"}
                """;
            await WriteAsync($"{name}.info.json", info);
        }

        await WriteAsync("Course [P].info.json", """{"_type":"playlist","id":"P","title":"Course","description":"All"}""");
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        await platform.StartApiAsync();
        await platform.RegisterAsync();
        Assert.Contains("9 planned.", await platform.RunAsync(0, "upload", _folder, "--dry-run"), StringComparison.Ordinal);
        Assert.Empty(await platform.ReadLibraryAsync());

        await platform.RunAsync(0, "upload", _folder);
        var library = await platform.ReadLibraryAsync();
        Assert.Empty("""description=Text;tags=["cell"];custom_poster=True;visibility=private;description=All""".Split(';').Except(library));
        Assert.Empty("Part 1?|Part 2?;origin=automatic".Split(';').Except(library));
        Assert.Contains(library, fact => fact.Contains("Walls", StringComparison.Ordinal));
        await platform.RunAsync(0, "export", _export);
        await platform.RegisterAsync("second@example.com");
        await platform.RunAsync(0, "upload", _export);
        Assert.Equal(library, await platform.ReadLibraryAsync());
        Assert.Equal(
            ["2019-03-02", "2019-03-01"],
            (await platform.ListAsync(0, "list")).Select(each => $"{each.GetProperty("original_date")}"[..10])
        );
    }

    [Fact]
    public async Task A_stored_login_manages_a_video_and_each_failure_has_its_exit_code()
    {
        const string ValidKeys = "select count(*) from api_keys";
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        var api = await platform.StartApiAsync();
        await platform.RegisterAsync();
        platform.Key = "";
        await platform.RunAsync(0, "login", "--email", "owner@example.com");
        var keys = await platform.Store.ScalarAsync<long>(ValidKeys);
        await platform.RunAsync(0, "login", "--email", "owner@example.com");
        Assert.Equal(keys, await platform.Store.ScalarAsync<long>(ValidKeys));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode($"{platform.Home}/videoplatform/login.json"));

        string[] upload = ["upload", await ClipAsync(), "--visibility", "public", "--tags", "a,b"];
        var id = Assert.Single(await platform.ListAsync(0, upload)).GetProperty("id").ToString();
        await platform.RunAsync(0, "edit", id, "--visibility", "private", "--title", "@[red]a\u202eb");
        await platform.RunAsync(0, upload);
        Assert.Matches(@"(?s)@\[red]a b.*a, b.*private", await platform.RunAsync(0, "show", id));
        await WriteAsync("de.srt", Cue);
        await platform.RunAsync(0, "captions", "add", id, "de", $"{_folder}/de.srt");
        Assert.Contains("Grüß Gott", await platform.RunAsync(0, "captions", "get", id, "de"), StringComparison.Ordinal);
        await platform.RunAsync(0, "delete", id);
        Assert.Empty(await platform.ListAsync(0, "list"));
        await platform.RunAsync(1, "show", id);
        await platform.RunAsync(2, "upload", _folder, "--visiblity", "private");
        await platform.RunAsync(0, "logout");
        await platform.RunAsync(3, "list");
        await api.KillAsync();
        platform.Key = "any";
        await platform.RunAsync(4, "list", "--retry-seconds", "0");
    }

    private static Task<string> ClipAsync() =>
        Sources.MakeAsync("tool-clip", "mp4", [.. Sources.Inputs(Sources.Picture("10", 3, size: "160x90")), "-c:v", "mpeg4"]);

    private Task WriteAsync(string name, string text) => File.WriteAllTextAsync(Path.Combine(_folder, name), text);
}
