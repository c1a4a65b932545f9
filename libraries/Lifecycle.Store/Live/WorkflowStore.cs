namespace Lifecycle.Store.Live;

/// <summary>A stream whose workflow is due, locked by the current transaction.</summary>
/// <param name="Attempt">The attempt at the current step, 1 for the first.</param>
/// <param name="Reason">The reason for the current status, or <see langword="null"/> if none was given.</param>
/// <param name="ConfirmationReason">The reason given with the confirmation, or <see langword="null"/> if there is none.</param>
/// <param name="EnteredAt">When the workflow entered the current step.</param>
/// <param name="Now">The database's clock.</param>
public sealed record DueStream(
    LockedStream Stream,
    string Title,
    DateTime StartTime,
    IReadOnlyList<IngestEndpoint> IngestEndpoints,
    IReadOnlyDictionary<string, string> Metadata,
    int Attempt,
    string? Reason,
    string? ConfirmationReason,
    string? Error,
    DateTime AcceptedAt,
    DateTime EnteredAt,
    DateTime Now
);

/// <summary>
/// Stores the provisioning workflow. Every step is one transaction that locks the stream, so two replicas never execute the same step.
/// </summary>
public sealed class WorkflowStore(LifecycleDatabase database)
{
    /// <summary>
    /// $1 is the timeout of AwaitLifecycleConfirmation. The condition detects both the confirmation and the timeout itself, without a
    /// message or an exact due time.
    /// </summary>
    private const string IsDue = """
        workflow_due is not null and (workflow_due <= now()
            or (workflow_state = 'AwaitLifecycleConfirmation' and (confirmation is not null or workflow_entered_at <= now() - $1)))
        """;

    public Task<LifecycleTransaction> BeginAsync(CancellationToken ct) => database.BeginAsync(ct);

    /// <summary>Returns whether a workflow is due within <paramref name="time"/> or waits for a confirmation.</summary>
    public Task<bool> IsAnyDueWithinAsync(TimeSpan time, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            """
            select count(*) > 0 from streams
            where workflow_due is not null and (workflow_due <= now() + $1 or workflow_state = 'AwaitLifecycleConfirmation')
            """,
            [time],
            ct
        );

    /// <summary>Lists the streams whose workflow is due, the longest waiting first.</summary>
    public async Task<IReadOnlyList<string>> DueAsync(TimeSpan confirmationWithin, int atMost, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"select id from streams where {IsDue} order by workflow_due limit $2",
            [confirmationWithin, atMost],
            row => row.GetString(0),
            ct
        );

    /// <summary>Locks a stream whose workflow is due.</summary>
    /// <returns>The stream, or <see langword="null"/> if it is not due or another replica holds it.</returns>
    public static Task<DueStream?> TakeAsync(
        LifecycleTransaction transaction,
        string streamId,
        TimeSpan confirmationWithin,
        CancellationToken ct
    ) =>
        transaction.Connection.FirstAsync(
            $"""
            select {LockedStream.Columns}, title, start_time, ingest_endpoints::text, metadata::text, workflow_attempt as attempt,
                status_reason as reason, confirmation_reason, workflow_error as error, accepted_at, workflow_entered_at as entered_at, now()
            from streams where id = $2 and {IsDue} for update skip locked
            """,
            [confirmationWithin, streamId],
            row => row.Map(rows => rows.GetRowParser<DueStream>(), nameof(DueStream.Stream)) with { Stream = LockedStream.Map(row) },
            ct
        );

    /// <summary>Moves the workflow from its current step to the next one in the table.</summary>
    /// <exception cref="InvalidOperationException">The table has no such transition. Nothing is written.</exception>
    public static async Task<WorkflowState> MoveAsync(
        LifecycleTransaction transaction,
        DueStream stream,
        StepOutcome outcome,
        string? reason,
        CancellationToken ct
    )
    {
        var (id, from) = (stream.Stream.Id, stream.Stream.Workflow);
        var next = ProvisionWorkflow.Table.Next(from, outcome)
            ?? throw new InvalidOperationException($"The workflow state {from} does not allow the outcome {outcome}.");
        var name = ProvisionWorkflow.Table.NameOf(next);
        await transaction.Connection.ExecuteAsync(
            "update stream_steps set left_at = now(), outcome = $2, reason = $3, attempts = $4 where stream_id = $1 and left_at is null",
            [id, outcome.ToString(), reason, stream.Attempt],
            ct
        );
        await transaction.Connection.ExecuteAsync(
            """
            insert into stream_steps (stream_id, sequence, state, entered_at)
            select $1, max(sequence) + 1, $2, now() from stream_steps where stream_id = $1
            """,
            [id, name],
            ct
        );
        await transaction.Connection.ExecuteAsync(
            """
            update streams set workflow_state = $2, workflow_entered_at = now(), workflow_attempt = 1,
                workflow_due = case when not $3 then now() end, workflow_error = coalesce(workflow_error, $4)
            where id = $1
            """,
            [id, name, ProvisionWorkflow.IsOver(next), reason],
            ct
        );
        return next;
    }

    /// <summary>Schedules the next check of the current step.</summary>
    public static Task WaitAsync(LifecycleTransaction transaction, DueStream stream, DateTime until, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync("update streams set workflow_due = $2 where id = $1", [stream.Stream.Id, until], ct);

    /// <summary>Spends an attempt of the current step. The next one follows after <paramref name="after"/>.</summary>
    public static Task RetryAsync(LifecycleTransaction transaction, DueStream stream, TimeSpan after, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            "update streams set workflow_attempt = workflow_attempt + 1, workflow_due = now() + $2 where id = $1",
            [stream.Stream.Id, after],
            ct
        );
}
