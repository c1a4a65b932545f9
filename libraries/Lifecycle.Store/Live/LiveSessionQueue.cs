namespace Lifecycle.Store.Live;

/// <summary>A live session that this worker has claimed. Every later write carries <paramref name="LeaseToken"/>.</summary>
/// <param name="State">What to do: encoding or recording.</param>
/// <param name="Attempt">The attempt to make the recording a video, 1 for the first.</param>
/// <param name="WasSeen">Whether any worker has received media for it.</param>
public sealed record ClaimedSession(
    string StreamId,
    LiveSessionState State,
    int Slots,
    long LeaseToken,
    int Attempt,
    bool WasSeen,
    IReadOnlyList<IngestEndpoint> Inputs,
    Guid VideoId,
    string? TraceParent
)
{
    /// <summary>The ingest of the last broadcaster, as <see cref="IngestPresence"/> names it.</summary>
    public string Ingest { get; init; } = "";

    /// <summary>A channel's own <see cref="StreamOptions.ResumeWithinSeconds"/>.</summary>
    public int? ReconnectSeconds { get; init; }

    /// <summary>How long a heartbeat keeps the session.</summary>
    public TimeSpan Lease { get; init; } = LiveSessionLifecycle.Lease;

    public bool IsLowLatency { get; init; }

    public bool AllowsPassthrough { get; init; }
}

/// <summary>The slots that a worker can offer to live sessions.</summary>
/// <param name="LiveSlots">Slots that are free or can be freed for a broadcast.</param>
/// <param name="FreeSlots">Slots that are free now. Recordings use only these, because they can wait.</param>
/// <param name="After">How long a broadcast must have waited, so that an idle worker claims it before one that must postpone tasks.</param>
public sealed record LiveRoom(int LiveSlots, int FreeSlots, TimeSpan After)
{
    /// <summary>The streams that the worker has. After a late heartbeat, it must not take one from itself.</summary>
    public IReadOnlyList<string> Running { get; init; } = [];

    /// <summary>How long the claim keeps the session.</summary>
    public TimeSpan Lease { get; init; } = LiveSessionLifecycle.Lease;
}

/// <param name="Away">The time since media last arrived, or <see langword="null"/> if none ever has.</param>
/// <param name="Age">The age of the broadcast, or <see langword="null"/> if no segment is listed yet.</param>
/// <param name="Unfed">How long the stream has been READY or LIVE without any media, or <see langword="null"/> if it has not.</param>
/// <param name="Ingest">See <see cref="ClaimedSession.Ingest"/>.</param>
/// <param name="IsAtIngest">Whether the newest connection of a worker has reached that ingest.</param>
public sealed record SessionHeartbeat(StreamStatus Status, TimeSpan? Away, TimeSpan? Age, TimeSpan? Unfed, string Ingest, bool IsAtIngest);

/// <summary>Claims, renews and ends live sessions. Locks the stream before the session.</summary>
public sealed class LiveSessionQueue(LifecycleDatabase database, StreamTransitions moves)
{
    private const string IsRecordingDue =
        $"state = 'recording' and run_after <= now() and (lease_until is null or lease_until < now()) and not {PushSql.AreOpen}";

    /// <summary>A session takes fewer slots than it has reserved if no worker has offered them all for two seconds.</summary>
    private const string FirstDue = $"""
        select stream_id from live_sessions l
        where stream_id <> all($4) and (
            ($1 > 0 and state in ('reserved', 'encoding') and case state when 'reserved' then run_after else lease_until end
                <= now() - $2 - case when slots > $1 then interval '2 s' else interval '0' end)
            or ({IsRecordingDue} and $3 > 0))
        order by state = 'recording', run_after limit 1
        """;

    /// <summary>Claims the session that has waited longest, broadcasts before recordings.</summary>
    /// <returns>The session, or <see langword="null"/> if none fits.</returns>
    public async Task<ClaimedSession?> ClaimAsync(string workerId, LiveRoom room, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        // The candidate is read without a lock, because the stream must be locked first. The next poll repeats a lost race.
        if (
            await connection.ScalarAsync<string>(FirstDue, [room.LiveSlots, room.After, room.FreeSlots, room.Running.ToArray()], ct)
                is not { } streamId
            || await StreamTransitions.LockAsync(transaction, streamId, ct) is not { } stream
            || await StreamTransitions.LockSessionAsync(transaction, streamId, ct) is not { } session
            || !await connection.ScalarAsync<bool>(
                $"""
                select run_after <= now() and (lease_until is null or lease_until < now()) and (state <> 'recording' or {IsRecordingDue})
                from live_sessions l where stream_id = $1
                """,
                [streamId],
                ct
            )
            || StateAfterClaim(session.State) is not { } next
        )
        {
            return null;
        }

        if (StreamLifecycle.IsOver(stream.Status) && LiveSessionLifecycle.HoldsSlots(session.State))
        {
            await StreamTransitions.EndSessionAsync(transaction, session, ct); // the stream is over, and its encoder has stopped
            await transaction.CommitAsync(ct);
            return null;
        }

        // The time between two workers does not count against the broadcaster: its input counts as missing only from this claim on. But a
        // broadcast that no worker can encode must end.
        var claimed = await connection.FirstAsync(
            """
            update live_sessions s set state = $2, lease_token = nextval('lease_tokens'), lease_until = now() + $3, worker_id = $4,
                input_at = case when input_at is null or is_failing then input_at else now() end,
                slots = least(s.slots, greatest($5, 1))
            from streams where stream_id = $1 and streams.id = stream_id
            returning stream_id, s.state, slots, lease_token, attempt, input_at is not null as was_seen, ingest_endpoints::text as inputs,
                streams.video_id, streams.trace_parent, publisher_ingest as ingest, reconnect_seconds,
                metadata ->> 'latency' ilike 'low' is true as is_low_latency,
                metadata ->> 'passthrough' ilike 'false' is not true as allows_passthrough
            """,
            [streamId, LiveSessionLifecycle.Table.NameOf(next), room.Lease, workerId, room.LiveSlots],
            row =>
                row.Map(rows => rows.GetRowParser<ClaimedSession>(), nameof(ClaimedSession.Lease)) with
                {
                    Lease = LiveSessionLifecycle.Lease,
                },
            ct
        );
        await transaction.CommitAsync(ct);
        return claimed;
    }

    /// <summary>Whether there is any session that has not ended.</summary>
    public Task<bool> HasOpenAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select exists (select from live_sessions where state <> 'closed')", [], ct);

    public Task<bool> IsRecordingDueAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>($"select exists (select from live_sessions l where {IsRecordingDue})", [], ct);

    /// <summary>Renews the lease and reports when media last arrived.</summary>
    /// <returns>The stream's state, or <see langword="null"/> if another worker holds the session or it has ended.</returns>
    /// <param name="inputAge">The time since this worker last received media, or <see langword="null"/> if it never has.</param>
    /// <param name="report">The input's condition, or <see langword="null"/> if it is unchanged.</param>
    public Task<SessionHeartbeat?> RenewAsync(ClaimedSession session, TimeSpan? inputAge, InputReport? report, CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            update live_sessions s set lease_until = now() + $3,
                input_at = coalesce(now() - $4::interval, case when s.input_at > now() then now() else s.input_at end),
                input_report = coalesce($5::jsonb, input_report)
            from streams st where s.stream_id = $1 and s.lease_token = $2 and st.id = s.stream_id
            returning st.status, now() - s.input_at,
                now() - (select program_date_time from live_segments g where g.stream_id = $1 order by sequence limit 1),
                case when s.input_at is null and st.status in ('READY', 'LIVE') then now() - greatest(st.status_at, s.created_at) end,
                s.publisher_ingest, s.player_ingest = s.publisher_ingest and s.players > 0
            """,
            [
                session.StreamId,
                session.LeaseToken,
                session.Lease,
                inputAge,
                report is null ? null : JsonSerializer.Serialize(report, StreamJson.Default.InputReport),
            ],
            row => new SessionHeartbeat(
                StreamLifecycle.Table.Parse(row.GetString(0)),
                row.GetNullable<TimeSpan?>(1),
                row.GetNullable<TimeSpan?>(2),
                row.GetNullable<TimeSpan?>(3),
                row.GetString(4),
                row.GetBoolean(5)
            ),
            ct
        );

    /// <summary>
    /// Tells the owner why an input is rejected. The first segments of a usable input clear the error. If nothing of the stream was ever
    /// shown, the session is parked: its slots become free, and the next push reserves new ones.
    /// </summary>
    /// <param name="parks">False if the input is pulled, because no push would wake a parked session.</param>
    /// <returns><see langword="true"/> if the session was parked.</returns>
    public async Task<bool> RefuseInputAsync(ClaimedSession claimed, string error, bool parks, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is not var (stream, session))
        {
            return false;
        }

        if (
            await transaction.Connection.ExecuteAsync(
                "update live_sessions set input_error = $2 where stream_id = $1 and input_error is distinct from $2",
                [stream.Id, error],
                ct
            ) == 1
        )
        {
            await moves.TellInputAsync(transaction, stream, error, ct);
        }

        var isParked = parks && stream.Status == StreamStatus.Provisioning && session.Generation == 0;
        if (isParked)
        {
            await transaction.Connection.ExecuteAsync(
                """
                update live_sessions set state = $2, lease_token = null, lease_until = null, worker_id = null, input_report = null
                where stream_id = $1
                """,
                [stream.Id, LiveSessionLifecycle.Table.NameAfter(session.State, LiveSessionTrigger.Unusable)],
                ct
            );
        }

        await transaction.CommitAsync(ct);
        return isParked;
    }

    /// <summary>Tells the owner about a problem with the input that does not stop the broadcast.</summary>
    public async Task TellInputAsync(ClaimedSession claimed, string problem, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is var (stream, _))
        {
            await moves.TellInputAsync(transaction, stream, problem, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Releases the session for another worker.</summary>
    /// <param name="delay">The time before it can be claimed again.</param>
    /// <returns><see langword="false"/> if another worker holds the lease.</returns>
    public async Task<bool> GiveBackAsync(ClaimedSession session, TimeSpan delay, CancellationToken ct)
    {
        var state =
            session.State == LiveSessionState.Encoding
                ? LiveSessionLifecycle.Table.NameAfter(session.State, LiveSessionTrigger.GivenBack)
                : LiveSessionLifecycle.Table.NameOf(session.State);
        return await database.Source.ExecuteAsync(
                """
                update live_sessions set state = $3, lease_token = null, lease_until = null, worker_id = null, run_after = now() + $4,
                    is_failing = $4 > interval '0'
                where stream_id = $1 and lease_token = $2
                """,
                [session.StreamId, session.LeaseToken, state, delay],
                ct
            ) == 1;
    }

    /// <summary>
    /// Ends the broadcast and its session. The stream becomes COMPLETE, by way of LIVE if it never was. Does nothing if the orchestrator
    /// has not announced READY yet, if media has arrived in the meantime, or if the ingest has had the broadcaster since then.
    /// </summary>
    /// <param name="awayFor">How long the input must have been missing.</param>
    /// <returns><see langword="true"/> if the stream is over or the lease is lost.</returns>
    public async Task<bool> CompleteAsync(ClaimedSession claimed, TimeSpan awayFor, string? reason, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is not var (stream, session))
        {
            return true;
        }

        if (
            !await transaction.Connection.ScalarAsync<bool>(
                $"""
                select input_at <= now() - $2 and not ($2 > interval '0' and publishers > 0 and published_at > now() - interval '25 s')
                    and ({PushSql.Absence} < $2) is not true
                from live_sessions l where stream_id = $1
                """,
                [stream.Id, awayFor],
                ct
            ) || !stream.IsReadyTold
        )
        {
            return false;
        }

        if (stream.Status == StreamStatus.Ready)
        {
            await moves.MoveAsync(transaction, stream, StreamTrigger.WentLive, null, tells: true, ct);
            stream = stream with { Status = StreamStatus.Live };
        }

        return await EndAsync(transaction, stream, session, StreamTrigger.Completed, reason, ct);
    }

    /// <summary>Ends the session of a stream that was reported complete from outside, after its last media was stored.</summary>
    public async Task CloseAsync(ClaimedSession claimed, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is var (_, session))
        {
            await StreamTransitions.EndSessionAsync(transaction, session, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Makes a stream FAILED that was reported READY but never received any media, and frees its slots.</summary>
    /// <returns><see langword="true"/> if the stream is over or the lease is lost.</returns>
    public async Task<bool> FailUnfedAsync(ClaimedSession claimed, string reason, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, claimed, ct) is not var (stream, session))
        {
            return true;
        }

        return !await transaction.Connection.ScalarAsync<bool>(
                $"select input_at is not null or {PushSql.HaveMedia} from live_sessions l where stream_id = $1",
                [stream.Id],
                ct
            ) && await EndAsync(transaction, stream, session, StreamTrigger.Failed, reason, ct);
    }

    private async Task<bool> EndAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        LockedSession session,
        StreamTrigger trigger,
        string? reason,
        CancellationToken ct
    )
    {
        if (await moves.MoveAsync(transaction, stream, trigger, reason, tells: true, ct) != TransitionOutcome.Moved)
        {
            return false;
        }

        await StreamTransitions.EndSessionAsync(transaction, session, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Combines the expiry of the old lease and the new claim. A recording keeps its state.</summary>
    private static LiveSessionState? StateAfterClaim(LiveSessionState state)
    {
        var due =
            state == LiveSessionState.Encoding ? LiveSessionLifecycle.Table.Next(state, LiveSessionTrigger.LeaseExpired)!.Value : state;
        return due == LiveSessionState.Recording ? due : LiveSessionLifecycle.Table.Next(due, LiveSessionTrigger.Claimed);
    }
}
