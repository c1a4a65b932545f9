namespace Lifecycle.Store.Workers;

public static class WorkerStoreServices
{
    public static IServiceCollection AddWorkerStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<WorkerRegistry>().AddStore<WorkerIdentity>();
}

/// <summary>A worker of the pool, named as in the API contract.</summary>
/// <param name="Status">IDLE, BUSY or OFFLINE.</param>
public sealed record WorkerView(string Id, string Status);

/// <param name="Encoders">The video encoders of the worker's ffmpeg.</param>
/// <param name="LivePixelsPerSecond">What one slot encodes in real time, or <see langword="null"/> if it has not been measured yet.</param>
public sealed record WorkerHeartbeat(int Slots, int Busy, IReadOnlyCollection<string> Encoders, long? LivePixelsPerSecond);

/// <summary>
/// Tracks the workers of the pool. A worker's id is the lowest ordinal whose advisory lock is free. The lock ends with the connection, so a
/// restarted worker gets its old id back immediately, and two running workers never share one.
/// </summary>
public sealed class WorkerRegistry(LifecycleDatabase database)
{
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(2);

    /// <summary>A worker is OFFLINE after three missed heartbeats.</summary>
    internal static readonly TimeSpan OfflineAfter = 3 * HeartbeatInterval + TimeSpan.FromMilliseconds(500);

    internal static readonly TimeSpan ForgottenAfter = TimeSpan.FromMinutes(10);

    public static Task RecordHeartbeatAsync(
        NpgsqlConnection connection,
        string id,
        Guid instance,
        WorkerHeartbeat beat,
        CancellationToken ct
    ) =>
        connection.ExecuteAsync(
            """
            insert into workers (id, instance, slots, busy, encoders, live_pixels_per_second) values ($1, $2, $3, $4, $5, $6)
            on conflict (id) do update set instance = excluded.instance, slots = excluded.slots, busy = excluded.busy,
                encoders = excluded.encoders, live_pixels_per_second = excluded.live_pixels_per_second, last_seen = now()
            """,
            [id, instance, beat.Slots, beat.Busy, beat.Encoders.ToArray(), beat.LivePixelsPerSecond],
            ct
        );

    /// <summary>Records why a worker accepts no work. It does so in place of each heartbeat.</summary>
    public Task RecordFaultAsync(string reason, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "insert into worker_faults (reason) values ($1) on conflict (reason) do update set last_seen = now()",
            [reason],
            ct
        );

    /// <returns>The reasons for which running workers accept no work.</returns>
    public async Task<IReadOnlyList<string>> FaultsAsync(CancellationToken ct) =>
        await database.Source.ListAsync(
            "select reason from worker_faults where last_seen >= now() - $1 order by reason limit 10",
            [OfflineAfter],
            row => row.GetString(0),
            ct
        );

    /// <summary>Removes a worker that shuts down cleanly.</summary>
    public Task LeaveAsync(string id, Guid instance, CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from workers where id = $1 and instance = $2", [id, instance], ct);

    /// <summary>Removes workers that disappeared without shutting down cleanly, and old faults.</summary>
    public Task ForgetAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            with faults as (delete from worker_faults where last_seen < now() - $1)
            delete from workers where last_seen < now() - $1
            """,
            [ForgottenAfter],
            ct
        );

    /// <returns>The video encoders of all workers in the pool, or an empty list if none has reported any yet.</returns>
    public async Task<IReadOnlyList<string>> EncodersAsync(CancellationToken ct) =>
        await database.Source.ListAsync("select distinct unnest(encoders) from workers", [], row => row.GetString(0), ct);

    /// <summary>All known workers, by id.</summary>
    public async Task<IReadOnlyList<WorkerView>> ListAsync(CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select id, case when last_seen < now() - $1 then 'OFFLINE' when busy > 0 then 'BUSY' else 'IDLE' end
            from workers where last_seen > now() - $2 order by length(id), id
            """,
            [OfflineAfter, ForgottenAfter],
            row => new WorkerView(row.GetString(0), row.GetString(1)),
            ct
        );
}
