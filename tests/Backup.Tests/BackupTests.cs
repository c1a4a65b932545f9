namespace Backup.Tests;

/// <summary>Backups that are cut off or damaged.</summary>
public sealed class BackupTests(Servers servers)
{
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(60);

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Data_of_a_guarded_feature_is_backed_up_and_still_locks_the_older_release_out_after_a_restore()
    {
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        await platform.Store.ExecuteAsync("select use_feature('test', 5)");
        await using var target = await TestPlatform.StartAsync(servers, nodes: 0);
        var folder = platform.Folder("backup");

        await platform.SucceedAsync("backup", folder);
        await platform.SucceedAsync("verify", folder);
        await target.SucceedAsync("restore", folder);

        target.Store.Database.Source.Clear();
        Assert.True(await target.Store.ScalarAsync<bool>("select has_schema_privilege('streaming_api', 'streaming_api', 'usage')"));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_backup_that_was_cut_off_is_recognized_and_the_next_one_copies_only_the_rest()
    {
        await using var platform = await TestPlatform.StartAsync(servers);
        var (_, first, _) = await platform.ReadyAsync();
        var (_, second, _) = await platform.ReadyAsync();
        await using var proxy = await S3Proxy.OpenAsync(platform.Store.Storage);
        TaskCompletionSource copying = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource never = new();
        proxy.OnGet = (key, _) =>
        {
            if (key != second)
            {
                return null;
            }

            copying.TrySetResult();
            return new(PauseAt: 100, Until: never.Task);
        };
        var folder = platform.Folder("backup");
        await using (
            ProductProcess process = new(
                Repository.ProgramOf("VideoPlatform.Backup"),
                ["backup", folder],
                platform
                    .Settings(proxy.Address)
                    .Select(setting => (setting.Key.Replace(":", "__", StringComparison.Ordinal), setting.Value!))
            )
        )
        {
            await copying.Task.WaitAsync(_within, Ct);
            await Poll.UntilAsync(() => File.Exists(Path.Combine(folder, "objects", first)), _within, "the first copy");
            await process.KillAsync();
        }

        var (exitCode, output) = await platform.RunAsync("restore", folder, "--replace");
        Assert.Equal(1, exitCode);
        Assert.Contains("is incomplete: it was cut off", output, StringComparison.Ordinal);
        Assert.Contains("There is no complete backup", output, StringComparison.Ordinal);

        var before = proxy.GetsOf(first);
        proxy.OnGet = (_, _) => null;
        (exitCode, output) = await TestPlatform.RunAsync(platform.Settings(proxy.Address), "backup", folder, "--keep", "1");
        Assert.True(exitCode == 0, output);
        Assert.Equal(before, proxy.GetsOf(first));
        Assert.Single(Directory.GetDirectories(Path.Combine(folder, "backups")));
        await platform.SucceedAsync("verify", folder);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_damaged_dump_or_list_is_never_restored()
    {
        await using var platform = await TestPlatform.StartAsync(servers);
        await platform.ReadyAsync();
        await using var target = await TestPlatform.StartAsync(servers);
        var folder = platform.Folder("backup");
        await platform.SucceedAsync("backup", folder);
        foreach (var name in (string[])["videodb.dump", "storagedb.dump", "objects.txt"])
        {
            var path = Directory.GetFiles(folder, name, SearchOption.AllDirectories).Single();
            Flip(path);
            foreach (
                var (exitCode, output) in ((int, string)[])
                    [await target.RunAsync("verify", folder), await target.RunAsync("restore", folder)]
            )
            {
                Assert.Equal(1, exitCode);
                Assert.Contains(name, output, StringComparison.Ordinal);
            }

            Assert.Equal(0, await target.Store.ScalarAsync<long>("select count(*) from videos"));
            Flip(path); // back
        }
    }

    [Fact]
    public async Task Wrong_arguments_are_explained()
    {
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        foreach (var arguments in (string[])["backup", "restore x y", "backup x --replace", "verify --from", "forget"])
        {
            var (exitCode, output) = await platform.RunAsync(arguments.Split(' '));
            Assert.True(exitCode == 2 && output.Contains("See --help", StringComparison.Ordinal), $"{arguments}: {exitCode}\n{output}");
        }
    }

    private static void Flip(string path)
    {
        var bytes = File.ReadAllBytes(path);
        // A dump is changed in the time in its header, which pg_restore ignores. Only the checksum can notice that.
        bytes[path.EndsWith(".dump", StringComparison.Ordinal) ? 22 : bytes.Length / 2] ^= 1;
        File.WriteAllBytes(path, bytes);
    }
}
