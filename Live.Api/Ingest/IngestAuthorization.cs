using Lifecycle.Store.Database;
using Live.Api.Orchestration;

namespace Live.Api.Ingest;

/// <summary>
/// Decides who may publish a stream to the ingest, and who may play it from there. Keys are checked first, so an invalid one costs no
/// query.
/// </summary>
internal sealed partial class IngestAuthorization(
    StreamKeys keys,
    PlayKeys playKeys,
    IngestPresence presence,
    PublisherWait wait,
    ChannelBroadcasts broadcasts,
    StreamStore streams,
    PushStore pushes,
    IngestUrls urls,
    Orchestrator orchestrator,
    LifecycleDatabase database,
    IOptions<StreamOptions> options,
    TimeProvider time,
    ILogger<IngestAuthorization> logger
)
{
    private static readonly TimeSpan _recordWithin = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Checks the key and that the stream has an open session, then waits until a worker plays the stream or a timeout expires. Orders
    /// the ingest to spool the push, unless the stream has other inputs: only its worker knows which of them is on air.
    /// </summary>
    /// <returns><see langword="null"/> if the broadcaster is admitted.</returns>
    public async Task<PublishRefusal?> RefusePublisherAsync(HttpRequest request, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        if (IngestCall.IngestOf(request) is null)
        {
            Log.WrongSecret(logger);
            return PublishRefusal.Unavailable;
        }

        if (await IngestCall.ReadAsync(request, "publish", keys.WasIssued, ct) is not { } call)
        {
            Log.WrongKey(logger);
            return PublishRefusal.WrongKey;
        }

        var canSpool = IngestCall.HasCredential(request);
        var stream = await StreamOfAsync(call, canSpool, ct) is { } id ? await streams.FindAsync(id, ct) : null;
        var isSpooled = canSpool && stream is not null && urls.AreOwn(stream.IngestEndpoints);
        if (stream is not { Id: var streamId })
        {
            const string IsChannelKey = "select exists (select from channels where id = $1 and key_salt = $2)";
            Log.NoSession(logger, call.Name);
            return await database.Source.ScalarAsync<bool>(IsChannelKey, [call.Name, StreamKeys.SaltOf(call.Key)], ct)
                ? PublishRefusal.ChannelRefused
                : PublishRefusal.WrongKey;
        }

        var state = await OpenSessionAsync(streamId, isSpooled, ct);
        if (state is not { } open || !(LiveSessionLifecycle.HoldsSlots(open) || (isSpooled && open == LiveSessionState.Waiting)))
        {
            Log.NoSession(logger, call.Name);
            return state is LiveSessionState.Parked or LiveSessionState.Waiting ? PublishRefusal.NoSlot : PublishRefusal.NotOpen;
        }

        call = call with { StreamId = streamId, WantsBacklog = call.WantsBacklog || state == LiveSessionState.Waiting };
        var end = await wait.WaitAsync(call, isSpooled, began, ct);
        if (end == PublisherWaitEnd.PublishedElsewhere)
        {
            Log.PublishedElsewhere(logger, streamId);
            return PublishRefusal.PublishedElsewhere;
        }

        if (end == PublisherWaitEnd.NoWorker)
        {
            Log.NoListener(logger, streamId);
        }

        if (isSpooled)
        {
            if (await pushes.BeginAsync(streamId, ct) is not { } ticket)
            {
                Log.NoPush(logger, streamId);
                await RecordAsync(presence.RemovePublisherAsync, call, ct);
                return await streams.FindAsync(streamId, ct) is { } now && !StreamLifecycle.IsOver(now.Status)
                    ? PublishRefusal.TooManyPushes
                    : PublishRefusal.NotOpen;
            }

            request.HttpContext.Response.Headers[PushTicket.Header] = ticket.ToString();
        }

        Log.Connected(logger, streamId);
        request.HttpContext.Response.Headers[BroadcastHeader.Name] = streamId;
        return null;
    }

    /// <summary>Checks only a worker's key, so a worker can return to its stream while the database is unavailable.</summary>
    public async Task<bool> MayPlayAsync(HttpRequest request, CancellationToken ct)
    {
        if (await IngestCall.ReadAsync(request, "play", playKeys.Matches, ct) is not { } call)
        {
            return false;
        }

        await RecordAsync(presence.AddPlayerAsync, call, ct);
        return true;
    }

    /// <summary>
    /// A channel's broadcaster must also leave if its broadcast is complete, or its key was replaced. After a rehearsal, its ingest has
    /// half a minute to move it to the next broadcast.
    /// </summary>
    public async Task<bool> HasFailedAsync(HttpRequest request, CancellationToken ct) =>
        await IngestCall.ReadAsync(request, "publish_check", keys.WasIssued, ct) is { } call
        && await database.Source.ScalarAsync<bool>(
            """
            select s.id <> $2 and c.id is null
                or (s.status = 'FAILED' or s.id <> $2 and s.status = 'COMPLETE')
                    and (l.is_spooled and s.is_rehearsal and not c.is_rehearsal and s.ended_at > now() - interval '30 s') is not true
            from streams s left join channels c on c.id = $2 and c.key_salt = $3 left join live_sessions l on l.stream_id = s.id
            where s.id = $1
            """,
            [call.StreamId, call.Name, StreamKeys.SaltOf(call.Key)],
            ct
        );

    public async Task WorkerHasLeftAsync(HttpRequest request, CancellationToken ct)
    {
        if (await IngestCall.ReadAsync(request, "play_done", playKeys.Matches, ct) is { } call)
        {
            await RecordAsync(presence.RemovePlayerAsync, call, ct);
        }
    }

    /// <summary>
    /// Notes that a broadcaster left. Ends nothing, because the RTMP server also reports second broadcasters that it refused itself.
    /// </summary>
    public async Task BroadcasterHasLeftAsync(HttpRequest request, CancellationToken ct)
    {
        if (await IngestCall.ReadAsync(request, "publish_done", keys.WasIssued, ct) is { } call)
        {
            Log.Left(logger, call.StreamId);
            await RecordAsync(presence.RemovePublisherAsync, call, ct);
        }
    }

    /// <summary>A record that is lost only makes the next broadcaster wait longer or shorter than necessary.</summary>
    private async Task RecordAsync(Func<string, string, CancellationToken, Task> record, IngestCall call, CancellationToken ct)
    {
        using var within = ct.Within(_recordWithin);
        try
        {
            await record(call.StreamId, call.Ingest, within.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            Log.NotRecorded(logger, call.StreamId, exception.Message);
        }
    }

    /// <returns>The stream that the key opens now. For a channel, it can be a new one.</returns>
    private async Task<string?> StreamOfAsync(IngestCall call, bool mayWait, CancellationToken ct)
    {
        var salt = StreamKeys.SaltOf(call.Key);
        if (!ChannelIds.IsValid(call.Name))
        {
            const string Current = "select id from streams where id = $1 and key_salt is not distinct from $2";
            return await database.Source.ScalarAsync<string>(Current, [call.Name, salt], ct);
        }

        var streamId = await broadcasts.JoinOrBeginAsync(call.Name, salt, mayWait, ct);
        if (streamId is not null)
        {
            await orchestrator.AdvanceAsync(streamId, ct);
        }

        return streamId;
    }

    /// <returns>The session's state, or <see langword="null"/> if the stream has none.</returns>
    private async Task<LiveSessionState?> OpenSessionAsync(string streamId, bool mayWait, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await StreamTransitions.LockAsync(transaction, streamId, ct);
        var session = await StreamTransitions.LockSessionAsync(transaction, streamId, ct);
        if (session is { State: LiveSessionState.Parked })
        {
            // Its earlier input could not be shown, so its slots were released.
            if (await LiveSlots.AdmitAsync(transaction, streamId, mayWait, options.Value, ct) is not null)
            {
                Log.NoSlot(logger, streamId);
                return session.State;
            }

            session = await StreamTransitions.LockSessionAsync(transaction, streamId, ct);
            await transaction.CommitAsync(ct);
        }

        return session?.State;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Stream {StreamId}: the broadcaster was refused; it has reconnected too often, or too late")]
        public static partial void NoPush(ILogger logger, string streamId);

        [LoggerMessage(LogLevel.Warning, "Stream {StreamId}: the broadcaster was refused, because another one sends to another ingest")]
        public static partial void PublishedElsewhere(ILogger logger, string streamId);

        [LoggerMessage(LogLevel.Warning, "Stream {StreamId}: a callback of the ingest could not be recorded: {Reason}")]
        public static partial void NotRecorded(ILogger logger, string streamId, string reason);

        [LoggerMessage(LogLevel.Information, "Stream {StreamId}: a broadcaster connected to the ingest")]
        public static partial void Connected(ILogger logger, string streamId);

        [LoggerMessage(
            LogLevel.Warning,
            "Stream {StreamId}: no worker is connected to the ingest yet; the ingest keeps the broadcast for it"
        )]
        public static partial void NoListener(ILogger logger, string streamId);

        [LoggerMessage(LogLevel.Warning, "Stream {StreamId}: the broadcaster was refused, because the worker pool has no free slot")]
        public static partial void NoSlot(ILogger logger, string streamId);

        [LoggerMessage(LogLevel.Information, "Stream {StreamId}: the broadcaster disconnected from the ingest")]
        public static partial void Left(ILogger logger, string streamId);

        [LoggerMessage(LogLevel.Warning, "The ingest refused a broadcaster: invalid stream key")]
        public static partial void WrongKey(ILogger logger);

        [LoggerMessage(LogLevel.Warning, "The ingest refused a broadcaster, because its Ingest:Secret is not Streams:PlaySecret")]
        public static partial void WrongSecret(ILogger logger);

        [LoggerMessage(
            LogLevel.Warning,
            "Stream {StreamId}: the ingest refused the broadcaster, because the stream is not open or has another key"
        )]
        public static partial void NoSession(ILogger logger, string streamId);
    }
}
