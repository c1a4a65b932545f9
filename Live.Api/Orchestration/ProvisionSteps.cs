using Lifecycle.Store.Database;
using static Lifecycle.Contracts.Live.WorkflowState;

namespace Live.Api.Orchestration;

/// <summary>
/// Implements the workflow's states. A step writes only rows, in the transaction that also moves the workflow, so a crash can neither leave
/// it half done nor repeat it.
/// </summary>
internal sealed class ProvisionSteps(
    StreamTransitions moves,
    IngestUrls urls,
    IOptions<StreamOptions> streams,
    IOptions<OrchestrationOptions> options
)
{
    public Task<StepResult> RunAsync(LifecycleTransaction transaction, DueStream stream, CancellationToken ct)
    {
        var (id, status, state) = (stream.Stream.Id, stream.Stream.Status, stream.Stream.Workflow);

        // A stream that was reported as failed, or as complete before its confirmation, fails in any step.
        var isOver = status == StreamStatus.Failed || (status == StreamStatus.Complete && state < AwaitLifecycleConfirmation);
        if (isOver && ProvisionWorkflow.Table.Next(state, StepOutcome.Failure) == HandleProvisionFailure)
        {
            return Task.FromResult(new StepResult(StepOutcome.Failure, ReasonOf(stream)));
        }

        return state switch
        {
            ValidateProvisionRequest => ValidateAsync(transaction, stream, ct),
            PersistProvisionRequest => SaveAsync("persisted_at = coalesce(persisted_at, now())"),
            EmitProvisionRequestedEvent => EmitAsync(transaction, stream, ct),
            ProvisionEncoderInfrastructure => ProvisionAsync(transaction, stream, ct),
            ConfigurePlaybackEndpoints => SaveAsync(
                "playback_at = coalesce(playback_at, now()), entitlement = $2",
                stream.Metadata.GetValueOrDefault(StreamMetadata.Entitlement)
            ),
            AwaitLifecycleConfirmation => CheckConfirmationAsync(transaction, stream, ct),
            PublishReadyNotification => PublishReadyAsync(transaction, stream, ct),
            RecordCompletion => SaveAsync("ready_at = coalesce(ready_at, now()), workflow_error = null"),
            HandleProvisionFailure => FailAsync(transaction, stream, notifies: true, ct),
            _ => throw new InvalidOperationException($"The workflow state {state} has no step."),
        };

        async Task<StepResult> SaveAsync(string changes, params object?[] values)
        {
            await transaction.Connection.ExecuteAsync($"update streams set {changes} where id = $1", [id, .. values], ct);
            return StepResult.Success;
        }
    }

    /// <summary>Marks a stream as FAILED, emits the event and frees its slots.</summary>
    /// <param name="notifies">Whether to notify the owner's webhooks if the stream was already FAILED.</param>
    public async Task<StepResult> FailAsync(LifecycleTransaction transaction, DueStream stream, bool notifies, CancellationToken ct)
    {
        var reason = ReasonOf(stream);
        await StreamTransitions.AlertAsync(transaction, stream.Stream, reason, ct);
        var outcome = await moves.MoveAsync(transaction, stream.Stream, StreamTrigger.Failed, reason, tells: true, ct);
        if (outcome == TransitionOutcome.AlreadyThere) // otherwise already notified, or COMPLETE, which cannot fail
        {
            await moves.TellAsync(transaction, stream.Stream, StreamStatus.Failed, reason, ct);
            if (notifies)
            {
                await StreamTransitions.NotifyAsync(transaction, stream.Stream, StreamStatus.Failed, reason, ct);
            }
        }

        if (await StreamTransitions.LockSessionAsync(transaction, stream.Stream.Id, ct) is { } session)
        {
            await StreamTransitions.EndSessionAsync(transaction, session, ct);
        }

        return StepResult.Success;
    }

    private async Task<StepResult> ValidateAsync(LifecycleTransaction transaction, DueStream stream, CancellationToken ct)
    {
        // The settings may have changed since the request was accepted.
        foreach (var endpoint in stream.IngestEndpoints)
        {
            foreach (var url in new[] { endpoint.Url, endpoint.BackupUrl }.OfType<string>())
            {
                if (urls.Refusal(stream.Stream.Id, endpoint.Protocol, url, out _) is { } refusal)
                {
                    return new(StepOutcome.Failure, $"An ingest endpoint {refusal}");
                }
            }
        }

        var metadata = StreamMetadata.Normalized(stream.Metadata);
        await transaction.Connection.ExecuteAsync(
            "update streams set metadata = $2::jsonb where id = $1",
            [stream.Stream.Id, JsonSerializer.Serialize(metadata, StreamJson.Default.IReadOnlyDictionaryStringString)],
            ct
        );
        return StepResult.Success;
    }

    private async Task<StepResult> EmitAsync(LifecycleTransaction transaction, DueStream stream, CancellationToken ct)
    {
        var metadata = StreamMetadata.WithoutEntitlement(stream.Metadata);
        StreamProvisionRequested requested = new(
            stream.Stream.Id,
            stream.IngestEndpoints,
            stream.Title,
            StreamTransitions.Timestamp(stream.StartTime),
            metadata.Count == 0 ? null : metadata
        );
        await moves.EmitAsync(
            transaction,
            stream.Stream,
            StreamProvisionRequested.DetailType,
            stream.Stream.Id,
            requested,
            StreamJson.Default.StreamEventStreamProvisionRequested.Plain(),
            ct
        );
        return StepResult.Success;
    }

    private async Task<StepResult> ProvisionAsync(LifecycleTransaction transaction, DueStream stream, CancellationToken ct)
    {
        var reserveAt = stream.StartTime - TimeSpan.FromSeconds(streams.Value.LeadSeconds);
        if (reserveAt > stream.Now)
        {
            return StepResult.Wait(reserveAt);
        }

        if (await StreamTransitions.LockSessionAsync(transaction, stream.Stream.Id, ct) is not null)
        {
            return StepResult.Success; // a channel's broadcast begins with its session
        }

        return await LiveSlots.ReserveAsync(transaction, stream.Stream.Id, streams.Value, ct) switch
        {
            { Reserved: true } => StepResult.Success,
            { Refusal: { } refusal } => new(StepOutcome.Failure, refusal),
            _ => StepResult.Retry(LiveSlots.NoWorker),
        };
    }

    /// <summary>A broadcast that is being recorded does not fail for lack of a worker.</summary>
    private async Task<StepResult> CheckConfirmationAsync(LifecycleTransaction transaction, DueStream stream, CancellationToken ct)
    {
        var end = stream.EnteredAt + TimeSpan.FromSeconds(options.Value.ConfirmationSeconds);
        return stream.Stream switch
        {
            { Status: StreamStatus.Failed } or { Confirmation: StreamConfirmation.Failed } => new(StepOutcome.Failed, ReasonOf(stream)),
            { Confirmation: StreamConfirmation.Ready } => new(StepOutcome.Ready),
            _ when end > stream.Now => StepResult.Wait(end),
            _ when await UnattendedBroadcasts.HasMediaAsync(transaction, stream.Stream.Id, ct) => new(StepOutcome.Ready),
            _ => new(StepOutcome.Timeout, $"No confirmation came within {options.Value.ConfirmationSeconds:0.#} s."),
        };
    }

    private async Task<StepResult> PublishReadyAsync(LifecycleTransaction transaction, DueStream stream, CancellationToken ct)
    {
        // PUT /streams may already have moved the stream to READY or further.
        await moves.MoveAsync(transaction, stream.Stream, StreamTrigger.Readied, stream.ConfirmationReason, tells: false, ct);
        await moves.TellReadyAsync(transaction, stream.Stream, stream.ConfirmationReason, ct);
        return StepResult.Success;
    }

    /// <summary>Returns the failed step's reason, or the reported one.</summary>
    private static string ReasonOf(DueStream stream)
    {
        var (status, confirmation) = (stream.Stream.Status, stream.Stream.Confirmation);
        var reported = status == StreamStatus.Complete ? status : StreamStatus.Failed;
        return stream.Error
            ?? (status == StreamStatus.Failed ? stream.Reason : null)
            ?? (confirmation == StreamConfirmation.Failed ? stream.ConfirmationReason : null)
            ?? $"The stream was reported as {StreamLifecycle.Table.NameOf(reported)}.";
    }
}
