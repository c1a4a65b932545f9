namespace Backup.Tests;

public sealed class BackupStatusTests(Servers servers)
{
    [Fact]
    public async Task A_failure_is_recorded_until_a_backup_succeeds_and_a_dry_run_is_not()
    {
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        await File.WriteAllTextAsync(platform.Folder("file"), "", Ct);

        Assert.Equal(1, (await platform.RunAsync("backup", platform.Folder("file/backup"))).ExitCode);
        Assert.Equal((true, false), await StatusAsync());
        await platform.SucceedAsync("backup", platform.Folder("backup"), "--dry-run");
        Assert.Equal((true, false), await StatusAsync());
        await platform.SucceedAsync("backup", platform.Folder("backup"));
        Assert.Equal((false, true), await StatusAsync());

        async Task<(bool HasFailed, bool HasSucceeded)> StatusAsync() =>
            Assert.Single(
                await platform.Store.QueryAsync("select has_failed, succeeded_at from backup_status", row =>
                    (row.GetBoolean(0), !row.IsDBNull(1))
                )
            );
    }
}
