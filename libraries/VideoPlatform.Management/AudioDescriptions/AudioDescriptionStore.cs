using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Transitions;

namespace VideoPlatform.Management.AudioDescriptions;

/// <param name="IsPending">Whether it has yet to pass its checks.</param>
/// <param name="Status">ready, processing, failed or too_short, for the served version.</param>
/// <param name="Progress">0 to 1.</param>
public sealed record AudioDescription(
    string Language,
    bool IsPending,
    string Status,
    double Progress,
    string? Failure,
    string? FileName,
    ReferencedObject File,
    SourceRange Range,
    DateTimeOffset CreatedAt
);

/// <summary>Lists and removes the uploaded audio descriptions of a video's served file.</summary>
public sealed class AudioDescriptionStore(LifecycleDatabase database)
{
    /// <returns>By language. A pending one follows the one that it is to replace.</returns>
    public async Task<IReadOnlyList<AudioDescription>> ListAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select d.language, d.state = 'pending' as is_pending,
                case when {DescribedTracks.ExistsSql} then 'ready' when j.state = any($2) then 'processing'
                    when d.state = 'accepted' and not {DescribedTracks.CoversSql} then 'too_short' else 'failed' end as status,
                coalesce({JobProgress.Sql}, 0) as progress, case when j.state = 'failed' then j.failure_reason end as failure,
                d.file_name, d.object_key as key, d.bytes, encode(d.sha256, 'hex') as sha256,
                d.range_start as range, d.range_end, d.range_cuts, d.created_at
            from {DescribedTracks.OfServedSql} left join jobs j on j.id = d.job_id
            where v.id = $1 and d.state <> 'receiving' order by 1, 2
            """,
            [videoId, JobLifecycle.OpenNames],
            row =>
                row.Map(rows => rows.GetRowParser<AudioDescription>(), nameof(AudioDescription.File)) with
                {
                    File = row.Map(rows => rows.GetRowParser<ReferencedObject>()),
                },
            ct
        );

    /// <returns>False if there is none.</returns>
    public async Task<bool> DeleteAsync(Guid videoId, string language, bool onlyPending, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.LockVideoAsync(videoId, ct) is not { State: VideoState.Ready } video
            || !await DescribeJobs.RemoveAsync(transaction, video, language, onlyPending ? ["pending"] : ["pending", "accepted"], ct)
        )
        {
            return false;
        }

        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("video.delete_audio_description", videoId, [("language", language)], ct);
        await transaction.CommitAsync(ct);
        return true;
    }
}
