using Lifecycle.Contracts.Storage;

namespace Lifecycle.Store.Objects;

/// <summary>Reads which objects a video has because it was trimmed or replaced, or has a chosen poster or an audio description.</summary>
internal static class EditedObjects
{
    /// <summary>SQL: how long the upload of an audio description is spared.</summary>
    public const string ReceivingTime = "interval '2 hours'";

    private const string IsAbandoned = $"(a.state = 'receiving' and a.created_at + {ReceivingTime} <= now())";

    /// <summary>SQL: whether the video itself or a job that can still run reads source <c>s</c>, or a hold keeps it.</summary>
    private const string IsRead = $"""
        (exists (select from videos v where v.id = s.video_id
                and (v.source_key is not distinct from s.source_key or to_jsonb(v) ->> 'hold_reason' is not null))
            or exists (select from jobs j where j.video_id = s.video_id and j.source_key is not distinct from s.source_key
                and {ObjectReferences.KeepsResultsSql}))
        """;

    private const string HasKeptVersion = """
        exists (select from video_versions p
            where p.video_id = s.video_id and p.source_key is not distinct from s.source_key and p.played_until is not null)
        """;

    /// <summary>One statement reads them all, because an object can pass from one of these rows to another.</summary>
    /// <returns>Each object, and whether the video needs it. The others are being written, or only kept for a while.</returns>
    public static Task<List<(ReferencedObject Object, bool IsNeeded)>> ReadAsync(
        NpgsqlConnection connection,
        Guid videoId,
        CancellationToken ct
    ) =>
        connection.ListAsync(
            $"""
            select coalesce(s.source_key, $2), s.bytes, encode(s.sha256, 'hex'), {IsRead}
                from video_sources s where s.video_id = $1 and ({IsRead} or {HasKeptVersion})
            union all select poster ->> 'key', (poster ->> 'bytes')::bigint, poster ->> 'sha256', true
                from videos where id = $1 and poster is not null
            union all select kept ->> 'key', (kept ->> 'bytes')::bigint, kept ->> 'sha256', {IsRead}
                from video_sources s, jsonb_extract_path(to_jsonb(s), 'poster') kept -- a backup before an upgrade has no such column
                where s.video_id = $1 and kept ? 'key' and ({IsRead} or {HasKeptVersion})
            union all select key, 0, null, false from poster_uploads where video_id = $1 and until > now()
            union all select source_key, 0, null, false from videos where replaces = $1 and state in ('UPLOADING', 'COMPLETING')
            union all select key #>> array[]::text[], 0, null, false
                from video_versions p, jsonb_path_query(p.catalogue, 'strict $.**.key') key
                where p.video_id = $1 and p.played_until is not null
            """,
            [videoId, ObjectKeys.Source(videoId)],
            row => (new ReferencedObject(row.GetString(0), row.GetInt64(1), row.GetNullable<string>(2)), row.GetBoolean(3)),
            ct
        );

    /// <summary>The same for audio descriptions. A backup before an upgrade has no tables for them.</summary>
    public static async Task<List<(ReferencedObject Object, bool IsNeeded)>> ReadDescriptionsAsync(
        NpgsqlConnection connection,
        Guid videoId,
        CancellationToken ct
    ) =>
        await connection.ScalarAsync<bool>("select to_regclass('audio_descriptions') is null", [], ct)
            ? []
            : await connection.ListAsync(
                $"""
                select a.object_key, a.bytes, encode(a.sha256, 'hex'), a.state <> 'receiving' and {IsRead}
                from audio_descriptions a join video_sources s on s.video_id = $1 and s.source_key is not distinct from a.source_key
                where a.video_id = $1 and not {IsAbandoned} and ({IsRead} or {HasKeptVersion})
                union all select stored ->> 'key', (stored ->> 'bytes')::bigint, stored ->> 'sha256', t.version = v.version
                from videos v join described_tracks t on t.video_id = v.id,
                    jsonb_path_query(t.rendition, 'strict $.** ? (exists(@.key))') stored where v.id = $1
                """,
                [videoId],
                row => (new ReferencedObject(row.GetString(0), row.GetInt64(1), row.GetNullable<string>(2)), row.GetBoolean(3)),
                ct
            );

    /// <param name="isDeleted">Whether the video was deleted for good.</param>
    public static Task ForgetUnusedAsync(NpgsqlConnection connection, Guid videoId, bool isDeleted, CancellationToken ct) =>
        connection.ExecuteAsync(
            $"""
            with abandoned as (delete from poster_uploads where video_id = $1 and until <= now()),
            unused as (delete from video_sources s where s.video_id = $1 and ($2 or not ({IsRead} or {HasKeptVersion})) returning *),
            described as (
                delete from audio_descriptions a where a.video_id = $1
                    and ({IsAbandoned} or exists (select from unused u where u.source_key is not distinct from a.source_key)))
            delete from captions where video_id = $1 and source_key in (select coalesce(source_key, '') from unused)
            """,
            [videoId, isDeleted],
            ct
        );
}
