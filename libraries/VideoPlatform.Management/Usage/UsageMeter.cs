using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace VideoPlatform.Management.Usage;

/// <summary>
/// Measures videos by listing their prefixes, so every object counts, even one that no row refers to. A video is due when one of its jobs
/// changes state and after each sweep: code that writes other objects calls <see cref="LifecycleTransaction.SweepAsync"/>.
/// </summary>
public sealed class UsageMeter(LifecycleDatabase database, ObjectStore objects)
{
    private const int MaxVideos = 200;

    private const int MaxFolded = 1000;

    /// <summary>After this, another replica measures the video instead.</summary>
    private static readonly TimeSpan _claimFor = TimeSpan.FromSeconds(45);

    private static readonly TimeSpan _changingEvery = TimeSpan.FromMinutes(1);

    /// <summary>Finds what was changed in the bucket from outside.</summary>
    private static readonly TimeSpan _settledEvery = TimeSpan.FromDays(30);

    /// <summary>Whether the last pass left videos that are due.</summary>
    public bool IsBehind { get; private set; }

    public async Task PassAsync(CancellationToken ct)
    {
        var measured = 0;
        while (measured < MaxVideos && await MeasureNextAsync(ct))
        {
            measured++;
        }

        IsBehind = measured == MaxVideos;
        while (await FoldAsync(ct) == MaxFolded) { }
    }

    private async Task<bool> MeasureNextAsync(CancellationToken ct)
    {
        // The latest first, so that new changes do not wait for all the videos of an upgrade.
        var (videoId, claim) = await database.Source.FirstAsync(
            """
            update video_usage set due = now() + $1
            where video_id = (select video_id from video_usage where due <= now() order by due desc limit 1 for update skip locked)
            returning video_id, due
            """,
            [_claimFor],
            row => (row.GetGuid(0), row.GetDateTime(1)),
            ct
        );
        if (claim == default)
        {
            return false;
        }

        var optimizations = await database.Source.ListAsync(
            "select version, first_bytes from optimizations where video_id = $1 order by version desc",
            [videoId],
            row => (Prefix: ObjectKeys.Version(videoId, row.GetInt32(0)), FirstBytes: row.GetInt64(1)),
            ct
        );
        var (source, renditions, outputs, optimized) = (0L, 0L, 0L, 0L);
        await foreach (var (key, bytes) in objects.ListAsync(ObjectKeys.Video(videoId), ct))
        {
            if (ObjectKeys.IsUploaded(videoId, key))
            {
                source += key.StartsWith(ObjectKeys.PartCopies(videoId), StringComparison.Ordinal) ? 0 : bytes;
            }
            else if (key.StartsWith(ObjectKeys.JobOutputs(videoId), StringComparison.Ordinal))
            {
                outputs += bytes;
            }
            else
            {
                renditions += bytes;
                optimized += optimizations.Exists(each => key.StartsWith(each.Prefix, StringComparison.Ordinal)) ? bytes : 0;
            }
        }

        // An optimised version counts as no more than the one that it replaces.
        var exempt = Math.Clamp(renditions - optimizations.FirstOrDefault().FirstBytes, 0, optimized);

        // A change during the listing has replaced the claim, and the result is dropped. A source that is being completed is not listed.
        await database.Source.ExecuteAsync(
            """
            update video_usage u set outputs = $5, exempt = $8,
                renditions = $4 + (select coalesce(sum(bytes), 0) from captions where video_id = $1)
                    + (select coalesce(sum(bytes), 0) from slides where video_id = $1),
                source = greatest($3, case when v.state <> 'DELETED' then v.source_bytes end),
                due = now() + case
                    when v.state = 'UPLOADING' or exists (select from jobs where video_id = $1 and state = 'processing') then $6
                    when v.state <> 'DELETED' or $3 + $4 + $5 > 0 then $7 end
            from videos v where u.video_id = $1 and u.due = $2 and v.id = $1
            """,
            [videoId, claim, source, renditions, outputs, _changingEvery, _settledEvery, exempt],
            ct
        );
        return true;
    }

    /// <summary>Replaces the rows of accounts with their sums, in one replica at a time.</summary>
    private Task<long> FoldAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<long>(
            """
            with changes as (
                delete from account_usage where ctid = any(array(
                    select ctid from account_usage
                    where not is_folded and (select pg_try_advisory_xact_lock(hashtextextended('usage', 0))) limit $1))
                returning *),
            sums as (delete from account_usage where is_folded and owner_id = any(array(select owner_id from changes)) returning *),
            folded as (
                insert into account_usage (owner_id, source, renditions, outputs, deleted, is_folded)
                select owner_id, sum(source), sum(renditions), sum(outputs), sum(deleted), true
                from (table changes union all table sums) taken group by owner_id
                having (sum(source), sum(renditions), sum(outputs), sum(deleted)) <> (0, 0, 0, 0))
            select count(*) from changes
            """,
            [MaxFolded],
            ct
        );
}
