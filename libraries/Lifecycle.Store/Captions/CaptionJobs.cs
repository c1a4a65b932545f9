using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Captions;

/// <param name="Cues">What earlier runs have transcribed, up to the millisecond <paramref name="DoneUntil"/> of the source.</param>
/// <param name="Subtitles">What the plan has found in the source, as JSON.</param>
/// <param name="Catalogue">Of the served version, like <paramref name="Range"/>.</param>
/// <param name="DoneFrom">Where the first of those runs began.</param>
/// <param name="IsUnasked">Whether the platform has started it, because the video had no captions.</param>
/// <param name="Levels">The <see cref="TrackLevels"/> of the audio tracks, as JSON.</param>
public sealed record CaptionWork(
    IReadOnlyList<Cue> Cues,
    int DoneUntil,
    string Language,
    string? Subtitles,
    Catalogue Catalogue,
    SourceRange Range,
    int DoneFrom,
    bool IsUnasked,
    string Levels
);

/// <summary>Creates the jobs that make caption tracks. They begin when the video is READY, and never change its state.</summary>
public sealed class CaptionJobs(LifecycleDatabase database)
{
    /// <summary>Lower than the priority of the jobs that make videos READY.</summary>
    private const int Priority = 3;

    /// <summary>SQL: whether viewers get no track of video <c>v</c>, and its owner has deleted none.</summary>
    private const string LacksCaptions = $"""
        not exists (select from captions c where {CaptionRows.IsOfferedSql}) and not {CaptionRows.HasDeletedSql}
        """;

    /// <returns>The new job, or the one that is already transcribing this language.</returns>
    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    public async Task<(CaptionOutcome Outcome, Guid JobId)> TranscribeAsync(Guid videoId, string language, CancellationToken ct)
    {
        const string HasAudio = "select catalogue -> 'audio' <> '[]' from video_versions where video_id = $1 and version = $2";
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await transaction.LockVideoAsync(videoId, ct) is not { State: VideoState.Ready } video)
        {
            return (CaptionOutcome.NotReady, default);
        }

        const string Unasked = "delete from caption_jobs where video_id = $1 and is_unasked returning job_id";
        var unasked = await connection.ListAsync(Unasked, [videoId], row => row.GetGuid(0), ct);
        await CancelAsync(transaction, video, unasked, "The owner has asked for other captions.", ct);
        var open = await connection.FirstAsync(
            """
            select j.id, c.language from caption_jobs c join jobs j on j.id = c.job_id
            where c.video_id = $1 and c.subtitles is null and j.state = any($2)
            """,
            [videoId, JobLifecycle.OpenNames],
            row => (Id: row.GetGuid(0), Language: row.GetString(1)),
            ct
        );
        var known =
            open.Language == language ? CaptionOutcome.Done
            : open.Id != default ? CaptionOutcome.OtherJobOpen
            : !await connection.ScalarAsync<bool>(HasAudio, [videoId, video.Version], ct) ? CaptionOutcome.NoAudio
            : await CaptionRows.RefusalAsync(connection, videoId, language, CaptionOrigin.Automatic, ct);
        if (known is { } outcome)
        {
            return (outcome, open.Id);
        }

        var jobId = await InsertAsync(transaction, video, language, null, ct);
        await transaction.AuditAsync("job.create", jobId, [("video", $"{videoId}")], ct);
        await transaction.EnforceStorageQuotaAsync(video.OwnerId, 1, ct);
        await transaction.CommitAsync(ct);
        return (CaptionOutcome.Created, jobId);
    }

    /// <returns><see langword="null"/> if nothing is left to do: the file was replaced, or unasked captions are not needed.</returns>
    public Task<CaptionWork?> FindAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select c.starts, c.ends, c.texts, c.done_until, c.language, c.subtitles::text, p.catalogue::text, {ServedRange.Columns},
                c.done_from, c.is_unasked, coalesce(p.media ->> 'levels', '[]') as levels
            from caption_jobs c join videos v on v.id = c.video_id join video_versions p on p.video_id = v.id and p.version = v.version
            where c.job_id = $1 and (not c.is_unasked or {LacksCaptions})
            """,
            [jobId],
            row => row.Map(rows => rows.GetRowParser<CaptionWork>(), nameof(CaptionWork.Cues)) with { Cues = [.. CaptionRows.CuesOf(row)] },
            ct
        );

    /// <summary>Follows the switch to a file: ends the work on the previous one, and has its subtitles extracted, once.</summary>
    internal static async Task SourcePublishedAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        var (subtitles, language, outdated) = await transaction.Connection.FirstAsync(
            """
            with outdated as (delete from caption_jobs where video_id = $1 returning job_id)
            select case when s.was_extracted is not true then p.media ->> 'subtitles' end, v.language, array(table outdated)
            from videos v join video_versions p on p.video_id = v.id and p.version = v.version
            left join video_sources s on s.video_id = v.id and s.source_key is not distinct from v.source_key where v.id = $1
            """,
            [video.Id],
            row => (row.GetNullable<string>(0), row.GetNullable<string>(1), row.GetFieldValue<Guid[]>(2)),
            ct
        );
        await CancelAsync(transaction, video, outdated, "The video's file was replaced.", ct);
        if (subtitles is not null)
        {
            await InsertAsync(transaction, video, LanguageTags.Normalize(language) ?? LanguageTags.Unknown, subtitles, ct);
        }
    }

    /// <summary>Starts a transcription if the served file has audio and no captions, and none are being made.</summary>
    internal static async Task TranscribeIfMissingAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        var language = await transaction.Connection.ScalarAsync<string>(
            $"""
            select coalesce(v.language, '') from videos v join video_versions p on p.video_id = v.id and p.version = v.version
            where v.id = $1 and p.catalogue -> 'audio' <> '[]' and {LacksCaptions}
                and not exists (select from caption_jobs c join jobs j on j.id = c.job_id
                    where c.video_id = $1 and (c.subtitles is null or j.state <> 'failed'))
            """,
            [video.Id],
            ct
        );
        if (language is not null)
        {
            await InsertAsync(transaction, video, LanguageTags.Normalize(language) ?? LanguageTags.Unknown, null, ct, isUnasked: true);
        }
    }

    /// <summary>Repeats an extraction that was cancelled before the video was restored, because no route starts one.</summary>
    internal static async Task RestoredAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        await CaptionVersions.IndexAsync(transaction.Connection, video.Id, ct); // an upgrade does not index deleted videos again
        var (language, subtitles) = await transaction.Connection.FirstAsync(
            """
            delete from caption_jobs c using jobs j
            where c.video_id = $1 and c.subtitles is not null and j.id = c.job_id and j.state = 'cancelled'
            returning c.language, c.subtitles::text
            """,
            [video.Id],
            row => (row.GetString(0), row.GetNullable<string>(1)),
            ct
        );
        if (subtitles is not null)
        {
            await InsertAsync(transaction, video, language, subtitles, ct);
        }
    }

    private static async Task CancelAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        IEnumerable<Guid> jobIds,
        string reason,
        CancellationToken ct
    )
    {
        TaskFailure failure = new(FailureCategory.Cancelled, reason, null, IsPermanent: true);
        foreach (var jobId in jobIds)
        {
            await transaction.MoveAsync((await transaction.LockJobAsync(jobId, ct))!, video, JobTrigger.Cancelled, failure, ct);
        }
    }

    private static async Task<Guid> InsertAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        string language,
        string? subtitles,
        CancellationToken ct,
        bool isUnasked = false
    )
    {
        NewJob job = new(subtitles is null ? JobKind.Transcribe : JobKind.Subtitles, Version: 0, Priority: Priority);
        var jobId = await JobStore.InsertAsync(transaction, video, JobTrigger.Created, job, ct);
        await transaction.Connection.ExecuteAsync(
            "insert into caption_jobs (job_id, video_id, language, subtitles, is_unasked) values ($1, $2, $3, $4::jsonb, $5)",
            [jobId, video.Id, language, subtitles, isUnasked],
            ct
        );
        return jobId;
    }
}
