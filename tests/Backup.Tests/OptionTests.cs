using Microsoft.Extensions.Configuration;
using Npgsql;
using VideoPlatform.Backup;

namespace Backup.Tests;

/// <summary>The options that docs/administering/backup.md describes.</summary>
public sealed class OptionTests(Servers servers)
{
    [Fact]
    public async Task A_dry_run_tells_what_would_happen_and_changes_nothing()
    {
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        var folder = platform.Folder("backup");
        await platform.ReadyAsync(bytes: 100);
        await platform.SucceedAsync("backup", folder);
        await platform.ReadyAsync(bytes: 30);
        var files = Directory.GetFiles(folder, "*", SearchOption.AllDirectories);

        var told = await platform.SucceedAsync("backup", folder, "--dry-run");
        var (exitCode, refusal) = await platform.RunAsync("restore", folder, "--dry-run");
        await platform.SucceedAsync("restore", folder, "--dry-run", "--replace");

        Assert.Contains("Objects: 4 with 260 bytes; to be copied: 2 with 60 bytes.", told, StringComparison.Ordinal);
        Assert.True(exitCode == 1 && refusal.Contains("This platform has videos", StringComparison.Ordinal), refusal);
        Assert.Equal(files, Directory.GetFiles(folder, "*", SearchOption.AllDirectories));
        Assert.Equal(2, await platform.Store.ScalarAsync<long>("select count(*) from videos"));
    }

    [Fact]
    public async Task Damaged_objects_stop_a_restore_and_the_next_backup_replaces_them()
    {
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        var folder = platform.Folder("backup");
        var (_, missing, changed) = await platform.ReadyAsync();
        await platform.SucceedAsync("backup", folder);
        File.Delete(Path.Combine(folder, "objects", missing));
        await File.WriteAllBytesAsync(Path.Combine(folder, "objects", changed), new byte[1000], Ct);

        await using var target = await TestPlatform.StartAsync(servers, nodes: 0);
        var (exitCode, output) = await target.RunAsync("restore", folder);
        Assert.True(exitCode == 1 && output.Contains("2 files could not be restored", StringComparison.Ordinal), output);
        Assert.Equal(0, await target.Store.ScalarAsync<long>("select count(*) from videos"));

        (exitCode, output) = await platform.RunAsync("verify", folder, "--repair");
        Assert.True(exitCode == 1 && output.Contains("Differences: 2; repaired: 1.", StringComparison.Ordinal), output);
        await platform.SucceedAsync("backup", folder);
        await platform.SucceedAsync("verify", folder);
    }

    [Fact]
    public async Task A_backup_in_a_bucket_names_what_the_platform_has_lost()
    {
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        var place = $"s3://backup-{Guid.NewGuid():N}/nightly";
        var (_, _, poster) = await platform.ReadyAsync();
        await platform.Objects.DeleteAsync([poster], Ct);

        var (exitCode, output) = await platform.RunAsync("backup", place, "--keep", "1");

        Assert.True(exitCode == 1 && output.Contains($"has lost it: {poster}", StringComparison.Ordinal), output);
        Assert.Contains("was read, 1 objects", await platform.SucceedAsync("verify", place), StringComparison.Ordinal);
    }

    [Fact]
    public void A_state_folder_gives_the_addresses_and_secrets_of_its_platform()
    {
        var state = Directory.CreateTempSubdirectory("backup-state-");
        try
        {
            File.WriteAllText(
                Path.Combine(state.FullName, "endpoints.json"),
                """{ "postgres": "tcp://127.0.0.1:5433", "minio": "http://127.0.0.1:9001", "upload-api": ["http://127.0.0.1:9002"] }"""
            );
            var secrets = state.CreateSubdirectory("secrets").FullName;
            File.WriteAllText(Path.Combine(secrets, "postgres-password"), "a;b");
            File.WriteAllText(Path.Combine(secrets, "storage-secret-key"), "key");

            var settings = LocalPlatformSettings.Apply(new ConfigurationBuilder().Build(), new(["verify", "--state", state.FullName]));

            NpgsqlConnectionStringBuilder chunks = new(settings["ConnectionStrings:storagedb"]);
            Assert.Equal((5433, "storagedb", "a;b"), (chunks.Port, chunks.Database, chunks.Password));
            Assert.Equal("Endpoint=http://127.0.0.1:9001;AccessKey=videoplatform;SecretKey=key", settings["ConnectionStrings:storage"]);
        }
        finally
        {
            state.Delete(recursive: true);
        }
    }
}
