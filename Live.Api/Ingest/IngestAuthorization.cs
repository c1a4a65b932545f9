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
    Orchestrator orchestrator,
    LifecycleDatabase database,
    IOptions<StreamOptions> options,
    ILogger<IngestAuthorization> logger
)
{
    private static readonly TimeSpan _recordWithin = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Checks the key and that the stream has an open session, then waits until a worker plays the stream or a timeout expires.
    /// </summary>
    public async Task<bool> MayPublishAsync(HttpRequest request, CancellationToken ct)
    {
        if (await IngestCall.ReadAsync(request, "publish", keys.WasIssued, ct) is not { } call)
        {
            Log.WrongKey(logger);
            return false;
        }

        if (await StreamOfAsync(call, ct) is not { } streamId || !await HasSessionAsync(streamId, ct))
        {
            Log.NoSession(logger, call.Name);
            return false;
        }

        var end = await wait.WaitAsync(call with { StreamId = streamId }, ct);
        if (end == PublisherWaitEnd.PublishedElsewhere)
        {
            Log.PublishedElsewhere(logger, streamId);
            return false;
        }

        if (end == PublisherWaitEnd.NoWorker)
        {
            Log.NoListener(logger, streamId);
        }

        Log.Connected(logger, streamId);
        request.HttpContext.Response.Headers[BroadcastHeader.Name] = streamId;
        return true;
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

    /// <summary>A channel's broadcaster must also leave if its broadcast is complete, or its key was replaced.</summary>
    public async Task<bool> HasFailedAsync(HttpRequest request, CancellationToken ct) =>
        await IngestCall.ReadAsync(request, "publish_check", keys.WasIssued, ct) is { } call
        && await database.Source.ScalarAsync<bool>(
            """
            select status = 'FAILED'
                or id <> $2 and (status = 'COMPLETE' or not exists (select from channels where id = $2 and key_salt = $3))
            from streams where id = $1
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
    private async Task<string?> StreamOfAsync(IngestCall call, CancellationToken ct)
    {
        var salt = StreamKeys.SaltOf(call.Key);
        if (!ChannelIds.IsValid(call.Name))
        {
            const string Current = "select id from streams where id = $1 and key_salt is not distinct from $2";
            return await database.Source.ScalarAsync<string>(Current, [call.Name, salt], ct);
        }

        var streamId = await broadcasts.JoinOrBeginAsync(call.Name, salt, ct);
        if (streamId is not null)
        {
            await orchestrator.AdvanceAsync(streamId, ct);
        }

        return streamId;
    }

    private async Task<bool> HasSessionAsync(string streamId, CancellationToken ct)
    {
        var name = await database.Source.ScalarAsync<string>("select state from live_sessions where stream_id = $1", [streamId], ct);
        if (name is null)
        {
            return false;
        }

        var state = LiveSessionLifecycle.Table.Parse(name);
        if (state != LiveSessionState.Parked)
        {
            return LiveSessionLifecycle.HoldsSlots(state);
        }

        // The session is parked: its earlier input could not be shown, so its slots were released.
        await using var transaction = await database.BeginAsync(ct);
        if (
            await StreamTransitions.LockAsync(transaction, streamId, ct) is null
            || await LiveSlots.ReserveAsync(transaction, streamId, options.Value, ct) is not { Reserved: true }
        )
        {
            Log.NoSlot(logger, streamId);
            return false;
        }

        await transaction.CommitAsync(ct);
        return true;
    }

    private static partial class Log
    {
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

        [LoggerMessage(LogLevel.Warning, "The ingest refused a broadcaster: invalid stream key, or a wrong Ingest:Secret")]
        public static partial void WrongKey(ILogger logger);

        [LoggerMessage(
            LogLevel.Warning,
            "Stream {StreamId}: the ingest refused the broadcaster, because the stream is not open or has another key"
        )]
        public static partial void NoSession(ILogger logger, string streamId);
    }
}
