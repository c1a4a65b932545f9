using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Database;

namespace VideoPlatform.Backup.Restoring;

/// <summary>Adapts restored databases to the platform into which they are restored, before they are used.</summary>
internal static class Adaptation
{
    /// <summary>
    /// Goes on with tokens that no earlier use of the bucket can have given out: object keys contain them. The time in milliseconds grows
    /// faster than the sequence, so a second restore of the same backup gets new ones too.
    /// </summary>
    private const string RenewTokens = """
        select setval('lease_tokens', greatest(nextval('lease_tokens'), (extract(epoch from clock_timestamp()) * 1000)::bigint))
        """;

    /// <param name="point">The backup's.</param>
    /// <returns>The ids of the edge copies in the chunk store. The workers place new ones.</returns>
    public static async Task<string[]> AdaptVideosAsync(
        NpgsqlDataSource videos,
        ObjectStore objects,
        DateTimeOffset point,
        CancellationToken ct
    )
    {
        await videos.ExecuteAsync(RenewTokens, [], ct);
        await using (var connection = await videos.OpenConnectionAsync(ct))
        {
            await connection.RaiseAsync(TableEvent.Restore, [], ct);
        }

        foreach (
            var (upload, key) in await videos.ListAsync(
                """
                select id, replaces from videos v where state = 'UPLOADING'
                and exists (select from upload_sessions s where s.video_id = v.id and s.kind <> 'final')
                """,
                [],
                row => (row.GetGuid(0), ObjectKeys.Upload(row.GetGuid(0), row.GetNullable<Guid?>(1))),
                ct
            )
        )
        {
            await RestartUploadAsync(videos, upload, await objects.BeginUploadAsync(key, ct), point, ct);
        }

        return [.. await videos.ListAsync("delete from edge_copies returning id::text", [], row => row.GetString(0), ct)];
    }

    /// <param name="nodes">Rows of the table <c>nodes</c> as JSON: those of the platform, not of the backup.</param>
    public static async Task AdaptChunksAsync(NpgsqlDataSource chunks, string nodes, string[] edgeCopies, CancellationToken ct)
    {
        await chunks.ExecuteAsync("delete from nodes", [], ct); // and, by cascade, removals from them
        await chunks.ExecuteAsync("insert into nodes select * from jsonb_populate_recordset(null::nodes, $1::jsonb)", [nodes], ct);
        // Acceptors that do not exist any more can decide nothing. What they had decided is recorded.
        await chunks.ExecuteAsync(
            """
            delete from chunk_groups g where not exists (select from chunk_decisions d where d.chunk_id = g.chunk_id)
            and exists (select from unnest(g.acceptors) a where a not in (select id || coalesce('#' || acceptor_id, '') from nodes))
            """,
            [],
            ct
        );
        await chunks.ExecuteAsync(
            "delete from chunk_placements p using chunk_decisions d where d.chunk_id = p.chunk_id and d.video_id = any($1)",
            [edgeCopies],
            ct
        );
        await chunks.ExecuteAsync(
            "update videos set status = 'deleted', status_since = now(), is_deletion_taken = true where id = any($1)",
            [edgeCopies],
            ct
        );
    }

    /// <summary>
    /// Lets a resumable upload begin again under its address: its parts were not in the backup. It has as much time left as at the point.
    /// </summary>
    private static Task RestartUploadAsync(
        NpgsqlDataSource videos,
        Guid videoId,
        string s3UploadId,
        DateTimeOffset point,
        CancellationToken ct
    ) =>
        videos.ExecuteAsync(
            """
            with parts as (delete from upload_parts p using upload_sessions s where s.id = p.session_id and s.video_id = $1),
            sessions as (
                update upload_sessions set received = 0, tail_key = null, lock_token = null, lock_until = null, lock_wanted = false,
                    earlier_tails = '{}', expires_at = expires_at + (now() - $3)
                where video_id = $1)
            update videos set s3_upload_id = $2, upload_lease = upload_lease + (now() - $3) where id = $1
            """,
            [videoId, s3UploadId, point.ToUniversalTime()],
            ct
        );
}
