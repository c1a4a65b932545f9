using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Live;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Trash;

namespace VideoPlatform.Management.Moderation;

/// <summary>Gives an account's videos, playlists, channels and trash to another account.</summary>
public sealed class VideoTransfers(LifecycleDatabase database, ChannelStore channels)
{
    /// <summary>Videos per transaction. Their rows are locked meanwhile.</summary>
    public const int Batch = 200;

    /// <returns>What was moved, or null if the owner was deleted or the recipient cannot own videos.</returns>
    /// <exception cref="StorageQuotaException">The recipient has no room for all videos, including those of later batches.</exception>
    public async Task<TransferBody?> MoveBatchAsync(Guid from, Guid to, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;

        // The removal of a closed account would delete videos that it has listed before they were moved.
        if (
            await LockedAccount.LockAsync(transaction, from, ct) is null
            || !await connection.ScalarAsync<bool>(
                "select closed_at is null and disabled_at is null and role <> 'viewer' from users where id = $1 for share",
                [to],
                ct
            )
        )
        {
            return null;
        }

        // Broadcasts move before the videos are listed, so that no recording is made for the former owner afterwards.
        var movedChannels = await channels.TransferAsync(transaction, from, to, ct);
        await TrashStore.TransferAsync(transaction, from, to, ct);
        var videos = await connection.ListAsync(
            """
            select id, state <> 'DELETED' from videos v
            where owner_id = $1 and (state = any($2) or exists (select from restorable_videos r where r.video_id = v.id))
            order by id limit $3 for update
            """,
            [from, VideoLifecycle.VisibleNames, Batch],
            row => (Id: row.GetGuid(0), IsVisible: row.GetBoolean(1)),
            ct
        );
        var isLast = videos.Count < Batch;
        TransferBody moved = new(
            videos.Count,
            isLast,
            isLast ? await PlaylistStore.TransferAsync(transaction, from, to, ct) : 0,
            movedChannels
        );
        Guid[] ids = [.. videos.Select(video => video.Id)];
        await connection.ExecuteAsync("update videos set owner_id = $2 where id = any($1)", [ids, to], ct);
        await connection.RaiseAsync(TableEvent.Transfer, [ids, to, from], ct);
        await VideoIndex.KeepAsync(connection, [.. videos.Where(video => video.IsVisible).Select(video => video.Id)], ct);
        foreach (var video in videos)
        {
            await transaction.AuditAsync("video.transfer", video.Id, [("from", $"{from}"), ("to", $"{to}")], ct);
        }

        if (videos.Count > 0)
        {
            await transaction.EnforceStorageQuotaAsync(to, isLast ? 0 : await StorageQuotas.UsedAsync(connection, from, ct), ct);
        }

        await transaction.CommitAsync(ct);
        return moved;
    }
}
