using Lifecycle.Contracts.Messaging;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Messaging;
using Lifecycle.Store.Videos;

namespace Streaming.Api.Videos;

/// <summary>
/// Keeps the caches up to date. Events apply a deletion within milliseconds. To make up for lost ones, all READY videos are compared with
/// the database: after each reconnect to the broker, and every few seconds even without it. If the database is unavailable too, cached
/// videos are still served, unless an event has reported a change.
/// </summary>
public sealed partial class VideoCacheUpdater(
    VideoCache cache,
    EarlyVideos early,
    VideoStore store,
    IOptions<StreamingOptions> options,
    TimeProvider time,
    ILogger<VideoCacheUpdater> logger
) : BackgroundService, IVideoEventsHandler
{
    private static readonly string _deleted = VideoLifecycle.Table.NameOf(VideoState.Deleted);

    private readonly Signal _wake = new();

    public Task OnChangedAsync(VideoStateChanged change, Guid? ownerId, CancellationToken ct)
    {
        if (change.State == _deleted)
        {
            cache.Delete(change.VideoId);
            early.Delete(change.VideoId);
            return Task.CompletedTask;
        }

        early.Forget(change.VideoId);
        if (cache.Invalidate(change.VideoId))
        {
            _wake.Set(); // a new version of a cached video
        }

        return Task.CompletedTask;
    }

    public Task OnConnectedAsync(CancellationToken ct)
    {
        _wake.Set();
        return Task.CompletedTask;
    }

    public void OnDisconnected()
    {
        // The periodic comparison continues.
    }

    public override void Dispose()
    {
        base.Dispose();
        _wake.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var seconds = options.Value.RecheckSeconds;
        while (true)
        {
            await _wake.WaitAsync(TimeSpan.FromSeconds(seconds), stoppingToken);
            try
            {
                await CompareAsync(stoppingToken);
                seconds = options.Value.RecheckSeconds;
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                seconds = 1; // the comparison is still due
                Log.CannotCompare(logger, exception.Message);
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                seconds = 1;
                Log.CompareFailed(logger, exception);
            }
        }
    }

    private async Task CompareAsync(CancellationToken ct)
    {
        var began = time.GetTimestamp();
        var served = cache.Served;
        if (served.Count == 0)
        {
            return;
        }

        using var within = ct.Within(TimeSpan.FromSeconds(options.Value.RecheckSeconds));
        IReadOnlyDictionary<Guid, ServedFrom> visible;
        try
        {
            visible = await store.ServedAmongAsync([.. served.Keys], within.Token);
        }
        catch (OperationCanceledException exception) when (!ct.IsCancellationRequested)
        {
            throw new TimeoutException("The database did not answer in time.", exception);
        }

        foreach (var (videoId, from) in served)
        {
            if (!visible.TryGetValue(videoId, out var current))
            {
                cache.Delete(videoId);
            }
            else if (current != from)
            {
                await cache.RefreshAsync(videoId, ct);
            }
            else
            {
                cache.Confirm(videoId, began);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Cached videos could not be compared with the database and are still served: {Reason}")]
        public static partial void CannotCompare(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "Cached videos could not be compared with the database and are still served")]
        public static partial void CompareFailed(ILogger logger, Exception exception);
    }
}
