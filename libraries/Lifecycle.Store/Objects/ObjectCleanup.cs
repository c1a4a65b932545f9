using Lifecycle.Contracts.Storage;

namespace Lifecycle.Store.Objects;

/// <summary>
/// Deletes objects that nothing refers to: outputs of lost leases, chunks of failed runs, everything of deleted videos that cannot be
/// restored. It lists the objects first and reads what to keep afterwards, so that objects written in the meantime are not in the list.
/// </summary>
public sealed partial class ObjectCleanup(LifecycleDatabase database, ObjectStore objects, Cdn cdn, ILogger<ObjectCleanup> logger)
{
    private const int Batch = 10;

    /// <summary>Delay after a failed sweep, so that the others go first.</summary>
    private static readonly TimeSpan _failedAfter = TimeSpan.FromSeconds(10);

    public async Task PassAsync(CancellationToken ct)
    {
        // Usually nothing is due, and this saves the transaction.
        if (await database.Source.ScalarAsync<bool>("select coalesce(min(due) < now(), false) from sweeps", [], ct))
        {
            for (var i = 0; i < Batch && await SweepNextAsync(ct); i++) { }
        }
    }

    private async Task<bool> SweepNextAsync(CancellationToken ct)
    {
        (Guid VideoId, DateTimeOffset Due) row = default;
        try
        {
            return await SweepFirstAsync(claimed => row = claimed, ct);
        }
        catch (Exception exception) when (row != default && !ct.IsCancellationRequested)
        {
            await using var connection = await database.Source.OpenConnectionAsync(ct);
            await PostponeAsync(connection, row.VideoId, row.Due, ct);
            if (Outages.IsOutage(exception))
            {
                throw;
            }

            Log.NotSwept(logger, exception, row.VideoId);
            return true;
        }
    }

    private static Task PostponeAsync(NpgsqlConnection connection, Guid videoId, DateTimeOffset due, CancellationToken ct) =>
        connection.ExecuteAsync("update sweeps set due = now() + $3 where video_id = $1 and due = $2", [videoId, due, _failedAfter], ct);

    /// <returns>False if no sweep is due, or a backup is running.</returns>
    private async Task<bool> SweepFirstAsync(Action<(Guid VideoId, DateTimeOffset Due)> claimed, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        await using var transaction = await connection.BeginTransactionAsync(ct);
        var due = await connection.FirstAsync(
            "select video_id, due, purges from sweeps where due < now() order by due limit 1 for update skip locked",
            [],
            row => (VideoId: row.GetGuid(0), Due: row.GetFieldValue<DateTimeOffset>(1), Purges: row.GetBoolean(2)),
            ct
        );
        if (due == default || !await DeletionHold.AllowsAsync(connection, ct))
        {
            return false;
        }

        claimed((due.VideoId, due.Due));
        await connection.AllowIdleAsync(ct);
        var listed = await objects.ListAsync(ObjectKeys.Video(due.VideoId), ct).Select(entry => entry.Key).ToListAsync(ct);
        var uploads = await objects.ListUploadsAsync(ObjectKeys.Video(due.VideoId), ct);
        var needed = await ObjectReferences.OfVideoAsync(connection, due.VideoId, ct);
        List<string> dead = [.. listed.Where(key => needed?.Needs(key) != true)];
        await objects.DeleteAsync(dead, ct);
        foreach (var (key, id) in uploads.Where(upload => needed?.Needs(upload.Key) != true))
        {
            await objects.AbortUploadAsync(key, id, ct);
        }

        if ((due.Purges || await IsHiddenAsync(connection, due.VideoId, ct)) && await PurgeAsync(connection, due.VideoId, ct) is { } reason)
        {
            Log.NotForgotten(logger, due.VideoId, reason);
            await PostponeAsync(connection, due.VideoId, due.Due, ct);
            await transaction.CommitAsync(ct);
            return true;
        }

        await EditedObjects.ForgetUnusedAsync(connection, due.VideoId, isDeleted: needed is null, ct);
        await connection.ExecuteAsync("delete from sweeps where video_id = $1 and due = $2", [due.VideoId, due.Due], ct);
        await transaction.CommitAsync(ct);
        Log.Swept(logger, due.VideoId, dead.Count, listed.Count - dead.Count);
        return true;
    }

    /// <summary>A CDN also has the content of a recording under the addresses of its live stream.</summary>
    /// <returns>Why a purge failed, or <see langword="null"/> if none did.</returns>
    private async Task<string?> PurgeAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct)
    {
        var streamId = await connection.ScalarAsync<string>("select id from streams where video_id = $1", [videoId], ct);
        return await cdn.PurgeAsync($"{videoId}", ct) ?? (streamId is null ? null : await cdn.PurgeAsync(streamId, ct));
    }

    /// <summary>False for an aborted upload, which has no row and was never served.</summary>
    private static Task<bool> IsHiddenAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct) =>
        connection.ScalarAsync<bool>(
            $"select exists (select from videos v where id = $1 and (state = 'DELETED' or not {AccessSql.IsOpen}))",
            [videoId],
            ct
        );

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Cleaned up video {VideoId}: {Removed} objects removed, {Kept} kept")]
        public static partial void Swept(ILogger logger, Guid videoId, int removed, int kept);

        [LoggerMessage(LogLevel.Warning, "The CDN did not purge video {VideoId}; the request will be retried: {Reason}")]
        public static partial void NotForgotten(ILogger logger, Guid videoId, string reason);

        [LoggerMessage(LogLevel.Error, "Cleaning up the objects of video {VideoId} failed and will be retried")]
        public static partial void NotSwept(ILogger logger, Exception exception, Guid videoId);
    }
}
