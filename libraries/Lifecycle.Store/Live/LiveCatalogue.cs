using Lifecycle.Contracts.Media;

namespace Lifecycle.Store.Live;

/// <summary>Reads live streams for their viewers.</summary>
public sealed class LiveCatalogue(LifecycleDatabase database)
{
    private const string ContentType = "video/mp4";

    /// <summary>
    /// The stream is shown like its recording: not to everyone if that is private, and not at all if it was deleted, trimmed or replaced.
    /// </summary>
    private const string StreamSql = $"""
        select s.status, s.playback_at is not null, s.video_id, l.state,
            l.swept_at is not null or coalesce(v.state = 'DELETED', false) or v.source_key is not null or exists (
                select from video_versions p
                where p.video_id = v.id and p.version = v.version
                    and (p.range_start > 0 or p.range_end is not null or cardinality(p.range_cuts) > 0)),
            v.state,
            case when l.held_until > now() then l.held_until end, {AccessSql.Stream} || s.entitlement
        from streams s left join live_sessions l on l.stream_id = s.id left join videos v on v.id = s.video_id where s.id = $1
            and s.taken_down_at is null
        """;

    private const string SegmentsSql = """
        select sequence, track, generation, object_key, bytes, sha256, duration, program_date_time from live_segments
        where stream_id = $1 and sequence > $2
            and sequence <= all (select held_sequence from live_sessions where stream_id = $1 and held_until > now())
        order by sequence, track
        """;

    private const string TracksSql = $"""
        select generation, track as name, kind = 'video' as is_video, codecs, bandwidth, width, height, frame_rate,
            init_key as key, init_bytes as bytes, init_sha256 as sha256, '{ContentType}' as content_type
        from live_tracks where stream_id = $1 and generation > $2 order by generation, kind desc, bandwidth desc, track
        """;

    /// <summary>
    /// Walks back from the last segment with one index lookup per segment. The cost depends on the requested duration, not on the
    /// broadcast's length.
    /// </summary>
    private const string StartSql = """
        with recursive back as (
            (select sequence, generation, duration as seconds from live_segments where stream_id = $1 order by sequence desc limit 1)
            union all
            select s.sequence, s.generation, back.seconds + s.duration from back cross join lateral (
                select sequence, generation, duration from live_segments where stream_id = $1 and sequence = back.sequence - 1 limit 1) s
            where back.seconds < $2)
        select sequence, generation,
            (select count(distinct generation)::int from live_tracks where stream_id = $1 and generation < back.generation)
        from back where seconds >= $2
        """;

    /// <summary>Finds where to start reading to get the newest <paramref name="seconds"/> of a stream.</summary>
    /// <returns>The start, or the stream's beginning if the stream is shorter.</returns>
    public async Task<LiveStart> StartAsync(string streamId, double seconds, CancellationToken ct) =>
        await database.Source.FirstAsync(
            StartSql,
            [streamId, seconds],
            row => new LiveStart(new(row.GetInt64(0) - 1, row.GetInt32(1) - 1), row.GetInt32(2)),
            ct
        ) ?? LiveStart.Beginning;

    /// <returns>Any one stream that is live, or <see langword="null"/>.</returns>
    public Task<string?> AnyLiveAsync(CancellationToken ct) =>
        database.Source.FirstAsync("select id from streams where status = 'LIVE' limit 1", [], row => row.GetString(0), ct);

    /// <summary>Tries to keep what all readers see of a running stream unchanged until the current second has ended.</summary>
    public Task HoldAsync(string streamId, CancellationToken ct) =>
        database.Source.ExecuteAsync("select hold_playlists($1)", [streamId], ct);

    /// <summary>Reads the stream and everything added after <paramref name="after"/>, in one round trip.</summary>
    /// <returns>The changes, or <see langword="null"/> if there is no such stream.</returns>
    public async Task<LiveChanges?> ReadAsync(string streamId, LivePosition after, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);

        // The order matters, because each query sees at least what the previous one saw. So an ended stream has all its segments, and each
        // segment has its parts and tracks.
        await using NpgsqlBatch batch = new(connection)
        {
            BatchCommands =
            {
                Command(StreamSql, streamId),
                Command(SegmentsSql, streamId, after.Sequence),
                Command(LiveParts.LaterSql, streamId, after.Part, LowLatency.ServedParts),
                Command(TracksSql, streamId, after.Generation),
            },
        };
        await using var reader = await batch.ExecuteReaderAsync(ct);
        if (!await reader.ReadAsync(ct))
        {
            return null;
        }

        var stream = MapStream(reader);
        await reader.NextResultAsync(ct);
        var segments = await reader.ListAsync(MapSegment, ct);
        await reader.NextResultAsync(ct);
        var parts = await reader.ListAsync(
            row => row.Map(rows => rows.GetRowParser<LivePartRow>(), nameof(LivePartRow.File)) with { File = MapSegment(row) },
            ct
        );
        await reader.NextResultAsync(ct);
        return new(stream, segments, parts, await reader.ListAsync(MapTrack, ct));
    }

    /// <returns>The number of the stream's newest part, or -1.</returns>
    public Task<int> NewestPartAsync(string streamId, CancellationToken ct) =>
        database.Source.ScalarAsync<int>($"select {LiveParts.Newest}", [streamId], ct);

    /// <returns>The object with this id, or <see langword="null"/> if there is none or it was removed.</returns>
    public Task<StoredObject?> FindAsync(string streamId, SegmentId id, CancellationToken ct) =>
        id.Index is { } sequence
            ? database.Source.FirstAsync(
                """
                select object_key, bytes, sha256 from live_segments
                where stream_id = $1 and sequence = $2 and track = $3 and generation = $4
                """,
                [streamId, (long)sequence, id.Track, id.Version],
                row => MapObject(row, 0),
                ct
            )
            : database.Source.FirstAsync(
                "select init_key, init_bytes, init_sha256 from live_tracks where stream_id = $1 and generation = $2 and track = $3",
                [streamId, id.Version, id.Track],
                row => MapObject(row, 0),
                ct
            );

    private static NpgsqlBatchCommand Command(string sql, params ReadOnlySpan<object> parameters)
    {
        NpgsqlBatchCommand command = new(sql);
        foreach (var parameter in parameters)
        {
            command.Parameters.Add(new() { Value = parameter });
        }

        return command;
    }

    private static LiveStreamRow MapStream(NpgsqlDataReader row)
    {
        var status = StreamLifecycle.Table.Parse(row.GetString(0));
        var session = row.GetNullable<string>(3);
        var heldUntil = row.GetNullable<DateTimeOffset?>(6);
        return new(
            status,
            row.GetBoolean(1),
            row.GetGuid(2),
            HasEnded: session is null
                ? StreamLifecycle.IsOver(status)
                : heldUntil is null && LiveSessionLifecycle.Table.Parse(session) is LiveSessionState.Recording or LiveSessionState.Closed,
            IsSwept: row.GetBoolean(4),
            IsRecorded: row.GetNullable<string>(5) is { } video && VideoLifecycle.Table.Parse(video) == VideoState.Ready,
            AccessSql.Read(row, 7),
            heldUntil
        );
    }

    internal static LiveSegmentRow MapSegment(NpgsqlDataReader row) =>
        new(row.GetInt64(0), row.GetString(1), row.GetInt32(2), MapObject(row, 3), row.GetDouble(6), row.GetDateTime(7));

    private static LiveTrackRow MapTrack(NpgsqlDataReader row) =>
        row.Map(rows => rows.GetRowParser<LiveTrackRow>(), nameof(LiveTrackRow.Init)) with
        {
            Init = row.Map(rows => rows.GetRowParser<StoredObject>()),
        };

    private static StoredObject MapObject(NpgsqlDataReader row, int column) =>
        new(row.GetString(column), row.GetInt64(column + 1), row.GetString(column + 2), ContentType);
}
