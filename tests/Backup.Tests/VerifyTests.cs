using System.Security.Cryptography;
using Lifecycle.Contracts.Storage;

namespace Backup.Tests;

/// <summary>The comparison of a running platform's database with its objects.</summary>
public sealed class VerifyTests(Servers servers)
{
    [Fact]
    public async Task A_restore_succeeds_beside_the_files_of_later_uploads_and_leaves_them_to_verify()
    {
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        var folder = platform.Folder("backup");
        await platform.SucceedAsync("backup", folder);
        var (_, later, _) = await platform.ReadyAsync();

        var output = await platform.SucceedAsync("restore", folder, "--replace");

        Assert.Contains("only the replaced databases need: 2.", output, StringComparison.Ordinal);
        Assert.Contains($"{later} is orphaned", await platform.SucceedAsync("verify", "--repair"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_changed_and_orphaned_objects_are_named_and_repaired_from_a_backup()
    {
        await using var platform = await TestPlatform.StartAsync(servers);
        var (_, missing, flipped) = await platform.ReadyAsync();
        var (_, shorter, sound) = await platform.ReadyAsync();
        var folder = platform.Folder("backup");
        await platform.SucceedAsync("backup", folder);
        await platform.SucceedAsync("verify", "--content");

        var orphan = ObjectKeys.Source(Guid.CreateVersion7());
        await platform.Objects.DeleteAsync([missing], Ct);
        foreach (var (key, bytes) in ((string, int)[])[(flipped, 1000), (shorter, 999), (orphan, 1)])
        {
            await platform.Objects.PutAsync(key, new MemoryStream(RandomNumberGenerator.GetBytes(bytes)), Ct);
        }

        var (exitCode, output) = await platform.RunAsync("verify");
        Assert.Equal(1, exitCode);
        Assert.Contains($"{missing} is missing", output, StringComparison.Ordinal);
        Assert.Contains($"{shorter} has 999 bytes instead of 1,000", output, StringComparison.Ordinal);
        Assert.Contains($"{orphan} is orphaned", output, StringComparison.Ordinal);
        Assert.DoesNotContain(flipped, output, StringComparison.Ordinal);

        output = await platform.SucceedAsync("verify", "--content", "--repair", "--from", folder);
        Assert.Contains($"{flipped} has other content", output, StringComparison.Ordinal);
        Assert.DoesNotContain(sound, output, StringComparison.Ordinal);
        await platform.SucceedAsync("verify", "--content");
    }

    [Fact]
    public async Task What_no_stream_or_upload_needs_is_named_and_removed()
    {
        await using var platform = await TestPlatform.StartAsync(servers);
        var (segment, source) = (ObjectKeys.StreamOutput("unknown", 1, "1/480p-00001.m4s"), ObjectKeys.Source(Guid.CreateVersion7()));
        await platform.Objects.PutAsync(segment, new MemoryStream([1]), Ct);
        await platform.Objects.BeginUploadAsync(source, Ct);

        var (exitCode, output) = await platform.RunAsync("verify");
        Assert.Equal(1, exitCode);
        Assert.Contains($"{segment} is orphaned: live stream unknown", output, StringComparison.Ordinal);
        Assert.Contains($"{source} has an unfinished upload", output, StringComparison.Ordinal);

        await platform.SucceedAsync("verify", "--repair");
        Assert.Null(await platform.Objects.SizeAsync(segment, Ct));
        Assert.Empty(await platform.Objects.ListUploadsAsync(ObjectKeys.AllVideos, Ct));
    }

    [Fact]
    public async Task A_READY_video_that_has_lost_an_object_is_encoded_again()
    {
        await using var platform = await TestPlatform.StartAsync(servers);
        var (video, _, poster) = await platform.ReadyAsync();
        await platform.Objects.DeleteAsync([poster], Ct);
        Assert.Contains("encoded again from its source", await platform.SucceedAsync("verify", "--repair"), StringComparison.Ordinal);
        Assert.Equal(
            (2, "READY"),
            (
                await platform.Store.ScalarAsync<int>("select version from jobs where video_id = $1 and state = 'queued'", video),
                await platform.Store.ScalarAsync<string>("select state from videos where id = $1", video)
            )
        );
    }

    [Fact]
    public async Task Uploads_in_progress_and_objects_that_cleanup_will_remove_are_no_differences()
    {
        await using var platform = await TestPlatform.StartAsync(servers);
        var (video, _, _) = await platform.ReadyAsync();
        await platform.Objects.PutAsync(ObjectKeys.Output(video, 1, 999, "late"), new MemoryStream([1]), Ct);
        await platform.Store.ExecuteAsync("insert into sweeps (video_id, due) values ($1, now() + interval '10 minutes')", video);
        await platform.SucceedAsync("verify");
        await platform.Store.ExecuteAsync("delete from sweeps");
        Assert.Equal(1, (await platform.RunAsync("verify")).ExitCode);
    }
}
