using Lifecycle.Store.Jobs;
using Lifecycle.Store.Workers;

namespace Lifecycle.Store.Live;

/// <param name="Refusal">The reason, or <see langword="null"/> if no worker is online, which is temporary.</param>
public sealed record SlotReservation(bool Reserved, string? Refusal);

/// <summary>Reserves slots of the pool for live sessions, never more than the online workers have.</summary>
public static class LiveSlots
{
    public const string NoWorker = "No worker is available.";

    /// <summary>An arbitrary constant that identifies this advisory lock.</summary>
    private const long AdvisoryLock = 0x56_50_4c_49_56_45; // "VPLIVE"

    /// <summary>
    /// Reserves slots for a locked stream's session, once, and again if it is parked or waiting. The limits are the pool's slots without
    /// those kept for videos, and the owner's share. A stream whose metadata asks for several slots gets as many as these allow.
    /// </summary>
    public static async Task<SlotReservation> ReserveAsync(
        LifecycleTransaction transaction,
        string streamId,
        StreamOptions options,
        CancellationToken ct
    )
    {
        var connection = transaction.Connection;

        // Two concurrent counts would both find the last slot free. The lock is a separate statement, because the count's snapshot must
        // follow it.
        await connection.ExecuteAsync("select pg_advisory_xact_lock($1)", [AdvisoryLock], ct);
        var (owner, me) = (FairQueueing.OwnerOf("s"), FairQueueing.OwnerOf("me"));
        var (sessions, held, own, slots) = await connection.FirstAsync(
            $"""
            select count(*), coalesce(sum(l.slots), 0)::int, coalesce(sum(l.slots) filter (where {owner} = {me}), 0)::int,
                (select coalesce(sum(slots), 0)::int from workers where last_seen >= clock_timestamp() - $3)
            from live_sessions l join streams s on s.id = l.stream_id join streams me on me.id = $1
            where l.state = any($2) and l.stream_id <> $1
                -- A worker that drains has taken its slots out of the pool, with those that its broadcasts still use.
                and (
                    coalesce(l.lease_until, now()) <= now()
                    or exists (select from workers w where w.id = l.worker_id and w.last_seen >= clock_timestamp() - $3)
                )
            """,
            [streamId, HoldingStates, WorkerRegistry.OfflineAfter],
            row => (row.GetInt64(0), row.GetInt32(1), row.GetInt32(2), row.GetInt32(3)),
            ct
        );
        if (slots == 0)
        {
            return new(false, null);
        }

        var (free, share) = (slots - (slots > 2 ? options.VideoSlots : 0) - held, (int)(slots * options.OwnerShare) - own);
        if (free < 1)
        {
            return new(
                false,
                sessions != 1 ? $"The pool is full: {sessions} live sessions hold {held} of {slots} slots."
                    : slots != 1 ? $"The pool is full: 1 live session holds {held} of {slots} slots."
                    : "The pool is full: 1 live session holds its only slot."
            );
        }

        if (own > 0 && share < 1)
        {
            return new(false, $"Your live streams already use your share of the pool: {own} of {slots} slots. End one of them first.");
        }

        await connection.ExecuteAsync(
            """
            insert into live_sessions (stream_id, state, slots)
            select id, $2, least($3, coalesce(substring(metadata ->> 'slots' from '^[1-9][0-9]?$')::int, 1)) from streams where id = $1
            on conflict (stream_id) do update set state = $4, run_after = now(), slots = excluded.slots
            where live_sessions.state in ('parked', 'waiting')
            """,
            [
                streamId,
                LiveSessionLifecycle.Table.InitialName(LiveSessionTrigger.Provisioned),
                Math.Clamp(share, 1, free),
                LiveSessionLifecycle.Table.NameAfter(LiveSessionState.Parked, LiveSessionTrigger.PushedAgain),
            ],
            ct
        );
        return new(true, null);
    }

    /// <summary>Reserves slots for a broadcaster that has connected, or else lets its session wait for them.</summary>
    /// <param name="mayWait">Whether its ingest records it, so that it needs no worker yet.</param>
    /// <returns>Why the broadcaster is refused, or <see langword="null"/> if it is not.</returns>
    public static async Task<string?> AdmitAsync(
        LifecycleTransaction transaction,
        string streamId,
        bool mayWait,
        StreamOptions options,
        CancellationToken ct
    )
    {
        if (await ReserveAsync(transaction, streamId, options, ct) is not { Reserved: false } slots)
        {
            return null;
        }

        var reason = slots.Refusal ?? NoWorker;
        var wait = $"""
            insert into live_sessions (stream_id, state, slots, wait_reason)
            select $1, $2, 1, $3 from live_sessions l join streams s on s.id = l.stream_id join streams me on me.id = $1
            where l.state = 'waiting'
            having count(*) < $4 and count(*) filter (where {FairQueueing.OwnerOf("s")} = {FairQueueing.OwnerOf("me")}) < greatest(1, $5)
            on conflict (stream_id) do update set state = $2, wait_reason = $3, run_after = now() where live_sessions.state = 'parked'
            """;
        var (state, share) = (LiveSessionLifecycle.Table.InitialName(LiveSessionTrigger.NoSlot), options.MaxWaiting * options.OwnerShare);
        return mayWait && await transaction.Connection.ExecuteAsync(wait, [streamId, state, reason, options.MaxWaiting, share], ct) == 1
            ? null
            : reason;
    }

    private static string[] HoldingStates { get; } =
    [.. Enum.GetValues<LiveSessionState>().Where(LiveSessionLifecycle.HoldsSlots).Select(LiveSessionLifecycle.Table.NameOf)];
}
