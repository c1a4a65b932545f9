using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization.Metadata;
using Lifecycle.Store.Webhooks;

namespace Lifecycle.Store.Live;

/// <summary>A stream's row, locked by the current transaction.</summary>
public sealed record LockedStream(
    string Id,
    StreamStatus Status,
    WorkflowState Workflow,
    string? Confirmation,
    Guid? OwnerId,
    Guid VideoId,
    string? TraceParent
)
{
    /// <summary>Whether the orchestrator has announced READY. LIVE and COMPLETE must not be announced before it.</summary>
    public bool IsReadyTold =>
        Status != StreamStatus.Provisioning && Workflow is WorkflowState.RecordCompletion or WorkflowState.WorkflowSucceeded;

    internal const string Columns = "id, status, workflow_state as workflow, confirmation, owner_id, video_id, trace_parent";

    internal static LockedStream Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<LockedStream>());
}

/// <summary>A session's row, locked by the current transaction. The stream is locked first.</summary>
/// <param name="MediaMilliseconds">The end of the listed media on the stream's timeline.</param>
public sealed record LockedSession(string StreamId, LiveSessionState State, long? LeaseToken, int Generation, long MediaMilliseconds);

/// <summary>Changes streams and sessions in the caller's transaction, for both Live.Api and the workers.</summary>
public sealed class StreamTransitions(IOptions<StreamOptions> options)
{
    /// <returns>The stream, or <see langword="null"/> if there is none.</returns>
    public static Task<LockedStream?> LockAsync(LifecycleTransaction transaction, string streamId, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            $"select {LockedStream.Columns} from streams where id = $1 for update",
            [streamId],
            LockedStream.Map,
            ct
        );

    /// <returns>The session, or <see langword="null"/> if the stream has none.</returns>
    public static Task<LockedSession?> LockSessionAsync(LifecycleTransaction transaction, string streamId, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            "select stream_id, state, lease_token, generation, media_milliseconds from live_sessions where stream_id = $1 for update",
            [streamId],
            row => row.Map(rows => rows.GetRowParser<LockedSession>()),
            ct
        );

    /// <returns>Both rows, or <see langword="null"/> if another worker holds the session or it has ended.</returns>
    public static async Task<(LockedStream Stream, LockedSession Session)?> LockHeldAsync(
        LifecycleTransaction transaction,
        ClaimedSession claimed,
        CancellationToken ct
    ) =>
        await LockAsync(transaction, claimed.StreamId, ct) is { } stream
        && await LockSessionAsync(transaction, claimed.StreamId, ct) is { } session
        && session.State == claimed.State
        && session.LeaseToken == claimed.LeaseToken
            ? (stream, session)
            : null;

    /// <summary>Changes a locked stream's status and announces it. Does nothing if the table has no such transition.</summary>
    /// <param name="tells">False if the orchestrator announces the status later, as for a READY that was set by PUT.</param>
    public async Task<TransitionOutcome> MoveAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        StreamTrigger trigger,
        string? reason,
        bool tells,
        CancellationToken ct
    )
    {
        if (StreamLifecycle.Table.Next(stream.Status, trigger) is not { } next)
        {
            return StreamLifecycle.Table.Refusal(stream.Status, trigger);
        }

        await transaction.Connection.ExecuteAsync(
            """
            update streams set status = $2, status_reason = $3, status_at = now(),
                live_at = case when $4 then coalesce(live_at, now()) else live_at end, ended_at = case when $5 then now() else ended_at end
            where id = $1
            """,
            [stream.Id, StreamLifecycle.Table.NameOf(next), reason, next == StreamStatus.Live, StreamLifecycle.IsOver(next)],
            ct
        );
        if (tells)
        {
            await AnnounceAsync(transaction, stream, next, reason, ct);
        }

        return TransitionOutcome.Moved;
    }

    /// <summary>Announces READY if the transition itself did not. Does nothing if it was announced before.</summary>
    public async Task TellReadyAsync(LifecycleTransaction transaction, LockedStream stream, string? reason, CancellationToken ct)
    {
        if (
            await transaction.Connection.ExecuteAsync(
                "update streams set ready_told_at = now() where id = $1 and ready_told_at is null",
                [stream.Id],
                ct
            ) == 1
        )
        {
            await AnnounceAsync(transaction, stream, StreamStatus.Ready, reason, ct);
        }
    }

    /// <summary>
    /// Emits StreamLifecycleProgressed. Repeated calls for a status emit the same event, because it has the same message id.
    /// </summary>
    public Task TellAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        StreamStatus status,
        string? reason,
        CancellationToken ct
    ) => TellAsync(transaction, stream, status, reason, _ => StreamLifecycle.Table.NameOf(status), ct);

    /// <summary>Notifies the owner's webhooks of a status, once per call.</summary>
    public static Task NotifyAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        StreamStatus status,
        string? reason,
        CancellationToken ct
    ) =>
        WebhookEvents.Of(status) is { } name
            ? WebhookOutbox.StreamAsync(transaction, name, stream.Id, status, reason, stream.TraceParent, ct)
            : Task.CompletedTask;

    /// <summary>Tells the owner what is wrong with the stream's input: by an event with the unchanged status, and by webhooks.</summary>
    public async Task TellInputAsync(LifecycleTransaction transaction, LockedStream stream, string problem, CancellationToken ct)
    {
        await TellAsync(transaction, stream, stream.Status, problem, at => $"input {at:O}", ct);
        await WebhookOutbox.StreamAsync(transaction, WebhookEvents.StreamInput, stream.Id, stream.Status, problem, stream.TraceParent, ct);
    }

    /// <summary>Alerts the operators that a stream could not be provisioned.</summary>
    public static Task AlertAsync(LifecycleTransaction transaction, LockedStream stream, string reason, CancellationToken ct) =>
        WebhookOutbox.AlertAsync(
            transaction,
            new("warning", "stream-failed", $"Live stream {stream.Id} failed: {reason}", stream.Id),
            stream.TraceParent,
            ct
        );

    private async Task AnnounceAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        StreamStatus status,
        string? reason,
        CancellationToken ct
    )
    {
        await TellAsync(transaction, stream, status, reason, ct);
        await NotifyAsync(transaction, stream, status, reason, ct);
    }

    /// <param name="identity">Distinguishes this event from the stream's other events.</param>
    private async Task TellAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        StreamStatus status,
        string? reason,
        Func<DateTime, string> identity,
        CancellationToken ct
    )
    {
        var at = await transaction.NowAsync(ct);
        await EmitAsync(
            transaction,
            stream,
            StreamLifecycleProgressed.DetailType,
            $"{stream.Id} {identity(at)}",
            new StreamLifecycleProgressed(stream.Id, StreamLifecycle.Table.NameOf(status), reason, Timestamp(at)),
            StreamJson.Default.StreamEventStreamLifecycleProgressed.Plain(),
            ct
        );
    }

    /// <param name="identity">Identifies the event: the same identity gives the same message id.</param>
    public Task EmitAsync<T>(
        LifecycleTransaction transaction,
        LockedStream stream,
        string detailType,
        string identity,
        T detail,
        JsonTypeInfo<StreamEvent<T>> json,
        CancellationToken ct
    ) =>
        transaction.EnqueueAsync(
            [MessageId($"{detailType} {identity}")],
            Topology.StreamEvents,
            Topology.RoutingKeyOfStreamEvent(detailType),
            detailType,
            [JsonSerializer.SerializeToUtf8Bytes(new StreamEvent<T>(detailType, options.Value.EventSource, detail), json)],
            stream.OwnerId,
            stream.TraceParent,
            ct
        );

    /// <summary>
    /// Makes the orchestrators check a stream as soon as the transaction has committed. Without it, they check within a second.
    /// </summary>
    public static Task WakeAsync(LifecycleTransaction transaction, LockedStream stream, CancellationToken ct) =>
        transaction.EnqueueAsync(
            [Guid.CreateVersion7()],
            Topology.VideoEvents,
            Topology.StreamWakeRoutingKey,
            StreamWake.Type,
            [JsonSerializer.SerializeToUtf8Bytes(new StreamWake(stream.Id), StreamJson.Default.StreamWake)],
            stream.OwnerId,
            stream.TraceParent,
            ct
        );

    /// <summary>
    /// Ends a session. If there is a recording, it becomes a video next; otherwise the session is closed. The lease ends too, so the
    /// worker's next write is refused. Does nothing if the session has already ended.
    /// </summary>
    public static async Task EndSessionAsync(LifecycleTransaction transaction, LockedSession session, CancellationToken ct)
    {
        var recorded = await transaction.Connection.ScalarAsync<bool>(
            """
            select exists (select from live_recordings where stream_id = $1) or exists (select from live_pushes where stream_id = $1)
            """,
            [session.StreamId],
            ct
        );
        if (
            LiveSessionLifecycle.Table.Next(session.State, recorded ? LiveSessionTrigger.Ended : LiveSessionTrigger.NothingRecorded) is
            { } next
        )
        {
            await transaction.Connection.ExecuteAsync(
                """
                update live_sessions set state = $2, lease_token = null, lease_until = null, worker_id = null, run_after = now()
                where stream_id = $1
                """,
                [session.StreamId, LiveSessionLifecycle.Table.NameOf(next)],
                ct
            );
        }
    }

    /// <summary>Formats a time as the Stream orchestration API does: whole seconds and <c>+00:00</c>.</summary>
    public static string Timestamp(DateTime utc) => utc.ToString("yyyy-MM-dd'T'HH:mm:ss'+00:00'");

    /// <summary>Derives a UUID from a text, similar to version 8 of RFC 9562. The same text gives the same id.</summary>
    private static Guid MessageId(string text)
    {
        var bytes = SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 16);
        bytes[6] = (byte)((bytes[6] & 0x0f) | 0x80);
        bytes[8] = (byte)((bytes[8] & 0x3f) | 0x80);
        return new(bytes, bigEndian: true);
    }
}
