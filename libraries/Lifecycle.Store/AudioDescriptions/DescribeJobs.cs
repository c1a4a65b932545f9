using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.AudioDescriptions;

/// <summary>Keeps a track of each audio description in the served version. An open job is always for that version.</summary>
public sealed class DescribeJobs(LifecycleDatabase database)
{
    /// <returns><see langword="null"/> if the description was removed, or its file is not served.</returns>
    public Task<DescriptionOrder?> FindAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select d.object_key, d.language, d.range_start, d.range_end, d.range_cuts, p.catalogue::text, {ServedRange.Columns},
                coalesce(p.media ->> 'untrimmedSeconds', p.catalogue ->> 'durationSeconds')::float8
            from {DescribedTracks.OfServedSql} where d.job_id = $1 and not {DescribedTracks.ExistsSql}
            """,
            [jobId],
            row => new DescriptionOrder(
                row.GetString(0),
                row.GetString(1),
                ServedRange.Read(row, 2),
                JsonSerializer.Deserialize(row.GetString(5), MediaJson.Default.Catalogue)!,
                ServedRange.Read(row, 6),
                row.GetDouble(9)
            ),
            ct
        );

    internal static async Task StartAsync(LifecycleTransaction transaction, LockedVideo video, Guid id, CancellationToken ct)
    {
        var jobId = await JobStore.InsertAsync(transaction, video, JobTrigger.Created, new(JobKind.Describe, Version: 0), ct);
        await transaction.Connection.ExecuteAsync("update audio_descriptions set job_id = $2 where id = $1", [id, jobId], ct);
    }

    /// <summary>Follows a switch of versions or a restoration. A version with the times of another one shares its tracks.</summary>
    internal static async Task FollowAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        var connection = transaction.Connection;
        const string Jobs = "select job_id from audio_descriptions where video_id = $1";
        var jobIds = await connection.ListAsync(Jobs, [video.Id], row => row.GetNullable<Guid?>(0), ct);
        if (jobIds.Count == 0)
        {
            return;
        }

        await connection.ExecuteAsync(
            $"""
            insert into described_tracks (video_id, version, description_id, rendition)
            select v.id, p.version, d.id, t.rendition from {DescribedTracks.OfServedSql}
            join described_tracks t on t.description_id = d.id join video_versions o on o.video_id = v.id and o.version = t.version
            where v.id = $1 and (o.range_start, o.range_end, o.range_cuts, o.catalogue -> 'video' -> 0 -> 'delay')
                is not distinct from (p.range_start, p.range_end, p.range_cuts, p.catalogue -> 'video' -> 0 -> 'delay')
            on conflict do nothing
            """,
            [video.Id],
            ct
        );
        var missing = await connection.ListAsync(
            $"""
            select d.id from {DescribedTracks.OfServedSql} left join jobs j on j.id = d.job_id
            where v.id = $1 and not {DescribedTracks.ExistsSql}
                and case d.state when 'accepted' then {DescribedTracks.CoversSql} else j.state = any($2) end
            """,
            [video.Id, JobLifecycle.OpenNames],
            row => row.GetGuid(0),
            ct
        );
        await DiscardAsync(transaction, video, jobIds, ct);
        foreach (var id in missing)
        {
            await StartAsync(transaction, video, id, ct);
        }
    }

    /// <summary>Puts a job's description in place of the earlier one of its language.</summary>
    internal static async Task PublishAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        Guid jobId,
        EncodedDescription result,
        CancellationToken ct
    )
    {
        var connection = transaction.Connection;
        const string Pending = "select language from audio_descriptions where job_id = $1 and state = 'pending'";
        if (await connection.ScalarAsync<string>(Pending, [jobId], ct) is { } language)
        {
            await RemoveAsync(transaction, video, language, ["accepted"], ct);
        }

        var rendition = result.Track is null ? null : JsonSerializer.Serialize(result.Track, MediaJson.Default.AudioRendition);
        await connection.ExecuteAsync(
            """
            with accepted as (
                update audio_descriptions set state = 'accepted', range_start = $2, range_end = $3, range_cuts = $6
                where job_id = $1 returning id, video_id)
            insert into described_tracks (video_id, version, description_id, rendition)
            select video_id, $4, id, $5::jsonb from accepted where $5::jsonb is not null
            """,
            [jobId, result.Range.Start, result.Range.End, video.Version, rendition, result.Range.Cuts.ToColumn()],
            ct
        );
        await transaction.ContentChangedAsync(video, ct);
    }

    /// <summary>Removes descriptions of the served file. Object cleanup removes their objects, also from a CDN.</summary>
    /// <returns>Whether there was one.</returns>
    internal static async Task<bool> RemoveAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        string language,
        string[] states,
        CancellationToken ct
    )
    {
        var jobIds = await transaction.Connection.ListAsync(
            """
            with removed as (
                delete from audio_descriptions d using videos v
                where v.id = $1 and d.video_id = $1 and d.source_key is not distinct from v.source_key
                    and d.language = $2 and d.state = any($3) returning d.job_id, d.state),
            swept as (
                insert into sweeps (video_id, due, purges)
                select $1, now() + after, true from removed, unnest('{5 s, 50 s}'::interval[]) after where state = 'accepted'
                on conflict (video_id, due) do update set purges = true)
            select job_id from removed
            """,
            [video.Id, language, states],
            row => row.GetNullable<Guid?>(0),
            ct
        );
        await DiscardAsync(transaction, video, jobIds, ct);
        await transaction.SweepAsync(video.Id, ct);
        return jobIds.Count > 0;
    }

    /// <summary>A failed job loses its dead letter, which would keep a replaced file of the video stored.</summary>
    private static async Task DiscardAsync(LifecycleTransaction transaction, LockedVideo video, List<Guid?> jobIds, CancellationToken ct)
    {
        TaskFailure failure = new(FailureCategory.Cancelled, "The video or its audio description has changed.", null, IsPermanent: true);
        foreach (var jobId in jobIds.OfType<Guid>())
        {
            if (await transaction.LockJobAsync(jobId, ct) is { State: not (JobState.Completed or JobState.Failed) } job)
            {
                await transaction.MoveAsync(job, video, JobTrigger.Cancelled, failure, ct);
            }

            await transaction.Connection.ExecuteAsync("delete from dead_letters where job_id = $1", [jobId], ct);
            await transaction.CloseTasksAsync([jobId], ct);
        }
    }
}
