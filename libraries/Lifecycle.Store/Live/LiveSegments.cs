namespace Lifecycle.Store.Live;

/// <summary>One track of a generation, with its initialization segment.</summary>
/// <param name="Kind">video or audio.</param>
/// <param name="Bandwidth">The maximum bit rate of a segment, in bit/s.</param>
public sealed record LiveTrack(
    string Name,
    string Kind,
    string InitKey,
    long InitBytes,
    string InitSha256,
    string Codecs,
    int Bandwidth,
    int? Width,
    int? Height,
    double? FrameRate
);

/// <param name="Duration">Seconds.</param>
/// <param name="StartsAt">When its first sample arrived, by the database's clock.</param>
public sealed record LiveSegment(string Track, string Key, long Bytes, string Sha256, double Duration, DateTimeOffset StartsAt);

/// <summary>The segments of all tracks with one sequence number. Their objects are already in the store.</summary>
/// <param name="Generation">The generation's number, or <see langword="null"/> for its first set, which assigns the number.</param>
/// <param name="StartMilliseconds">The start of the set on the stream's media timeline.</param>
/// <param name="EndMilliseconds">When all of its tracks have ended. Nothing that follows starts earlier.</param>
public sealed record SegmentSet(
    int? Generation,
    IReadOnlyList<LiveTrack> Tracks,
    IReadOnlyList<LiveSegment> Segments,
    long StartMilliseconds,
    long EndMilliseconds
)
{
    /// <summary>With low latency, the next part of all tracks. Segments come only with the part that completes them.</summary>
    public IReadOnlyList<LiveSegment> Parts { get; init; } = [];

    /// <summary>Whether the parts begin with a key frame.</summary>
    public bool IsIndependent { get; init; }

    /// <summary>Whether the segments only join parts that are listed already.</summary>
    public bool AddsNoMedia { get; init; }
}

/// <param name="Now">The database's clock, on which the generation's times are based.</param>
/// <param name="MediaMilliseconds">The start of the generation's media, after everything that is listed.</param>
public sealed record GenerationStart(DateTimeOffset Now, long MediaMilliseconds);

/// <summary>Stores the encoder's segments and the recorded input. The session's lease fences both.</summary>
public sealed class LiveSegments(LifecycleDatabase database, StreamTransitions moves)
{
    private const string InsertSql = """
        insert into live_segments (stream_id, sequence, generation, track, object_key, bytes, sha256, duration, program_date_time)
        select $1, $2, $3, * from unnest($4::text[], $5::text[], $6::bigint[], $7::text[], $8::float8[], $9::timestamptz[])
        """;

    /// <summary>
    /// Reads where a new generation starts. This stays valid until its first set, because one lease writes one generation at a time.
    /// </summary>
    /// <returns>The start, or <see langword="null"/> if another worker holds the session or it has ended.</returns>
    public Task<GenerationStart?> BeginAsync(ClaimedSession claimed, CancellationToken ct) =>
        database.Source.FirstAsync(
            "select clock_timestamp(), media_milliseconds from live_sessions where stream_id = $1 and lease_token = $2",
            [claimed.StreamId, claimed.LeaseToken],
            row => new GenerationStart(row.GetFieldValue<DateTimeOffset>(0), row.GetInt64(1)),
            ct
        );

    /// <summary>
    /// Lists a set of segments. The first set confirms the stream to the orchestrator. The first one after READY was announced makes it
    /// LIVE. The call is idempotent.
    /// </summary>
    /// <returns>The generation's number, or <see langword="null"/> if nothing was written: another worker holds the session, or it has
    /// ended.</returns>
    /// <exception cref="InvalidDataException">The set starts before the end of the listed media: an abandoned write was committed after
    /// all.</exception>
    public async Task<int?> CommitAsync(ClaimedSession claimed, SegmentSet set, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is not var (stream, session))
        {
            return null;
        }

        if (set.Parts is [var part, ..] && await LiveParts.GenerationOfNewestAsync(connection, stream.Id, part.Key, ct) is { } repeated)
        {
            return repeated;
        }

        var first = set.Segments.Concat(set.Parts).First();

        // Prefers the same track. The last set may not have it, because the ladder can change between generations.
        var last = await connection.FirstAsync(
            """
            select sequence, generation, object_key, program_date_time + make_interval(secs => duration) from live_segments
            where stream_id = $1 order by sequence desc, (track = $2) desc limit 1
            """,
            [stream.Id, first.Track],
            row => new
            {
                Sequence = row.GetInt64(0),
                Generation = row.GetInt32(1),
                Key = row.GetString(2),
                End = row.GetFieldValue<DateTimeOffset>(3),
            },
            ct
        );
        if (last?.Key == first.Key)
        {
            return last.Generation;
        }

        var generation = set.Generation ?? session.Generation + 1;
        if ((set.Generation is null || set.AddsNoMedia) && set.StartMilliseconds < session.MediaMilliseconds)
        {
            throw new InvalidDataException($"Media from {set.StartMilliseconds} ms on has already been listed.");
        }

        if (set.Generation is null)
        {
            await InsertTracksAsync(transaction, stream.Id, generation, set.Tracks, ct);
        }

        await connection.ExecuteAsync(
            """
            update live_sessions set generation = $2, media_milliseconds = greatest(media_milliseconds, $3), input_error = null
            where stream_id = $1
            """,
            [stream.Id, generation, set.EndMilliseconds],
            ct
        );

        // Each generation reads the clock again, but times must not go back from one generation to the next.
        var sequence = last is null ? 0 : last.Sequence + 1;
        var shift = last is { } before && before.End > first.StartsAt ? before.End - first.StartsAt : TimeSpan.Zero;
        if (set.Parts.Count > 0)
        {
            await connection.ExecuteAsync(
                LiveParts.InsertSql,
                [stream.Id, sequence, generation, .. ColumnsOf(set.Parts, shift), set.IsIndependent],
                ct
            );
        }

        if (set.Segments.Count > 0)
        {
            await connection.ExecuteAsync(InsertSql, [stream.Id, sequence, generation, .. ColumnsOf(set.Segments, shift)], ct);
            await TellAsync(transaction, stream, ct);
        }

        await transaction.CommitAsync(ct);
        return generation;
    }

    /// <summary>Confirms a stream whose input is recorded, although no segment could be made of it yet.</summary>
    /// <returns><see langword="false"/> if another worker holds the session or it has ended.</returns>
    public async Task<bool> ConfirmAsync(ClaimedSession claimed, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is not var (stream, _))
        {
            return false;
        }

        await TellAsync(transaction, stream, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Reads the parts after the last segment, oldest first.</summary>
    public async Task<IReadOnlyList<LiveSegmentRow>> OpenPartsAsync(ClaimedSession claimed, CancellationToken ct) =>
        await database.Source.ListAsync(LiveParts.OpenSql, [claimed.StreamId], LiveCatalogue.MapSegment, ct);

    /// <returns>The number under which a new connection is recorded, or <see langword="null"/> if its ingest records it.</returns>
    public Task<int?> NextRecordingAsync(ClaimedSession claimed, CancellationToken ct) =>
        database.Source.ScalarAsync<int?>(
            $"select {PushSql.NextGeneration} from live_sessions where stream_id = $1 and not is_spooled",
            [claimed.StreamId],
            ct
        );

    /// <summary>Stores a piece of the recorded input. The call is idempotent.</summary>
    /// <returns><see langword="false"/> if another worker holds the session or it has ended.</returns>
    public async Task<bool> RecordAsync(ClaimedSession claimed, int generation, string key, long bytes, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is null)
        {
            return false;
        }

        await transaction.Connection.ExecuteAsync(
            """
            with last as (select sequence, object_key from live_recordings where stream_id = $1 order by sequence desc limit 1)
            insert into live_recordings (stream_id, sequence, generation, object_key, bytes)
            select $1, greatest((select sequence + 1 from last), $2::bigint << 32), $2, $3, $4
            where not exists (select from last where object_key = $3)
            """,
            [claimed.StreamId, generation, key, bytes],
            ct
        );
        await transaction.CommitAsync(ct);
        return true;
    }

    private static object[] ColumnsOf(IReadOnlyList<LiveSegment> files, TimeSpan shift) =>
        [
            files.Select(file => file.Track).ToArray(),
            files.Select(file => file.Key).ToArray(),
            files.Select(file => file.Bytes).ToArray(),
            files.Select(file => file.Sha256).ToArray(),
            files.Select(file => file.Duration).ToArray(),
            files.Select(file => (file.StartsAt + shift).UtcDateTime).ToArray(),
        ];

    private async Task TellAsync(LifecycleTransaction transaction, LockedStream stream, CancellationToken ct)
    {
        if (stream.Confirmation is null)
        {
            await StreamConfirmation.GiveAsync(transaction, stream, StreamConfirmation.Ready, null, ct);
            await StreamTransitions.WakeAsync(transaction, stream, ct);
        }
        else if (stream.Status == StreamStatus.Ready && stream.IsReadyTold)
        {
            await moves.MoveAsync(transaction, stream, StreamTrigger.WentLive, null, tells: true, ct);
        }
    }

    private static Task InsertTracksAsync(
        LifecycleTransaction transaction,
        string streamId,
        int generation,
        IReadOnlyList<LiveTrack> tracks,
        CancellationToken ct
    ) =>
        transaction.Connection.ExecuteAsync(
            """
            insert into live_tracks
                (stream_id, generation, track, kind, init_key, init_bytes, init_sha256, codecs, bandwidth, width, height, frame_rate)
            select $1, $2, * from unnest(
                $3::text[], $4::text[], $5::text[], $6::bigint[], $7::text[], $8::text[], $9::int[], $10::int[], $11::int[], $12::float8[])
            """,
            [
                streamId,
                generation,
                tracks.Select(track => track.Name).ToArray(),
                tracks.Select(track => track.Kind).ToArray(),
                tracks.Select(track => track.InitKey).ToArray(),
                tracks.Select(track => track.InitBytes).ToArray(),
                tracks.Select(track => track.InitSha256).ToArray(),
                tracks.Select(track => track.Codecs).ToArray(),
                tracks.Select(track => track.Bandwidth).ToArray(),
                tracks.Select(track => track.Width).ToArray(),
                tracks.Select(track => track.Height).ToArray(),
                tracks.Select(track => track.FrameRate).ToArray(),
            ],
            ct
        );
}
