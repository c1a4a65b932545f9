namespace Storage.Metadata.Redundancy;

/// <param name="Override">The mode set by an operator, or <see langword="null"/>.</param>
internal sealed record Popularity(long Views, string? Override)
{
    /// <summary>A video with exactly the threshold is erasure-coded.</summary>
    public string Recommended =>
        Override ?? (Views > ChunkLimits.PopularityThreshold ? RedundancyMode.Replication : RedundancyMode.ErasureCoding);
}

/// <param name="ReplicatedBytes">The chunks' own size, without their copies.</param>
internal sealed record StoredBytes(long ReplicatedChunks, long CodedChunks, long ReplicatedBytes, long CodedBytes);

internal sealed class RedundancyStore(NpgsqlDataSource database)
{
    public async Task<Popularity> PopularityAsync(string videoId, CancellationToken ct) =>
        (
            await database.FirstAsync(
                """
                select coalesce((select count from views where video_id = $1), 0),
                    (select mode from redundancy_overrides where video_id = $1)
                """,
                [videoId],
                row => new Popularity(row.GetInt64(0), row.GetNullable<string>(1)),
                ct
            )
        )!;

    public Task SetOverrideAsync(string videoId, string mode, CancellationToken ct) =>
        database.ExecuteAsync(
            """
            insert into redundancy_overrides (video_id, mode) values ($1, $2)
            on conflict (video_id) do update set mode = $2, set_at = now()
            """,
            [videoId, mode],
            ct
        );

    public Task ClearOverrideAsync(string videoId, CancellationToken ct) =>
        database.ExecuteAsync("delete from redundancy_overrides where video_id = $1", [videoId], ct);

    public async Task<StoredBytes> StoredAsync(CancellationToken ct) =>
        (
            await database.FirstAsync(
                """
                select count(*) filter (where p.mode = 'replication'), count(*) filter (where p.mode = 'erasure_coding'),
                    coalesce(sum(d.size_bytes) filter (where p.mode = 'replication'), 0)::bigint,
                    coalesce(sum(d.size_bytes) filter (where p.mode = 'erasure_coding'), 0)::bigint
                from chunk_placements p join chunk_decisions d using (chunk_id)
                """,
                [],
                row => new StoredBytes(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3)),
                ct
            )
        )!;

    /// <summary>
    /// Finds chunks whose mode does not fit their video's override or popularity. Between <paramref name="codedBelow"/> and the replication
    /// threshold, the mode stays.
    /// </summary>
    /// <param name="settling">How long a video must have been active.</param>
    /// <param name="codedBelow">Replicated chunks are erasure-coded below this many views.</param>
    /// <param name="canCode">Whether there are enough nodes for five fragments.</param>
    public Task<List<(string ChunkId, string Mode)>> ToConvertAsync(
        TimeSpan settling,
        int codedBelow,
        bool canCode,
        int max,
        CancellationToken ct
    ) =>
        database.ListAsync(
            """
            select p.chunk_id, case p.mode when 'replication' then 'erasure_coding' else 'replication' end
            from videos v join chunk_decisions d on d.video_id = v.id join chunk_placements p using (chunk_id)
            left join views w on w.video_id = v.id left join redundancy_overrides o on o.video_id = v.id
            where v.status = 'active' and v.status_since <= now() - $1 and p.repair_after <= now() and ($3 or p.mode = 'erasure_coding')
                and p.mode <> case
                    when o.mode is not null then o.mode
                    when coalesce(w.count, 0) > $5 then 'replication'
                    when coalesce(w.count, 0) < $2 then 'erasure_coding'
                    else p.mode end
            order by v.id, d.sequence limit $4
            """,
            [settling, codedBelow, canCode, max, (long)ChunkLimits.PopularityThreshold],
            row => (row.GetString(0), row.GetString(1)),
            ct
        );
}
