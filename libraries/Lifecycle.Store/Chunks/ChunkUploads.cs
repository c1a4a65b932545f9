using Lifecycle.Contracts.Chunks;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Chunks;

public static class ChunkUploadServices
{
    public static IServiceCollection AddChunkUploadStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<ChunkUploads>();
}

/// <summary>An upload to the chunk store, as shown to its sender.</summary>
/// <param name="IsOwned">Whether an account owns it.</param>
/// <param name="Percent">0 to 100. Only decreases when a failed upload is replayed.</param>
/// <param name="Chunks">Null until the video has been split into chunks.</param>
public sealed record ChunkUpload(
    Guid Id,
    Guid VideoId,
    bool IsOwned,
    string Title,
    string? FileName,
    UploadPhase Phase,
    int Percent,
    DateTimeOffset StartedAt,
    int? Chunks,
    string? Error
);

/// <summary>Stores uploads to the chunk store. Phases before the distribution are derived from its job and cannot contradict it.</summary>
public sealed class ChunkUploads(LifecycleDatabase database)
{
    private const string Select = $"""
        select c.id, c.video_id, c.title, v.file_name, c.phase, c.chunks, c.chunks_done, c.started_at, v.state, j.state as job,
            j.failure_reason, coalesce({JobProgress.Sql}, 0) as progress, v.owner_id is not null as is_owned
        from chunk_uploads c join videos v on v.id = c.video_id
        left join lateral (select * from jobs where video_id = v.id and kind = 'distribute' order by sequence desc limit 1) j on true
        """;

    /// <summary>
    /// Marks an upload in progress for the chunk store. Can be repeated. The distribution job is created once the source is verified.
    /// </summary>
    public Task OpenAsync(Guid id, Guid videoId, string title, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            insert into chunk_uploads (id, video_id, title) select $1, id, $3 from videos where id = $2 and state = 'UPLOADING'
            on conflict (video_id) do nothing
            """,
            [id, videoId, title],
            ct
        );

    public Task<long> CountActiveAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<long>(
            "select count(*) from jobs where kind = 'distribute' and state = any($1)",
            [JobLifecycle.OpenNames],
            ct
        );

    public Task<ChunkUpload?> FindAsync(Guid id, CancellationToken ct) => FirstAsync("c.id", id, ct);

    public Task<ChunkUpload?> FindByVideoAsync(Guid videoId, CancellationToken ct) => FirstAsync("c.video_id", videoId, ct);

    /// <summary>Records the progress of the distribution, if the caller still holds the task's lease.</summary>
    /// <param name="chunks">Total number.</param>
    /// <param name="done">Number of chunks finished in this phase.</param>
    public Task NoteAsync(ClaimedTask task, UploadPhase phase, int chunks, int done, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update chunk_uploads set phase = $3, chunks = $4, chunks_done = case when phase = $3 then greatest(chunks_done, $5) else $5 end
            where video_id = $1 and exists (select from tasks where id = $2 and lease_token = $6)
            """,
            [task.VideoId, task.TaskId, UploadPhases.NameOf(phase), chunks, done, task.LeaseToken],
            ct
        );

    /// <summary>
    /// Takes private videos back from the chunk store, because its nodes serve everyone: cancels their distribution and has <see
    /// cref="ListRemovableAsync"/> list them. The chunk store never accepts them again.
    /// </summary>
    public async Task WithdrawPrivateAsync(int most, CancellationToken ct)
    {
        foreach (
            var (videoId, jobId) in await database.Source.ListAsync(
                $"""
                select v.id, j.id from chunk_uploads c join videos v on v.id = c.video_id
                cross join lateral (select id from jobs where video_id = v.id and kind = 'distribute' order by sequence desc limit 1) j
                where c.is_suspect and c.withdrawn_at is null and not {AccessSql.IsOpen} limit $1
                """,
                [most],
                row => (row.GetGuid(0), row.GetGuid(1)),
                ct
            )
        )
        {
            await using var transaction = await database.BeginAsync(ct);
            if (
                await transaction.LockVideoAsync(videoId, ct) is { } video
                && await transaction.Connection.ExecuteAsync(
                    $"""
                    update chunk_uploads set withdrawn_at = now()
                    where video_id = $1 and exists (select from videos v where id = $1 and not {AccessSql.IsOpen})
                    """,
                    [videoId],
                    ct
                ) == 1
                && await transaction.LockJobAsync(jobId, ct) is { } job
            )
            {
                TaskFailure failure = new(FailureCategory.Cancelled, "The video is private.", null, IsPermanent: true);
                await transaction.MoveAsync(job, video, JobTrigger.Cancelled, failure, ct);
                await transaction.Connection.ExecuteAsync("delete from dead_letters where job_id = $1", [jobId], ct);
                await transaction.CommitAsync(ct);
            }
        }
    }

    /// <summary>
    /// Lists deleted and withdrawn videos that the chunk store may still have and that no running task can recreate. The order is random,
    /// so that one that cannot be removed does not block the others.
    /// </summary>
    public async Task<IReadOnlyList<Guid>> ListRemovableAsync(int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select c.video_id from chunk_uploads c join videos v on v.id = c.video_id
            where c.is_suspect and (v.state = 'DELETED' or c.withdrawn_at is not null) and not exists (
                select from tasks t join jobs j on j.id = t.job_id where t.video_id = v.id and t.state = 'leased' and j.kind = 'distribute')
            order by random() limit $1
            """,
            [most],
            row => row.GetGuid(0),
            ct
        );

    /// <summary>Whether a deletion at the chunk store deletes the video: it was uploaded there and has not been withdrawn.</summary>
    public Task<bool> IsKeptAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            "select exists (select from chunk_uploads where video_id = $1 and withdrawn_at is null)",
            [videoId],
            ct
        );

    /// <summary>Called when the chunk store has removed the video.</summary>
    public Task DeleteRowAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from chunk_uploads where video_id = $1", [videoId], ct);

    private Task<ChunkUpload?> FirstAsync(string column, Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where {column} = $1 and v.state not in ('ABORTING', 'DELETED')", [id], Map, ct);

    private static ChunkUpload Map(NpgsqlDataReader row)
    {
        var stored = row.Map(rows => rows.GetRowParser<Stored>());
        var (phase, done) = PhaseOf(stored.Phase, stored.Chunks, stored.ChunksDone, stored.State, stored.Job, stored.Progress);
        var failed = stored.Job is { } state && JobLifecycle.IsLost(state);
        return new(
            stored.Id,
            stored.VideoId,
            stored.IsOwned,
            stored.Title,
            stored.FileName,
            failed ? UploadPhase.Failed : phase,
            UploadPhases.Percent(phase, done),
            stored.StartedAt,
            stored.Chunks,
            failed ? stored.FailureReason ?? "The distribution to the chunk store failed." : null
        );
    }

    /// <param name="progress">Of the job, 0 to 1. Nearly all of it is the encoding before the video is cut.</param>
    private static (UploadPhase Phase, double Done) PhaseOf(
        string? phase,
        int? chunks,
        int chunksDone,
        VideoState video,
        JobState? job,
        double progress
    ) =>
        (job, phase) switch
        {
            (null, _) => (UploadPhase.Uploading, video == VideoState.Completing ? 1 : 0),
            (JobState.Completed, _) => (UploadPhase.Completed, 1),
            (_, { } noted) => (UploadPhases.Parse(noted), chunks is > 0 and var all ? (double)chunksDone / all : 0),
            _ when progress > 0 => (UploadPhase.Chunking, progress),
            _ => (UploadPhase.Processing, job == JobState.Queued ? 0 : 1),
        };

    internal sealed record Stored(
        Guid Id,
        Guid VideoId,
        bool IsOwned,
        string Title,
        string? FileName,
        string? Phase,
        int? Chunks,
        int ChunksDone,
        DateTimeOffset StartedAt,
        VideoState State,
        JobState? Job,
        string? FailureReason,
        double Progress
    );
}
