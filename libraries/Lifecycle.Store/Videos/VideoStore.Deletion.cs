using Lifecycle.Store.Archiving;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Videos;

/// <summary>
/// Deletes and restores videos. A video with a row in <c>restorable_videos</c> can be restored: object cleanup keeps what it needs.
/// </summary>
public sealed partial class VideoStore
{
    /// <summary>Rows that one pass of <see cref="EndUndoAsync"/> handles. The next pass continues.</summary>
    private const int Batch = 50;

    /// <summary>SQL: whether video <c>v</c> can be restored by its row <c>r</c>. A hold outlasts the deadline.</summary>
    internal const string IsRestorableSql = "(r.until > now() or v.hold_reason is not null)";

    private const string SelectRestorable = $"{Select} join restorable_videos r on r.video_id = v.id and {IsRestorableSql}";

    /// <summary>Deletes the video permanently.</summary>
    public Task<TransitionOutcome> DeleteAsync(Guid videoId, CancellationToken ct) => DeleteAsync(videoId, TimeSpan.Zero, ct);

    /// <summary>Deletes the video, cancels its jobs and schedules object cleanup. A second deletion returns Missing.</summary>
    /// <param name="undo">How long a restoration can undo this; zero: not at all.</param>
    /// <returns>NotAllowed if the video's bytes are still arriving.</returns>
    public async Task<TransitionOutcome> DeleteAsync(Guid videoId, TimeSpan undo, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (video is null || !VideoLifecycle.IsVisible(video.State))
        {
            return video is { State: VideoState.Uploading or VideoState.Completing }
                ? TransitionOutcome.NotAllowed
                : TransitionOutcome.Missing;
        }

        await DeleteAsync(transaction, video, undo, ct);
        await transaction.AuditAsync("video.delete", videoId, ct);
        await transaction.CommitAsync(ct);
        return TransitionOutcome.Moved;
    }

    internal static async Task DeleteAsync(LifecycleTransaction transaction, LockedVideo video, TimeSpan undo, CancellationToken ct)
    {
        var videoId = video.Id;
        await transaction.MoveAsync(video, VideoTrigger.Deleted, null, ct);
        TaskFailure cancelled = new(FailureCategory.Cancelled, "The video was deleted.", null, IsPermanent: true);
        foreach (
            var jobId in await transaction.Connection.ListAsync(
                "select id from jobs where video_id = $1 and state = any($2) order by id",
                [videoId, JobLifecycle.OpenNames],
                row => row.GetGuid(0),
                ct
            )
        )
        {
            if (await transaction.LockJobAsync(jobId, ct) is { } job)
            {
                await transaction.MoveAsync(job, video with { State = VideoState.Deleted }, JobTrigger.Cancelled, cancelled, ct);
            }
        }

        const string IsHeld = "select hold_reason is not null from videos where id = $1";
        if (undo > TimeSpan.Zero || await transaction.Connection.ScalarAsync<bool>(IsHeld, [videoId], ct))
        {
            await transaction.Connection.ExecuteAsync(
                "insert into restorable_videos (video_id, until) values ($1, now() + $2)",
                [videoId, undo],
                ct
            );
            // Its copy in the chunk store is removed now. The removal must not delete the video again after a restoration.
            await transaction.Connection.ExecuteAsync(
                "update chunk_uploads set withdrawn_at = now() where video_id = $1 and withdrawn_at is null",
                [videoId],
                ct
            );
        }
        else
        {
            await ForgetDeadLettersAsync(transaction, [videoId], ct);
        }

        // The upload's Idempotency-Key becomes free.
        await transaction.Connection.ExecuteAsync("update upload_sessions set idempotency_key = null where video_id = $1", [videoId], ct);
        await transaction.SweepAsync(videoId, ct);
    }

    /// <returns>The deleted video, or <see langword="null"/> if it cannot be restored.</returns>
    public Task<VideoDetails?> FindRestorableAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync($"{SelectRestorable} where v.id = $1", [videoId], Map, ct);

    /// <summary>Lists deleted videos that can be restored, newest first.</summary>
    /// <param name="below">The last id of the previous page, or null for the first page.</param>
    public async Task<IReadOnlyList<VideoDetails>> ListRestorableAsync(Guid? ownerId, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            {SelectRestorable} where ($1::uuid is null or v.owner_id = $1) and ($2::uuid is null or v.id < $2) order by v.id desc limit $3
            """,
            [ownerId, below, most],
            Map,
            ct
        );

    public Task<long> CountRestorableAsync(Guid? ownerId, CancellationToken ct) =>
        database.Source.ScalarAsync<long>(
            $"""
            select count(*) from restorable_videos r join videos v on v.id = r.video_id
            where {IsRestorableSql} and ($1::uuid is null or v.owner_id = $1)
            """,
            [ownerId],
            ct
        );

    /// <summary>Undoes a deletion for the video's owner.</summary>
    public Task<TransitionOutcome> RestoreAsync(Guid videoId, CancellationToken ct) => RestoreAsync(videoId, isAdmin: false, ct);

    /// <summary>
    /// Undoes a deletion. A READY or FAILED video is as it was. One that was being processed gets a new job.
    /// </summary>
    /// <returns>Moved; NotAllowed if it was taken down and the caller is no admin; Missing if it cannot be restored.</returns>
    public async Task<TransitionOutcome> RestoreAsync(Guid videoId, bool isAdmin, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        const string Take = $"delete from restorable_videos r using videos v where v.id = $1 and r.video_id = $1 and {IsRestorableSql}";
        if (
            await transaction.LockVideoAsync(videoId, ct) is not { State: VideoState.Deleted } video
            || await connection.ExecuteAsync(Take, [videoId], ct) == 0
        )
        {
            return TransitionOutcome.Missing;
        }

        var wasTakenDown =
            await connection.ExecuteAsync(
                "update videos set takedown_reason = null, taken_down_at = null where id = $1 and taken_down_at is not null",
                [videoId],
                ct
            ) == 1;
        if (wasTakenDown && !isAdmin)
        {
            return TransitionOutcome.NotAllowed; // rolled back
        }

        var before = await connection.ScalarAsync<string>(
            "select state from video_history where video_id = $1 and sequence = $2",
            [videoId, video.Sequence - 1],
            ct
        );
        switch (VideoLifecycle.Table.Parse(before!))
        {
            case VideoState.Ready:
                await transaction.MoveAsync(video, VideoTrigger.Restored, null, ct);
                await CaptionJobs.RestoredAsync(transaction, video, ct);
                await DescribeJobs.FollowAsync(transaction, video, ct);
                break;
            case VideoState.Failed:
                await transaction.MoveAsync(video, VideoTrigger.RestoredFailed, await FailureAsync(connection, videoId, ct), ct);
                break;
            default:
                await transaction.MoveAsync(video, VideoTrigger.RestoredUnfinished, null, ct);
                // Players can have segments of the cancelled job, and a segment's address never stands for other bytes.
                var version = await connection.ScalarAsync<int>("select max(version) + 1 from jobs where video_id = $1", [videoId], ct);
                await JobStore.InsertAsync(transaction, video, JobTrigger.Created, new(JobKind.Ingest, version), ct);
                break;
        }

        // The deletion has cancelled the placing of an edge copy. If one is wanted, workers place another.
        await connection.ExecuteAsync(
            """
            update edge_copies e set is_wanted = false from jobs j
            where e.video_id = $1 and e.is_wanted and j.id = e.id and j.state = 'cancelled'
            """,
            [videoId],
            ct
        );
        await connection.ExecuteAsync(VideoUses.NoteSql, [videoId], ct);
        await transaction.AuditAsync("video.restore", videoId, ct);
        await transaction.EnforceStorageQuotaAsync(video.OwnerId, 0, ct);
        await transaction.CommitAsync(ct);
        return TransitionOutcome.Moved;
    }

    /// <summary>Makes deletions permanent whose time for undo is over. Object cleanup then removes everything of these videos.</summary>
    public async Task EndUndoAsync(CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        // Locks the videos first, as a restoration does. One that is being restored is skipped.
        var ended = await transaction.Connection.ListAsync(
            """
            with ended as materialized (
                select v.id from restorable_videos r join videos v on v.id = r.video_id
                where r.until <= now() and v.hold_reason is null order by r.until limit $1 for update of v skip locked)
            delete from restorable_videos r using ended where r.video_id = ended.id returning r.video_id
            """,
            [Batch],
            row => row.GetGuid(0),
            ct
        );
        if (ended.Count == 0)
        {
            return;
        }

        await ForgetDeadLettersAsync(transaction, [.. ended], ct);
        foreach (var videoId in ended)
        {
            await transaction.SweepAsync(videoId, ct);
        }

        await transaction.CommitAsync(ct);
    }

    /// <summary>Gives up failed jobs whose dead letters could no longer be seen or cleared.</summary>
    private static async Task ForgetDeadLettersAsync(LifecycleTransaction transaction, Guid[] videoIds, CancellationToken ct)
    {
        var jobIds = await transaction.Connection.ListAsync(
            "delete from dead_letters where video_id = any($1) returning job_id",
            [videoIds],
            row => row.GetGuid(0),
            ct
        );
        await transaction.CloseTasksAsync([.. jobIds], ct);
    }

    /// <summary>Returns why the video was FAILED. Its own row lost this with the deletion, but the job has it.</summary>
    private static Task<TaskFailure?> FailureAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct) =>
        connection.FirstAsync(
            """
            select failure_category, failure_reason from jobs
            where video_id = $1 and kind = 'ingest' and failure_category is not null order by sequence desc limit 1
            """,
            [videoId],
            row => new TaskFailure(
                Enum.Parse<FailureCategory>(row.GetString(0), ignoreCase: true),
                row.GetString(1),
                null,
                IsPermanent: true
            ),
            ct
        );
}
