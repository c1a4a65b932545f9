namespace VideoPlatform.Management.Accounts;

/// <summary>
/// Removes everything that closed accounts own, and finally their rows. Each pass does a limited amount and can be interrupted anywhere.
/// <see cref="BarredStreams"/> ends their broadcasts first.
/// </summary>
public sealed class ClosedAccounts(LifecycleDatabase database, VideoStore videos)
{
    private const int MaxAccounts = 10;
    private const int MaxVideos = 100;

    public async Task PassAsync(CancellationToken ct)
    {
        foreach (
            var id in await database.Source.ListAsync(
                "select id from users where closed_at is not null order by closed_at limit $1",
                [(long)MaxAccounts],
                row => row.GetGuid(0),
                ct
            )
        )
        {
            await RemoveAsync(id, ct);
        }
    }

    /// <summary>Does one pass for an account that is closed.</summary>
    internal async Task RemoveAsync(Guid id, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        await connection.ExecuteAsync("delete from channels where owner_id = $1", [id], ct);

        // Upload cleanup aborts unfinished uploads when their lease expires. The new token refuses writes of clients that are still
        // sending.
        await connection.ExecuteAsync(
            """
            update videos set upload_token = nextval('lease_tokens'), upload_lease = now()
            where owner_id = $1 and state = 'UPLOADING' and upload_lease > now()
            """,
            [id],
            ct
        );
        foreach (
            var video in await connection.ListAsync(
                "select id from videos where owner_id = $1 and state = any($2) limit $3",
                [id, VideoLifecycle.VisibleNames, (long)MaxVideos],
                row => row.GetGuid(0),
                ct
            )
        )
        {
            await videos.DeleteAsync(video, ct);
        }

        // Nothing of a closed account can be restored, except what a hold keeps.
        await connection.ExecuteAsync(
            """
            update restorable_videos r set until = now() from videos v
            where v.id = r.video_id and v.owner_id = $1 and r.until > now()
            """,
            [id],
            ct
        );
        await connection.ExecuteAsync(
            """
            delete from upload_sessions s using videos v
            where s.owner_id = $1 and v.id = s.video_id and v.state not in ('UPLOADING', 'COMPLETING', 'ABORTING')
            """,
            [id],
            ct
        );
        await EraseVideosAsync(connection, id, ct);

        // Without its owner and metadata a private stream would be open, and so would a recording that is made afterwards.
        await connection.ExecuteAsync("update streams set playback_at = null where owner_id = $1 and playback_at is not null", [id], ct);
        await connection.ExecuteAsync(
            """
            update streams s set owner_id = null, title = 'Deleted', metadata = '{}', ingest_endpoints = '[]'
            where owner_id = $1 and status in ('COMPLETE', 'FAILED') and workflow_due is null and playback_at is null
            and not exists (select from live_sessions l where l.stream_id = s.id and l.state <> 'closed')
            """,
            [id],
            ct
        );
        await connection.ExecuteAsync(
            """
            with unlimited as (delete from storage_quotas where owner_id = $1)
            delete from users u where u.id = $1
            and not exists (select from videos where owner_id = u.id)
            and not exists (select from streams where owner_id = u.id)
            and not exists (select from upload_sessions where owner_id = u.id)
            """,
            [id],
            ct
        );
    }

    private static async Task EraseVideosAsync(NpgsqlConnection connection, Guid ownerId, CancellationToken ct)
    {
        await using var transaction = await connection.BeginTransactionAsync(ct);
        var erased = await connection.ListAsync(
            """
            update videos set owner_id = null, file_name = null, title = null, description = '', tags = '{}', language = null,
                metadata = '{}', chapters = null, takedown_reason = null, taken_down_at = null,
                hold_owner_id = case when hold_reason is not null then $1 end
            where owner_id = $1 and state = 'DELETED' returning id
            """,
            [ownerId],
            row => row.GetGuid(0),
            ct
        );
        await connection.RaiseAsync(TableEvent.Erasure, [erased.ToArray()], ct);
        await transaction.CommitAsync(ct);
    }
}
