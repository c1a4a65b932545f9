using VideoPlatform.Backup.Backups;
using VideoPlatform.Backup.Places;

namespace VideoPlatform.Backup.Verifying;

/// <summary>
/// Compares a running platform's databases, objects and storage nodes. The platform deletes nothing meanwhile, so what a row refers to must
/// exist from before the row was read until the end.
/// </summary>
/// <param name="from">Backups from which lost objects can be restored.</param>
internal sealed class PlatformCheck(PlatformStores stores, IBackupPlace? from, TextWriter output)
{
    public Task<int> RunAsync(BackupArguments line, CancellationToken ct) =>
        RunAsync(line.Has("--content"), new(output, line.Has("--repair")), ct);

    public Task<int> AfterRestoreAsync(CancellationToken ct) =>
        RunAsync(readsContent: false, new(output, repairs: false, expectsLeftovers: true), ct);

    /// <param name="readsContent">Whether objects are read and their digests compared, and not only their sizes.</param>
    /// <returns>The exit code.</returns>
    private async Task<int> RunAsync(bool readsContent, Differences differences, CancellationToken ct)
    {
        await using var hold = await PointInTime.HoldAsync(stores, ct);
        var restorer = from is null ? null : new FileRestorer(stores, from);
        var objects = await new ObjectComparison(stores, differences, readsContent, restorer).RunAsync(ct);
        var chunks = await new ChunkComparison(stores, differences, restorer).RunAsync(ct);
        return await differences.EndAsync($"{objects:N0} objects and {chunks:N0} copies of chunks were compared");
    }
}
