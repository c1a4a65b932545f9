namespace Lifecycle.Store.Analytics;

/// <param name="Day">In UTC.</param>
public sealed record ViewingKey(Guid VideoId, DateOnly Day, int Version);

/// <summary>Stores viewing figures by video, day and version. Replicas only add, so their batches can arrive in any order.</summary>
public sealed class ViewingStore(LifecycleDatabase database)
{
    /// <summary>Two years, so that a course can be compared with the one before.</summary>
    public const int KeptDays = 731;

    /// <summary>Adds a batch in one statement, unless it was added before.</summary>
    /// <param name="number">Grows with each batch of the process.</param>
    public Task AddAsync(Guid process, long number, IReadOnlyDictionary<ViewingKey, ViewingCounts> batch, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            with noted as (
                insert into viewing_batches as last (process, number) values ($1, $2)
                on conflict (process) do update set number = $2, at = now() where last.number < $2 returning 1)
            insert into viewing_days as d (video_id, day, version, counts)
            select b.video_id, b.day, b.version, b.counts::bigint[] from noted, unnest($3, $4, $5, $6) as b (video_id, day, version, counts)
            where (select state <> 'DELETED' from videos where id = b.video_id)
            order by 1, 2, 3 -- the same in every replica, or their locks could deadlock
            on conflict (video_id, day, version) do update set counts = array(
                select coalesce(a, 0) + coalesce(b, 0) from unnest(d.counts, excluded.counts) with ordinality as pair (a, b, n) order by n)
            """,
            [
                process,
                number,
                batch.Keys.Select(key => key.VideoId).ToArray(),
                batch.Keys.Select(key => key.Day).ToArray(),
                batch.Keys.Select(key => key.Version).ToArray(),
                batch.Values.Select(counts => $"{{{string.Join(',', counts.Values)}}}").ToArray(),
            ],
            ct
        );

    /// <summary>Reads the days from <paramref name="from"/> to <paramref name="to"/>, inclusive.</summary>
    /// <remarks>An optimised version counts as the first one of its content, so a key can occur twice.</remarks>
    public Task<List<(ViewingKey Key, ViewingCounts Counts)>> ReadAsync(Guid videoId, DateOnly from, DateOnly to, CancellationToken ct) =>
        database.Source.ListAsync(
            """
            select day, coalesce(o.first_version, version), counts from viewing_days left join optimizations o using (video_id, version)
            where video_id = $1 and day between $2 and $3
            """,
            [videoId, from, to],
            row =>
                (
                    new ViewingKey(videoId, row.GetFieldValue<DateOnly>(0), row.GetInt32(1)),
                    new ViewingCounts { Values = row.GetFieldValue<long[]>(2) }
                ),
            ct
        );

    /// <summary>Sums the views of all stored days, for those of the videos that have any.</summary>
    public async Task<Dictionary<Guid, long>> ViewsAsync(Guid[] videoIds, CancellationToken ct) =>
        (
            await database.Source.ListAsync(
                "select video_id, sum(counts[1])::bigint from viewing_days where video_id = any($1) group by 1",
                [videoIds],
                row => KeyValuePair.Create(row.GetGuid(0), row.GetInt64(1)),
                ct
            )
        ).ToDictionary();

    /// <summary>Sums a period once for each video and once for each day, without start-up classes and retention.</summary>
    public Task<List<(Guid? VideoId, DateOnly? Day, ViewingCounts Counts)>> SumAsync(
        Guid[] videoIds,
        DateOnly from,
        DateOnly to,
        CancellationToken ct
    ) =>
        database.Source.ListAsync(
            """
            select video_id, day,
                array[sum(counts[1]), sum(counts[2]), sum(counts[3]), sum(counts[4]), sum(counts[5]), sum(counts[6])]::bigint[]
            from viewing_days where video_id = any($1) and day between $2 and $3 group by grouping sets (video_id, day)
            """,
            [videoIds, from, to],
            row =>
            {
                ViewingCounts counts = new();
                row.GetFieldValue<long[]>(2).CopyTo(counts.Values, 0);
                return (row.GetNullable<Guid?>(0), row.GetNullable<DateOnly?>(1), counts);
            },
            ct
        );

    /// <param name="version">Null for the served one.</param>
    /// <returns>The version, and its duration in seconds while it is stored.</returns>
    public Task<(int Version, double? Seconds)> VersionAsync(Guid videoId, int? version, CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            select coalesce(o.first_version, $2, greatest(v.version, 1)), (p.catalogue ->> 'durationSeconds')::float8
            from videos v left join video_versions p on p.video_id = v.id and p.version = coalesce($2, v.version)
            left join optimizations o on o.video_id = v.id and o.version = coalesce($2, v.version) where v.id = $1
            """,
            [videoId, version],
            row => (row.GetInt32(0), row.GetNullable<double?>(1)),
            ct
        );

    public Task ForgetOldAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            with batches as (delete from viewing_batches where at < now() - interval '7 days')
            delete from viewing_days where ctid = any(array(
                select ctid from viewing_days where day < current_date - $1 limit 10000 for update skip locked))
            """,
            [KeptDays],
            ct
        );
}
