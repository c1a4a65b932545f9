using Lifecycle.Store.Jobs;
using Lifecycle.Store.Versions;

namespace Lifecycle.Store.Archiving;

/// <summary>What the file of a job must still be.</summary>
/// <param name="Sha256">Null if it was never recorded.</param>
public sealed record StoredSource(long Bytes, byte[]? Sha256);

/// <summary>Starts the jobs that archive a video, and those that encode its renditions again (ADR 85).</summary>
public sealed class ArchiveJobs(LifecycleDatabase database)
{
    private const int Batch = 50;

    /// <summary>SQL: the jobs that are making a version. An idle repair of an archived video is not worth waiting for.</summary>
    private const string RunningSql = """
        select from jobs j where j.edit is not null and j.kind <> 'repair'
            and (j.state in ('queued', 'processing') or exists (select from tasks t where t.job_id = j.id and t.state = 'leased'))
        """;

    /// <summary>Release 1.0.0 would take the smallest rendition for all that there is, and never make the others again.</summary>
    public static GuardedFeature Feature { get; } = new("archived videos", 5);

    public async Task<EditOutcome> ArchiveAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var outcome = await ArchiveAsync(transaction, await transaction.LockVideoAsync(videoId, ct), ct);
        await transaction.CommitAsync(ct);
        return outcome;
    }

    /// <summary>Has an archived video encoded from its file, whatever its owner's quota. Also cancels an unfinished archiving.</summary>
    public async Task<EditOutcome> EndAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (await VersionStore.CheckAsync(transaction, video, changesContent: false, ct) is not EditOutcome.Accepted and var refusal)
        {
            return refusal;
        }

        await CancelAsync(transaction, video!, ct);
        await transaction.Connection.ExecuteAsync(VideoUses.NoteSql, [videoId], ct);
        await WakeAsync(transaction, video!, isRequested: true, ct);
        await transaction.CommitAsync(ct);
        return EditOutcome.Accepted;
    }

    /// <summary>Ends the archiving of the videos that were played. A wish outlasts an edit that runs, or that cancels its job.</summary>
    public async Task WakeAsync(CancellationToken ct)
    {
        const string Played =
            $"select video_id from video_uses u where wakes and not exists ({RunningSql} and j.video_id = u.video_id) limit $1";
        foreach (var videoId in await database.Source.ListAsync(Played, [Batch], row => row.GetGuid(0), ct))
        {
            await using var transaction = await database.BeginAsync(ct);
            if (await transaction.LockVideoAsync(videoId, ct) is { } video)
            {
                await WakeAsync(transaction, video, isRequested: false, ct);
                await transaction.CommitAsync(ct);
            }
        }
    }

    public Task<StoredSource?> SourceOfAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            select v.source_bytes, v.source_sha256 from jobs j
            join videos v on v.id = j.video_id and v.source_key is not distinct from j.source_key where j.id = $1
            """,
            [jobId],
            row => new StoredSource(row.GetInt64(0), row.GetNullable<byte[]>(1)),
            ct
        );

    internal static async Task<EditOutcome> ArchiveAsync(LifecycleTransaction transaction, LockedVideo? video, CancellationToken ct)
    {
        if (await VersionStore.CheckAsync(transaction, video, changesContent: true, ct) is not EditOutcome.Accepted and var refusal)
        {
            return refusal;
        }

        var pending = await PendingEdits.FindAsync(transaction, video!.Id, ct);
        await transaction.Connection.ExecuteAsync("update video_uses set wakes = false where video_id = $1 and wakes", [video.Id], ct);
        if (await IsArchivedAsync(transaction, video.Id, ct))
        {
            await PendingEdits.DiscardAsync(transaction, video, edit => edit.Kind == EditKind.Repair, ct);
            return EditOutcome.Accepted;
        }

        if (pending is { Kind: > EditKind.Repair })
        {
            return EditOutcome.Busy;
        }

        const string CanShrink = """
            select jsonb_array_length(coalesce(summary -> 'renditions', catalogue -> 'video')) > 1
                or catalogue #> '{alternatives,0}' is not null
            from video_versions where video_id = $1 and version = $2
            """;
        if (
            pending is { Kind: EditKind.Archive, IsOpen: true }
            || !await transaction.Connection.ScalarAsync<bool>(CanShrink, [video.Id, video.Version], ct)
        )
        {
            return EditOutcome.Accepted;
        }

        await transaction.UseAsync(Feature, ct);
        var jobId = await SameContent.StartAsync(transaction, video, EditKind.Archive, new(JobKind.Archive, 0, Priority: 3), ct);
        await transaction.Connection.ExecuteAsync("update jobs set base_version = $2 where id = $1", [jobId, video.Version], ct);
        await transaction.AuditAsync("video.archive", video.Id, ct);
        return EditOutcome.Accepted;
    }

    internal static Task CancelAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct) =>
        PendingEdits.DiscardAsync(transaction, video, edit => edit.Kind == EditKind.Archive, ct);

    /// <summary>The job ranks as a repair, so that a paused or failed edit waits behind it instead of being discarded.</summary>
    /// <param name="isRequested">False if a viewer causes it. A failed attempt is then repeated only after a day.</param>
    private static async Task WakeAsync(LifecycleTransaction transaction, LockedVideo video, bool isRequested, CancellationToken ct)
    {
        const string IsStuck = """
            select exists (select from jobs where video_id = $1 and edit = 'repair' and kind = 'ingest'
                and (state = 'paused' or state = 'failed' and finished_at > now() - interval '1 day'))
            """;
        var connection = transaction.Connection;
        var wakes =
            video.State == VideoState.Ready
            && await IsArchivedAsync(transaction, video.Id, ct)
            && (isRequested || !await connection.ScalarAsync<bool>(IsStuck, [video.Id], ct));
        await connection.ExecuteAsync("update video_uses set wakes = $2 where video_id = $1", [video.Id, wakes], ct);
        if (!wakes || await connection.ScalarAsync<bool>($"select exists ({RunningSql} and j.video_id = $1)", [video.Id], ct))
        {
            return;
        }

        // Its optimised renditions were removed too, so it can be optimised again.
        await connection.ExecuteAsync("update optimizations set is_attempt = false where video_id = $1", [video.Id], ct);
        var jobId = await SameContent.StartAsync(transaction, video, EditKind.Repair, new(JobKind.Ingest, 0), ct);
        await connection.ExecuteAsync("update jobs set base_version = null where id = $1", [jobId], ct);
        await transaction.AuditAsync("video.unarchive", video.Id, ct);
    }

    private static Task<bool> IsArchivedAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<bool>("select is_archived from videos where id = $1", [videoId], ct);
}
