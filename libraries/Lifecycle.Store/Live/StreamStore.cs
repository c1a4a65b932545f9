using System.Diagnostics;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Videos;

namespace Lifecycle.Store.Live;

/// <summary>A validated request for a stream.</summary>
/// <param name="Metadata">The metadata as it was sent. ValidateProvisionRequest normalizes it.</param>
/// <param name="Sha256">The hash of the request's canonical form.</param>
public sealed record StreamRequest(
    string StreamId,
    string Title,
    DateTimeOffset StartTime,
    IReadOnlyList<IngestEndpoint> IngestEndpoints,
    IReadOnlyDictionary<string, string> Metadata,
    byte[] Sha256
)
{
    /// <summary>Set if the stream is this channel's broadcast.</summary>
    public LiveChannel? Channel { get; init; }
}

public enum Acceptance
{
    Accepted,

    /// <summary>The same caller has sent the same request before.</summary>
    Repeated,

    /// <summary>The id belongs to another request or another owner.</summary>
    Taken,

    /// <summary>The caller has reached the limit of open streams or of requests per hour.</summary>
    TooMany,

    /// <summary>The account's storage quota is used up.</summary>
    NoStorage,
}

/// <summary>A stream as shown to its owner.</summary>
/// <param name="PlayableUntil">When the last segment that viewers can load ended. They are deleted some time after the broadcast.</param>
public sealed record StreamDetails(
    string Id,
    Guid? OwnerId,
    string Title,
    DateTime StartTime,
    IReadOnlyList<IngestEndpoint> IngestEndpoints,
    IReadOnlyDictionary<string, string> Metadata,
    DateTime AcceptedAt,
    StreamStatus Status,
    string? Reason,
    DateTime StatusAt,
    DateTime? ReadyAt,
    DateTime? LiveAt,
    DateTime? EndedAt,
    WorkflowState Workflow,
    DateTime WorkflowEnteredAt,
    int WorkflowAttempt,
    string? WorkflowError,
    DateTime? PlaybackAt,
    string? Entitlement,
    Guid VideoId,
    string? RecordingError,
    string? InputError,
    InputReport? Input,
    DateTime? PlayableUntil,
    Takedown? Takedown,
    Guid? KeySalt,
    string? ChannelId,
    bool IsRehearsal,
    bool IsRecordingPending
);

/// <param name="LeftAt"><see langword="null"/> for the current step.</param>
public sealed record StreamStep(WorkflowState State, DateTime EnteredAt, DateTime? LeftAt, int Attempts, string? Outcome, string? Reason);

/// <summary>Selects the streams of a list by their owner.</summary>
/// <param name="OwnerId"><see langword="null"/> for streams without an account. Ignored if <paramref name="All"/> is set.</param>
public sealed record StreamAudience(bool All, Guid? OwnerId, string? ChannelId = null);

/// <summary>Accepts and reads streams. <see cref="StreamTransitions"/> and <see cref="WorkflowStore"/> change them.</summary>
public sealed class StreamStore(LifecycleDatabase database, FaultPoints faults, IOptions<StreamOptions> options)
{
    private const string Columns = $"""
        s.id, s.owner_id, s.title, s.start_time, s.ingest_endpoints::text, s.metadata::text, s.accepted_at, s.status, s.status_at,
        s.status_reason as reason, s.ready_at, s.live_at, s.ended_at, s.workflow_state as workflow, s.workflow_entered_at,
        s.workflow_attempt, s.workflow_error, s.playback_at, s.entitlement, s.video_id, l.recording_error, l.input_error,
        (select g.program_date_time + make_interval(secs => g.duration) from live_segments g
            where g.stream_id = s.id order by g.sequence desc limit 1) as playable_until,
        s.takedown_reason as takedown, s.taken_down_at, s.key_salt, s.channel_id, s.is_rehearsal,
        (l.state = 'recording') is true as is_recording_pending, l.input_report::text, {PushProblems.Columns}
        """;

    /// <summary>
    /// Creates a stream and its workflow, or finds the one that the same request created. Of two concurrent requests, one waits for the
    /// other.
    /// </summary>
    /// <param name="client">The client whose limits apply if there is no account.</param>
    public async Task<(Acceptance Outcome, DateTime AcceptedAt)> AcceptAsync(
        StreamRequest request,
        Guid? ownerId,
        string? client,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var result = await InsertAsync(transaction, request, ownerId, client, ct);
        if (result.Outcome == Acceptance.Accepted)
        {
            await faults.PassAsync(FaultPoint.StreamRequestBeforeCommit, ct);
            await transaction.CommitAsync(ct);
            await faults.PassAsync(FaultPoint.StreamRequestAfterCommit, ct);
        }

        return result;
    }

    /// <summary>Unless the stream is accepted, the transaction must be rolled back.</summary>
    internal async Task<(Acceptance Outcome, DateTime AcceptedAt)> InsertAsync(
        LifecycleTransaction transaction,
        StreamRequest request,
        Guid? ownerId,
        string? client,
        CancellationToken ct
    )
    {
        var connection = transaction.Connection;
        var accepted = await connection.ScalarAsync<DateTime?>(
            """
            insert into streams (id, owner_id, title, start_time, ingest_endpoints, metadata, request_sha256, status, workflow_state,
                workflow_due, video_id, trace_parent, client, key_salt, channel_id, is_rehearsal, reconnect_seconds, has_private_recording)
            values ($1, $2, $3, $4, $5::jsonb, $6::jsonb, $7, $8, $9, now(), $10, $11, $12, gen_random_uuid(), $13, $14, $15, $16)
            on conflict (id) do nothing returning accepted_at
            """,
            [
                request.StreamId,
                ownerId,
                request.Title,
                request.StartTime.UtcDateTime,
                JsonSerializer.Serialize(request.IngestEndpoints, StreamJson.Default.IReadOnlyListIngestEndpoint),
                JsonSerializer.Serialize(request.Metadata, StreamJson.Default.IReadOnlyDictionaryStringString),
                request.Sha256,
                StreamLifecycle.Table.InitialName(StreamTrigger.Requested),
                ProvisionWorkflow.Table.InitialName(StepOutcome.Started),
                Guid.CreateVersion7(),
                Activity.Current?.Id,
                client,
                request.Channel?.Id,
                request.Channel?.Settings.Rehearsal ?? false,
                request.Channel?.Settings.ReconnectSeconds,
                request.Channel?.Settings.PrivateRecordings ?? false,
            ],
            ct
        );
        if (accepted is not { } at)
        {
            var first = await connection.FirstAsync(
                "select accepted_at, request_sha256 = $2 and owner_id is not distinct from $3::uuid from streams where id = $1",
                [request.StreamId, request.Sha256, ownerId],
                row => (At: row.GetDateTime(0), Same: row.GetBoolean(1)),
                ct
            );
            return (first.Same ? Acceptance.Repeated : Acceptance.Taken, first.At);
        }

        if (await IsBeyondShareAsync(connection, ownerId, client, ct))
        {
            return (Acceptance.TooMany, at); // rolled back
        }

        await connection.ExecuteAsync(
            """
            insert into stream_steps (stream_id, sequence, state, entered_at) select id, 1, workflow_state, workflow_entered_at
            from streams where id = $1
            """,
            [request.StreamId],
            ct
        );
        if (await StorageQuotas.RefusalAsync(transaction, ownerId, 1, ct) is not null)
        {
            return (Acceptance.NoStorage, at); // rolled back
        }

        await transaction.AuditAsync("stream.create", request.StreamId, ct);
        return (Acceptance.Accepted, at);
    }

    /// <summary>
    /// Checks an owner's limits for open streams and for the last hour, including the new stream. Also deletes the oldest finished streams
    /// above the limit.
    /// </summary>
    private async Task<bool> IsBeyondShareAsync(NpgsqlConnection connection, Guid? ownerId, string? client, CancellationToken ct)
    {
        const string Own = "(s.owner_id = $1 or (s.owner_id is null and $1::uuid is null and s.client = $2))";
        await connection.ExecuteAsync(
            "select pg_advisory_xact_lock(hashtextextended($1, 0))",
            [$"streams of {ownerId?.ToString() ?? client}"],
            ct
        );
        if (
            await connection.ScalarAsync<bool>(
                $"""
                select count(*) filter (where s.ended_at is null and s.status <> 'FAILED') > $3
                    or count(*) filter (where s.accepted_at > now() - interval '1 hour') > $4
                from streams s where {Own}
                """,
                [ownerId, client, (long)options.Value.MaxOpenPerOwner, (long)options.Value.MaxPerHourAndOwner],
                ct
            )
        )
        {
            return true;
        }

        await connection.ExecuteAsync(
            $"""
            delete from streams where id in (
                select s.id from streams s where {Own} and s.status in ('COMPLETE', 'FAILED') and s.workflow_due is null
                and not exists (select from live_sessions l where l.stream_id = s.id and l.swept_at is null)
                    order by s.accepted_at desc offset $3)
            """,
            [ownerId, client, (long)options.Value.KeptPerOwner],
            ct
        );
        return false;
    }

    public Task<StreamDetails?> FindAsync(string streamId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {Columns} from streams s left join live_sessions l on l.stream_id = s.id where s.id = $1",
            [streamId],
            Map,
            ct
        );

    public async Task<IReadOnlyList<StreamStep>> StepsAsync(string streamId, CancellationToken ct) =>
        await database.Source.ListAsync(
            "select state, entered_at, left_at, attempts, outcome, reason from stream_steps where stream_id = $1 order by sequence",
            [streamId],
            row => row.Map(rows => rows.GetRowParser<StreamStep>()),
            ct
        );

    /// <summary>Lists the streams that PersistProvisionRequest has stored, newest first.</summary>
    /// <param name="after">The last stream of the previous page, or <see langword="null"/> for the first page.</param>
    public async Task<IReadOnlyList<StreamDetails>> ListAsync(StreamAudience audience, string? after, int atMost, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select {Columns} from streams s left join live_sessions l on l.stream_id = s.id
            where s.persisted_at is not null and ($1 or s.owner_id = $2::uuid or (s.owner_id is null and $2 is null))
                and ($3::text is null or (s.accepted_at, s.id) < (select accepted_at, id from streams where id = $3))
                and ($5::text is null or s.channel_id = $5)
            order by s.accepted_at desc, s.id desc limit $4
            """,
            [audience.All, audience.OwnerId, after, atMost, audience.ChannelId],
            Map,
            ct
        );

    private static StreamDetails Map(NpgsqlDataReader row)
    {
        var report = JsonSerializer.Deserialize(row.GetNullable<string>("input_report") ?? "null", StreamJson.Default.InputReport);
        return row.Map(rows => rows.GetRowParser<StreamDetails>(), nameof(StreamDetails.Input)) with
        {
            Input = PushProblems.AddTo(report, row),
        };
    }
}
