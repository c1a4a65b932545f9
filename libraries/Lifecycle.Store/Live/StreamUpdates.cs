using Lifecycle.Store.Videos;

namespace Lifecycle.Store.Live;

/// <param name="Status">The stream's current status.</param>
/// <param name="At">When the stream reached that status.</param>
public sealed record StreamUpdate(TransitionOutcome Outcome, StreamStatus Status, DateTime At)
{
    public static readonly StreamUpdate Missing = new(TransitionOutcome.Missing, default, default);
}

/// <summary>
/// Handles PUT /streams, by which an outside system reports a status. While the workflow runs, READY and FAILED also confirm the stream to
/// it, and the workflow announces them. Everything else is announced here.
/// </summary>
public sealed class StreamUpdates(LifecycleDatabase database, StreamTransitions moves, FaultPoints faults)
{
    /// <param name="mayUse">Whether the caller may change a stream of this owner.</param>
    public async Task<StreamUpdate> UpdateAsync(
        string streamId,
        StreamStatus wanted,
        string? reason,
        Func<Guid?, bool> mayUse,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockAsync(transaction, streamId, ct) is not { } stream || !mayUse(stream.OwnerId))
        {
            return StreamUpdate.Missing;
        }

        if (stream.Status == wanted)
        {
            return new(TransitionOutcome.AlreadyThere, wanted, await StatusAtAsync(transaction, streamId, ct));
        }

        if (TriggerOf(stream.Status, wanted) is not { } trigger || (wanted == StreamStatus.Ready && IsGivenUp(stream)))
        {
            return new(TransitionOutcome.NotAllowed, stream.Status, default);
        }

        await ApplyAsync(transaction, stream, trigger, wanted, reason, ct);
        await transaction.AuditAsync("stream.update", streamId, [("status", StreamLifecycle.Table.NameOf(wanted))], ct);
        var at = await StatusAtAsync(transaction, streamId, ct);
        await StreamTransitions.WakeAsync(transaction, stream, ct);
        await faults.PassAsync(FaultPoint.StreamUpdateBeforeCommit, ct);
        await transaction.CommitAsync(ct);
        await faults.PassAsync(FaultPoint.StreamUpdateAfterCommit, ct);
        return new(TransitionOutcome.Moved, wanted, at);
    }

    /// <summary>Ends a stream, hides it from viewers for good, and takes its recording down, now or when it is made.</summary>
    /// <param name="undo">How long an admin can restore the recording.</param>
    /// <returns>False if there is no such stream.</returns>
    public async Task<bool> TakeDownAsync(string streamId, string reason, TimeSpan undo, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);

        // With its key, the encoder would start the channel's next broadcast by itself.
        await transaction.Connection.ExecuteAsync(
            "update channels set key_salt = default where id = (select channel_id from streams where id = $1 and ended_at is null)",
            [streamId],
            ct
        );
        if (await StreamTransitions.LockAsync(transaction, streamId, ct) is not { } stream)
        {
            return false;
        }

        if (TriggerOf(stream.Status, StreamStatus.Failed) is { } trigger)
        {
            await ApplyAsync(transaction, stream, trigger, StreamStatus.Failed, "Taken down by an admin.", ct);
            await StreamTransitions.WakeAsync(transaction, stream, ct);
        }

        await transaction.Connection.ExecuteAsync(
            "update streams set takedown_reason = $2, taken_down_at = coalesce(taken_down_at, now()), playback_at = null where id = $1",
            [streamId, reason],
            ct
        );
        await VideoStore.TakeDownAsync(transaction, stream.VideoId, reason, undo, ct);
        await VideoStore.CloseReportsAsync(transaction, stream.VideoId, ct);
        await transaction.AuditAsync("stream.take_down", streamId, [("reason", reason)], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Ends a stream: as COMPLETE if it is live or its ingest has recorded it, otherwise as FAILED.</summary>
    internal async Task EndAsync(LifecycleTransaction transaction, string streamId, string? reason, CancellationToken ct)
    {
        while (await StreamTransitions.LockAsync(transaction, streamId, ct) is { } stream && !StreamLifecycle.IsOver(stream.Status))
        {
            // The specification reaches COMPLETE only by way of READY and LIVE.
            var next = stream.Status switch
            {
                StreamStatus.Live => StreamStatus.Complete,
                _ when IsGivenUp(stream) || !await UnattendedBroadcasts.HasMediaAsync(transaction, streamId, ct) => StreamStatus.Failed,
                StreamStatus.Ready => StreamStatus.Live,
                _ => StreamStatus.Ready,
            };
            var trigger = TriggerOf(stream.Status, next)!.Value;
            await ApplyAsync(transaction, stream, trigger, next, StreamLifecycle.IsOver(next) ? reason : null, ct);
            await StreamTransitions.WakeAsync(transaction, stream, ct);
        }
    }

    /// <summary>Only the first confirmation counts. Once the workflow has given up, the stream can no longer become READY.</summary>
    private static bool IsGivenUp(LockedStream stream) =>
        stream.Confirmation == StreamConfirmation.Failed || stream.Workflow == WorkflowState.HandleProvisionFailure;

    private static StreamTrigger? TriggerOf(StreamStatus from, StreamStatus wanted) =>
        StreamLifecycle.Table.Transitions.FirstOrDefault(move => move.From == from && move.To == wanted)?.Trigger;

    private async Task ApplyAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        StreamTrigger trigger,
        StreamStatus wanted,
        string? reason,
        CancellationToken ct
    )
    {
        var workflowRuns = !ProvisionWorkflow.IsOver(stream.Workflow);
        var confirmation = (wanted, workflowRuns) switch
        {
            (StreamStatus.Ready, true) => StreamConfirmation.Ready,
            (StreamStatus.Failed, true) => StreamConfirmation.Failed,
            _ => null,
        };
        if (confirmation is null && workflowRuns && stream.Workflow <= WorkflowState.PublishReadyNotification)
        {
            // LIVE or COMPLETE came before the workflow announced READY. Announces READY now, so that listeners receive them in order.
            await moves.TellReadyAsync(transaction, stream, null, ct);
        }

        await moves.MoveAsync(transaction, stream, trigger, reason, tells: confirmation is null, ct);
        if (confirmation is not null)
        {
            await StreamConfirmation.GiveAsync(transaction, stream, confirmation, reason, ct);
        }

        // The encoder of a complete broadcast may still be writing its last seconds. It lists and records them, and then ends the session
        // itself.
        if (
            StreamLifecycle.IsOver(wanted)
            && await StreamTransitions.LockSessionAsync(transaction, stream.Id, ct) is { } session
            && (wanted == StreamStatus.Failed || session.State != LiveSessionState.Encoding)
        )
        {
            await StreamTransitions.EndSessionAsync(transaction, session, ct);
        }
    }

    private static Task<DateTime> StatusAtAsync(LifecycleTransaction transaction, string streamId, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<DateTime>("select status_at from streams where id = $1", [streamId], ct);
}

/// <summary>The confirmations for which AwaitLifecycleConfirmation waits.</summary>
public static class StreamConfirmation
{
    public const string Ready = "ready";

    public const string Failed = "failed";

    /// <summary>
    /// Stores a confirmation. Only the first one counts. A failure makes the workflow due immediately, whatever its step; readiness waits
    /// for AwaitLifecycleConfirmation.
    /// </summary>
    public static Task GiveAsync(
        LifecycleTransaction transaction,
        LockedStream stream,
        string confirmation,
        string? reason,
        CancellationToken ct
    ) =>
        transaction.Connection.ExecuteAsync(
            """
            update streams set confirmation = coalesce(confirmation, $2),
                confirmation_reason = case when confirmation is null then $3 else confirmation_reason end,
                workflow_due = case when $2 = 'failed' and workflow_due is not null then now() else workflow_due end
            where id = $1
            """,
            [stream.Id, confirmation, reason],
            ct
        );
}
