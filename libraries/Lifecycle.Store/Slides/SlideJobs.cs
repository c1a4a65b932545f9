using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Slides;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Workers;

namespace Lifecycle.Store.Slides;

public enum SlideRequest
{
    Accepted,
    NotReady,
    NoReader,
    NoVideoTrack,

    /// <summary>Text cannot be read in the smallest rendition.</summary>
    Archived,
}

/// <param name="Catalogue">Of the served version, like <paramref name="Range"/>.</param>
/// <param name="Count">The slides that earlier runs have found.</param>
public sealed record SlideWork(Catalogue Catalogue, SourceRange Range, string? Language, int Count);

/// <summary>Creates the jobs that find slides. They run in idle time, and only on workers with Tesseract.</summary>
public sealed class SlideJobs(LifecycleDatabase database)
{
    /// <summary>What a worker with Tesseract lists beside its encoders.</summary>
    public const string Capability = "tesseract";

    /// <summary>Above that of optimisations, which take far longer.</summary>
    private const int Priority = 2;

    private const string HasReader = "exists (select from slide_readers where last_seen > now() - $1)";

    private const string IsFirstServed = """
        select not exists (select from videos v join video_sources s on s.video_id = v.id and s.source_key is not distinct from v.source_key
            where v.id = $1 and s.was_served)
        """;

    /// <summary>Records that a worker with Tesseract runs.</summary>
    public Task AnnounceReaderAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "insert into slide_readers (last_seen) values (now()) on conflict (is_only) do update set last_seen = now()",
            [],
            ct
        );

    public Task<bool> HasReaderAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>($"select {HasReader}", [WorkerRegistry.ForgottenAfter], ct);

    /// <returns>The latest job for the served file, or <see langword="null"/> if it was never searched.</returns>
    public Task<Guid?> FindLatestAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ScalarAsync<Guid?>(
            """
            select j.id from jobs j join videos v on v.id = j.video_id and v.source_key is not distinct from j.source_key
            where v.id = $1 and j.kind = 'slides' order by j.sequence desc limit 1
            """,
            [videoId],
            ct
        );

    /// <summary>Discards the served file's slides and finds them again, unless that is being done.</summary>
    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    public async Task<SlideRequest> RequestAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { State: VideoState.Ready } video)
        {
            return SlideRequest.NotReady;
        }

        var outcome = await CheckAsync(transaction, videoId, ct);
        if (outcome != SlideRequest.Accepted || (await OpenJobsAsync(transaction, videoId, ct)).Count > 0)
        {
            return outcome;
        }

        var jobId = await StartAsync(transaction, video, ct);
        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("job.create", jobId, [("video", $"{videoId}")], ct);
        await transaction.EnforceStorageQuotaAsync(video.OwnerId, 1, ct);
        await transaction.CommitAsync(ct);
        return outcome;
    }

    /// <returns><see langword="null"/> if the video serves another file by now, or a later job has replaced this one.</returns>
    public Task<SlideWork?> FindWorkAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select p.catalogue::text, {ServedRange.Columns}, v.language,
                (select count(*)::int from slides s where s.video_id = v.id and s.source_key = coalesce(v.source_key, '')) as count
            from jobs j join videos v on v.id = j.video_id and v.source_key is not distinct from j.source_key
            join video_versions p on p.video_id = v.id and p.version = v.version
            where j.id = $1 and not exists (select from jobs l where l.video_id = v.id and l.kind = 'slides' and l.sequence > j.sequence)
            """,
            [jobId],
            row => row.Map(rows => rows.GetRowParser<SlideWork>()),
            ct
        );

    /// <summary>Finds the last slide so far, which can continue in the next piece.</summary>
    public Task<(Guid Id, PicturedSlide? Slide)> FindLastAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {SlideRows.Columns}, s.picture, s.id from {SlideRows.OfServedFile} order by s.starts_at desc limit 1",
            [videoId],
            row => (row.GetGuid(5), (PicturedSlide?)new PicturedSlide(SlideRows.Read(row), row.GetFieldValue<byte[]>(4))),
            ct
        );

    /// <summary>Follows the publication of another file. One that is restored keeps its slides, and what was decided about them.</summary>
    internal static async Task StartIfPossibleAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        if (
            await CheckAsync(transaction, video.Id, ct) == SlideRequest.Accepted
            && await transaction.Connection.ScalarAsync<bool>(IsFirstServed, [video.Id], ct)
        )
        {
            await StartAsync(transaction, video, ct);
        }
    }

    internal static async Task CancelAsync(LifecycleTransaction transaction, LockedVideo video, string reason, CancellationToken ct)
    {
        TaskFailure failure = new(FailureCategory.Cancelled, reason, null, IsPermanent: true);
        foreach (var jobId in await OpenJobsAsync(transaction, video.Id, ct))
        {
            await transaction.MoveAsync((await transaction.LockJobAsync(jobId, ct))!, video, JobTrigger.Cancelled, failure, ct);
        }
    }

    private static Task<List<Guid>> OpenJobsAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.ListAsync(
            "select id from jobs where video_id = $1 and kind = 'slides' and state = any($2)",
            [videoId, JobLifecycle.OpenNames],
            row => row.GetGuid(0),
            ct
        );

    private static Task<SlideRequest> CheckAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            $"""
            select {HasReader}, p.catalogue -> 'video' -> 0 is not null, v.is_archived
            from videos v join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $2
            """,
            [WorkerRegistry.ForgottenAfter, videoId],
            row =>
                !row.GetBoolean(0) ? SlideRequest.NoReader
                : !row.GetBoolean(1) ? SlideRequest.NoVideoTrack
                : row.GetBoolean(2) ? SlideRequest.Archived
                : SlideRequest.Accepted,
            ct
        );

    private static async Task<Guid> StartAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        var jobId = await JobStore.InsertAsync(transaction, video, JobTrigger.Created, new(JobKind.Slides, 0, Priority: Priority), ct);
        await transaction.Connection.ExecuteAsync(
            $"""
            with discarded as (delete from slides where id in (select s.id from {SlideRows.OfServedFile}))
            update tasks set needs = needs || $3::text where job_id = $2
            """,
            [video.Id, jobId, Capability],
            ct
        );
        await SlideRows.IndexAsync(transaction.Connection, video.Id, ct);
        return jobId;
    }
}
