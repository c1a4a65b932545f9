using System.Diagnostics;
using System.Text.Json.Serialization.Metadata;

namespace Lifecycle.Store.Database;

/// <summary>A video's row, locked by the current transaction.</summary>
public sealed record LockedVideo(
    Guid Id,
    VideoState State,
    long Sequence,
    int Version,
    long? UploadToken,
    string? TraceParent,
    Guid? OwnerId
);

/// <summary>A job's row, locked by the current transaction.</summary>
public sealed record LockedJob(
    Guid Id,
    Guid VideoId,
    JobKind Kind,
    JobState State,
    int Version,
    string? TraceParent,
    int Priority,
    long Sequence
);

/// <summary>
/// Commits changes and their outbox rows together or not at all. Disposing without <see cref="CommitAsync"/> rolls back.
/// <para>
/// Every feature takes its locks in this order: idempotency key or upload token, admins by id, account, group, video, job, task. A row
/// comes before those that belong to it: a stream before its session, a target before its offers, a webhook before its deliveries.
/// </para>
/// </summary>
public sealed class LifecycleTransaction(
    NpgsqlConnection connection,
    NpgsqlTransaction transaction,
    OutboxSignal outbox,
    WebhookSignal webhooks
) : IAsyncDisposable
{
    private static readonly TimeSpan[] _sweepsAfter = [TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(10)];

    /// <summary>
    /// The gateway can serve a deleted or private video for up to 45 s, and a CDN can cache it again from there. This later sweep purges it
    /// again.
    /// </summary>
    private static readonly TimeSpan _purgedAgain = TimeSpan.FromSeconds(50);

    private DateTime? _now;
    private bool _wakesRelay;
    private bool _wakesWebhooks;

    public NpgsqlConnection Connection => connection;

    /// <summary>The sender of the request that began the transaction. Null outside a request.</summary>
    public AuditActor? Actor { get; internal set; }

    public async Task CommitAsync(CancellationToken ct)
    {
        await transaction.CommitAsync(ct);
        if (_wakesRelay)
        {
            outbox.Set();
        }

        if (_wakesWebhooks)
        {
            webhooks.Set();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await transaction.DisposeAsync();
        await connection.DisposeAsync();
    }

    /// <summary>Must accompany a write that an older release would misread. Once that is committed, such a release is refused.</summary>
    /// <exception cref="OlderServicesException">The feature is not in use yet, and one of that release's services is running.</exception>
    public async Task UseAsync(GuardedFeature feature, CancellationToken ct)
    {
        if (await connection.ScalarAsync<string>("select use_feature($1, $2)", [feature.Name, feature.Format], ct) is { } older)
        {
            throw new OlderServicesException(older);
        }
    }

    /// <summary>
    /// Locks the account's row. Must come before any video lock. The rows that the lock guards must be counted in a later statement: a
    /// statement that waits for the lock still sees the rows from before the wait.
    /// </summary>
    public Task LockAccountAsync(Guid userId, CancellationToken ct) =>
        connection.ExecuteAsync("select from users where id = $1 for no key update", [userId], ct);

    /// <returns>Null if there is no such video.</returns>
    public Task<LockedVideo?> LockVideoAsync(Guid videoId, CancellationToken ct) =>
        connection.FirstAsync(
            "select id, state, sequence, version, upload_token, trace_parent, owner_id from videos where id = $1 for update",
            [videoId],
            row => row.Map(rows => rows.GetRowParser<LockedVideo>()),
            ct
        );

    /// <summary>Locks the job's row. The video must be locked first.</summary>
    public Task<LockedJob?> LockJobAsync(Guid jobId, CancellationToken ct) =>
        connection.FirstAsync(
            "select id, video_id, kind, state, version, trace_parent, priority, sequence from jobs where id = $1 for update",
            [jobId],
            row => row.Map(rows => rows.GetRowParser<LockedJob>()),
            ct
        );

    /// <summary>Publishes permits for tasks that became runnable: one each, up to <see cref="Limits.PermitsPerTransaction"/>.</summary>
    public Task PermitAsync(LockedJob job, int runnable, CancellationToken ct) =>
        PermitAsync(job.Id, job.VideoId, runnable, job.TraceParent, ct);

    internal async Task PermitAsync(Guid jobId, Guid videoId, int runnable, string? traceParent, CancellationToken ct)
    {
        if (runnable > 0)
        {
            await EnqueueAsync(
                Topology.Work,
                Topology.PermitRoutingKey,
                WorkPermit.Type,
                videoId,
                new WorkPermit(jobId),
                EventJson.Default.CloudEventWorkPermit,
                ownerId: null,
                traceParent,
                Math.Min(runnable, Limits.PermitsPerTransaction),
                ct
            );
        }
    }

    /// <summary>Schedules object cleanup soon, and again after 10 minutes, when no former lease holder can still be writing.</summary>
    public Task SweepAsync(Guid videoId, CancellationToken ct) =>
        connection.ExecuteAsync(
            $$"""
            insert into sweeps (video_id, due) select id, now() + after
            from videos v,
                unnest($2 || case when state = 'DELETED' or not {{AccessSql.IsOpen}} then $3 else '{}'::interval[] end) as sweep (after)
            where id = $1 on conflict do nothing
            """,
            [videoId, _sweepsAfter, (TimeSpan[])[_purgedAgain]],
            ct
        );

    /// <summary>Returns the time of the transaction's start, by the database's clock.</summary>
    internal async Task<DateTime> NowAsync(CancellationToken ct) => _now ??= await connection.ScalarAsync<DateTime>("select now()", [], ct);

    /// <summary>Writes an event to the outbox.</summary>
    /// <param name="ownerId">The account that owns what the event is about, if any.</param>
    /// <param name="copies">The number of events with the same data. Each has its own id.</param>
    internal async Task EnqueueAsync<T>(
        string exchange,
        string routingKey,
        string type,
        Guid subject,
        T data,
        JsonTypeInfo<CloudEvent<T>> json,
        Guid? ownerId,
        string? traceParent,
        int copies,
        CancellationToken ct
    )
    {
        DateTimeOffset at = new(await NowAsync(ct));
        Guid[] ids = [.. Enumerable.Range(0, copies).Select(_ => Guid.CreateVersion7())];
        byte[] BodyOf(Guid id) =>
            JsonSerializer.SerializeToUtf8Bytes(
                new CloudEvent<T>(id.ToString(), "/videoplatform/lifecycle", type, subject.ToString(), at, data),
                json
            );
        await EnqueueAsync(ids, exchange, routingKey, type, [.. ids.Select(BodyOf)], ownerId, traceParent, ct);
    }

    /// <summary>Writes messages to the outbox.</summary>
    /// <param name="ids">Let consumers recognize repetitions.</param>
    /// <param name="bodies">One for each id.</param>
    /// <param name="ownerId">The account that owns what the messages are about, if any.</param>
    internal async Task EnqueueAsync(
        Guid[] ids,
        string exchange,
        string routingKey,
        string type,
        byte[][] bodies,
        Guid? ownerId,
        string? traceParent,
        CancellationToken ct
    )
    {
        await connection.ExecuteAsync(
            """
            insert into outbox (message_id, exchange, routing_key, type, body, trace_parent, owner_id)
            select id, $2, $3, $4, body, $6, $7::uuid from unnest($1::uuid[], $5::bytea[]) as message (id, body)
            """,
            [ids, exchange, routingKey, type, bodies, Activity.Current?.Id ?? traceParent, ownerId],
            ct
        );
        _wakesRelay = true;
    }

    /// <summary>Wakes the webhook dispatcher after the commit.</summary>
    internal void WakeWebhooks() => _wakesWebhooks = true;
}
