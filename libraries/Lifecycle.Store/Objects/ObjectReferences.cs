using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;

namespace Lifecycle.Store.Objects;

/// <summary>An object that a row refers to.</summary>
/// <param name="Sha256">Lower-case hexadecimal, or <see langword="null"/> if it is not recorded.</param>
public sealed record ReferencedObject(string Key, long Bytes, string? Sha256);

/// <param name="Objects">
/// Its source, the served version, the outputs of its jobs, and what players can load of unfinished tasks. Empty until the upload is
/// complete.
/// </param>
/// <param name="Finished">Prefixes of finished tasks whose jobs can still need their files.</param>
/// <param name="Running">Prefixes that running tasks write to.</param>
/// <param name="Spared">Keys that are neither deleted nor backed up: unfinished uploads, and replaced versions with their files.</param>
public sealed record VideoObjects(
    Guid VideoId,
    VideoState State,
    IReadOnlyList<ReferencedObject> Objects,
    IReadOnlyList<string> Finished,
    IReadOnlyList<string> Running,
    IReadOnlyList<string> Spared
)
{
    private readonly HashSet<string> _keys = [.. Objects.Select(stored => stored.Key), .. Spared];

    /// <summary>Whether an object of the video must be kept.</summary>
    public bool Needs(string key) =>
        _keys.Contains(key) || Finished.Concat(Running).Any(prefix => key.StartsWith(prefix, StringComparison.Ordinal));
}

/// <summary>Reads which objects the database refers to: for cleanup, backups and comparisons.</summary>
public static class ObjectReferences
{
    /// <summary>SQL: whether the results of job <c>j</c>'s tasks are kept. It is unfinished, or failed and can be replayed.</summary>
    internal const string KeepsResultsSql = """
        j.state not in ('completed', 'cancelled')
            and (j.state <> 'failed' or exists (select from dead_letters d where d.job_id = j.id))
        """;

    /// <returns>
    /// <see langword="null"/> if there is no such video, or it was deleted and can no longer be restored: none of its objects is needed.
    /// </returns>
    public static async Task<VideoObjects?> OfVideoAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct)
    {
        // In this order, because a job can advance between two statements: what a task is writing can then be published, and what is
        // published can become a version.
        var leases = await connection.ListAsync(
            $"""
            select j.version, r.lease_token, r.outcome = 'Completed'
            from task_runs r join tasks t on t.id = r.task_id join jobs j on j.id = t.job_id
            where t.video_id = $1 and {KeepsResultsSql} and (r.outcome = 'Completed' or t.lease_token = r.lease_token)
            """,
            [videoId],
            row => (Prefix: ObjectKeys.Lease(videoId, row.GetInt32(0), row.GetInt64(1)), IsFinished: row.GetNullable<bool>(2)),
            ct
        );
        var early = await connection.ListAsync(
            $"""
            select e.part::text from early_segments e join jobs j on j.id = e.job_id where j.video_id = $1 and {KeepsResultsSql}
            and not exists (
                select from task_runs r join tasks t on t.id = r.task_id
                where t.job_id = j.id and r.lease_token = e.lease_token and r.outcome = 'Completed')
            """,
            [videoId],
            row => row.GetString(0),
            ct
        );
        // to_jsonb reads columns that can be missing: a backup before an upgrade has the earlier schema.
        var video = await connection.FirstAsync(
            """
            select v.state, v.source_bytes, encode(v.source_sha256, 'hex'), p.catalogue::text,
                exists (select from restorable_videos r where r.video_id = v.id),
                to_jsonb(v) ->> 'source_key', to_jsonb(v) ->> 'is_edited'
            from videos v left join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1
            """,
            [videoId],
            row => new
            {
                State = VideoLifecycle.Table.Parse(row.GetString(0)),
                Source = new ReferencedObject(
                    row.GetNullable<string>(5) ?? ObjectKeys.Source(videoId),
                    row.GetNullable<long?>(1) ?? 0,
                    row.GetNullable<string>(2)
                ),
                Catalogue = row.GetNullable<string>(3),
                IsRestorable = row.GetBoolean(4),
                IsEdited = row.GetNullable<string>(6) == "true",
            },
            ct
        );
        if (video is null or { State: VideoState.Deleted, IsRestorable: false })
        {
            return null;
        }

        List<ReferencedObject> stored = VideoLifecycle.IsVisible(video.State) || video.IsRestorable ? [video.Source] : [];
        foreach (
            var output in await connection.ListAsync(
                "select output::text from jobs where video_id = $1 and output is not null",
                [videoId],
                row => row.GetString(0),
                ct
            )
        )
        {
            stored.AddRange(
                JsonSerializer
                    .Deserialize(output, JobJson.Default.JobOutput)!
                    .Files.Select(file => new ReferencedObject(file.Key, file.Bytes, file.Sha256))
            );
        }

        if (video.Catalogue is { } json)
        {
            stored.AddRange(ObjectsOf(json));
        }

        stored.AddRange(early.SelectMany(ObjectsOf).DistinctBy(each => each.Key));
        var edited = video.IsEdited ? await EditedObjects.ReadAsync(connection, videoId, ct) : [];
        edited.AddRange(video.IsEdited ? await EditedObjects.ReadDescriptionsAsync(connection, videoId, ct) : []);
        stored.AddRange(edited.Where(each => each.IsNeeded && each.Object.Key != video.Source.Key).Select(each => each.Object).Distinct());
        return new(
            videoId,
            video.State,
            stored,
            [.. leases.Where(lease => lease.IsFinished).Select(lease => lease.Prefix)],
            [.. leases.Where(lease => !lease.IsFinished).Select(lease => lease.Prefix)],
            [video.Source.Key, .. edited.Where(each => !each.IsNeeded).Select(each => each.Object.Key)]
        );
    }

    private static IEnumerable<ReferencedObject> ObjectsOf(string catalogue) =>
        JsonSerializer
            .Deserialize(catalogue, MediaJson.Default.Catalogue)!
            .Objects.Select(each => new ReferencedObject(each.Key, each.Bytes, each.Sha256));

    /// <summary>The listed segments of a live stream, and the pieces of its recording.</summary>
    public static Task<List<ReferencedObject>> OfStreamAsync(NpgsqlConnection connection, string streamId, CancellationToken ct) =>
        connection.ListAsync(
            """
            select init_key, init_bytes, init_sha256 from live_tracks where stream_id = $1
            union all select object_key, bytes, sha256 from live_segments where stream_id = $1
            union all select object_key, bytes, null from live_recordings where stream_id = $1
            """,
            [streamId],
            row => new ReferencedObject(row.GetString(0), row.GetInt64(1), row.GetNullable<string>(2)),
            ct
        );
}
