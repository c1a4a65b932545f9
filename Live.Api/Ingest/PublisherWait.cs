namespace Live.Api.Ingest;

internal enum PublisherWaitEnd
{
    WorkerPlays,
    NoWorker,
    PublishedElsewhere,
}

/// <summary>
/// Holds a broadcaster until the stream is assigned to its ingest and a worker plays there, so that viewers start without a backlog. The
/// worker's callback can reach another replica, so this one polls the session's row.
/// </summary>
internal sealed class PublisherWait(IngestPresence presence, TimeProvider time) : IDisposable
{
    /// <summary>Long enough for a worker to take over from one that died. Ingest:CallbackTimeoutSeconds is longer.</summary>
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan _removeWithin = TimeSpan.FromSeconds(2);

    /// <summary>However many broadcasters wait, they leave most database connections to the API.</summary>
    private readonly SemaphoreSlim _polling = new(2);

    /// <param name="began">When the callback arrived. The ingest's timeout also covers the work before this wait.</param>
    public async Task<PublisherWaitEnd> WaitAsync(IngestCall call, bool isSpooled, long began, CancellationToken ct)
    {
        if (!await UntilAsync(() => presence.TryAddPublisherAsync(call.StreamId, call.Ingest, isSpooled, ct), began, ct))
        {
            return PublisherWaitEnd.PublishedElsewhere;
        }

        try
        {
            Task<bool> HasPlayerAsync() => presence.HasPlayerAsync(call.StreamId, call.Ingest, ct);
            var hasPlayer = await (call.WantsBacklog ? HasPlayerAsync() : UntilAsync(HasPlayerAsync, began, ct));
            return hasPlayer ? PublisherWaitEnd.WorkerPlays : PublisherWaitEnd.NoWorker;
        }
        catch (OperationCanceledException)
        {
            // The ingest reports only the departure of a broadcaster that it has admitted.
            using CancellationTokenSource within = new(_removeWithin, time);
            await presence.RemovePublisherAsync(call.StreamId, call.Ingest, within.Token);
            throw;
        }
    }

    public void Dispose() => _polling.Dispose();

    private async Task<bool> UntilAsync(Func<Task<bool>> holds, long began, CancellationToken ct)
    {
        var isMet = await holds();
        while (!isMet && time.GetElapsedTime(began) < _within)
        {
            await Task.Delay(_poll, time, ct);
            await _polling.WaitAsync(ct);
            try
            {
                isMet = await holds();
            }
            finally
            {
                _polling.Release();
            }
        }

        return isMet;
    }
}
