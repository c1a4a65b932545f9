namespace Lifecycle.Store.Live;

/// <summary>Looks after broadcasts that lack a worker or an ingest: finds them slots, ends them, and gives up lost pushes.</summary>
public sealed class UnattendedBroadcasts(LifecycleDatabase database, StreamUpdates updates, IOptions<StreamOptions> options)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>
    /// A pass adds at most 5 s, so an outage of Live.Api or the database does not count against an ingest. The wait depends on what is at
    /// stake: an ingest that never reported may not know of its push, and one that has a backlog, or has met such an outage, gets a day.
    /// </summary>
    private const string CountSilence = """
        update live_pushes p set checked_at = now(), silence = p.silence + least(greatest(now() - p.checked_at, '0'), '5 s'),
            is_finished = l.state = 'recording' and p.silence > case when p.received_milliseconds = 0 then least($1, '30 s')
                when p.received_milliseconds - p.stored_milliseconds > 30000
                    or p.ended_at is null and now() - p.received_at - p.silence > '1 minute' then greatest($1, '1 day') else $1 end
        from live_sessions l
        where l.stream_id = p.stream_id and p.id in (select id from live_pushes where not is_finished for no key update skip locked)
        """;

    /// <summary>A worker that has received media ends its broadcast itself, after it has listed the last segments.</summary>
    private const string Overdue = $"""
        select l.stream_id from live_sessions l join streams s on s.id = l.stream_id
        where l.state <> 'closed' and l.is_spooled and s.status not in ('COMPLETE', 'FAILED') and {PushSql.HaveMedia}
            and (l.lease_until > now() and l.input_at is not null and s.confirmation is not null) is not true
            and not (l.publishers > 0 and l.published_at > now() - interval '25 s')
            and (least({PushSql.Absence}, now() - l.input_at, now() - l.published_at)
                    > make_interval(secs => coalesce(s.reconnect_seconds, $1))
                or l.created_at < now() - interval '25 hours')
        """;

    /// <summary>A refused push that continues gets another attempt each minute, because the fault may have been the worker's.</summary>
    private const string Waiting = $"""
        select stream_id from live_sessions l
        where state <> 'closed'
            and (state = 'waiting' or state = 'parked' and run_after < now() - interval '1 minute' and {PushSql.Absence} = '0')
        order by created_at
        """;

    /// <summary>Whether the last pass found a broadcast that may need the next one.</summary>
    public bool HasWork { get; private set; } = true;

    /// <summary>Whether an ingest has recorded media of a stream that no worker has refused.</summary>
    public static Task<bool> HasMediaAsync(LifecycleTransaction transaction, string streamId, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<bool>($"select {PushSql.HaveMedia} from live_sessions l where l.stream_id = $1", [streamId], ct);

    public async Task PassAsync(CancellationToken ct)
    {
        const string Open = "select exists (select from live_sessions where state <> 'closed')";
        HasWork = await database.Source.ScalarAsync<bool>(Open, [], ct);
        if (!HasWork)
        {
            return;
        }

        await database.Source.ExecuteAsync(CountSilence, [TimeSpan.FromSeconds(options.Value.IngestWaitSeconds)], ct);
        foreach (var id in await database.Source.ListAsync(Overdue, [options.Value.ResumeWithinSeconds], row => row.GetString(0), ct))
        {
            await EndAsync(id, ct);
        }

        foreach (var id in await database.Source.ListAsync(Waiting, [], row => row.GetString(0), ct))
        {
            await using var transaction = await database.BeginAsync(ct);
            await StreamTransitions.LockAsync(transaction, id, ct);
            await LiveSlots.ReserveAsync(transaction, id, options.Value, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Checks again under the stream's lock, because the broadcaster may just have returned.</summary>
    private async Task EndAsync(string id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await StreamTransitions.LockAsync(transaction, id, ct);
        if (await transaction.Connection.ScalarAsync<string>($"{Overdue} and s.id = $2", [options.Value.ResumeWithinSeconds, id], ct) == id)
        {
            await updates.EndAsync(transaction, id, null, ct);
            await transaction.CommitAsync(ct);
        }
    }
}
