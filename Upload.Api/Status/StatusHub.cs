using System.Collections.Concurrent;
using System.Threading.Channels;
using Lifecycle.Contracts.Messaging;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Messaging;
using VideoPlatform.Management.Offers;

namespace Upload.Api.Status;

/// <summary>
/// Passes changes of videos to this replica's open status streams. Changes come from the broker; after a reconnect and while the broker is
/// unavailable, they are read from the database.
/// </summary>
public sealed partial class StatusHub(VideoStore videos, TimeProvider time, ILogger<StatusHub> logger)
    : BackgroundService,
        IVideoEventsHandler
{
    private static readonly TimeSpan _pollWithoutBroker = TimeSpan.FromSeconds(1);

    /// <summary>Poll interval while the broker is available, in case an event was lost.</summary>
    private static readonly TimeSpan _pollAnyway = TimeSpan.FromSeconds(15);

    private readonly ConcurrentDictionary<Subscription, Guid> _subscriptions = new();
    private readonly ChangeSignal _lost = new();
    private volatile bool _connected;

    public Subscription Subscribe(Guid videoId)
    {
        Subscription subscription = new(this, videoId);
        _subscriptions[subscription] = videoId;
        return subscription;
    }

    public Task OnChangedAsync(VideoStateChanged change, Guid? ownerId, CancellationToken ct)
    {
        foreach (var (subscription, videoId) in _subscriptions)
        {
            if (videoId == change.VideoId)
            {
                subscription.Offer(
                    new(videoId, VideoLifecycle.Table.Parse(change.State), change.Sequence, change.At, null, change.Reason, 0)
                );
            }
        }

        return Task.CompletedTask;
    }

    public Task OnConnectedAsync(CancellationToken ct)
    {
        _connected = true;
        return ReadAllAsync(ct);
    }

    public void OnDisconnected()
    {
        _connected = false;
        _lost.Set();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            var lost = _lost.Next; // read before the state, so that no loss is missed
            await ChangeSignal.WaitAsync(lost, _connected ? _pollAnyway : _pollWithoutBroker, time, stoppingToken);
            await ReadAllAsync(stoppingToken);
        }
    }

    private async Task ReadAllAsync(CancellationToken ct)
    {
        try
        {
            foreach (var group in _subscriptions.GroupBy(pair => pair.Value, pair => pair.Key))
            {
                var changes = await videos.ChangesAfterAsync(group.Key, group.Min(subscription => subscription.Seen), ct);
                foreach (var subscription in group)
                {
                    foreach (var change in changes)
                    {
                        subscription.Offer(change);
                    }
                }
            }
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            Log.PollFailed(logger, exception.Message);
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            Log.PollBroken(logger, exception); // an unhandled exception would stop the host
        }
    }

    /// <summary>One open status stream. Its buffer is bounded: a client that does not read is disconnected.</summary>
    public sealed class Subscription(StatusHub hub, Guid videoId) : IDisposable
    {
        /// <summary>A video changes only a handful of times, so a client with this many pending changes does not read.</summary>
        private const int Pending = 64;

        private readonly Channel<VideoStatus> _changes = Channel.CreateBounded<VideoStatus>(Pending);
        private long _seen;

        public long Seen
        {
            get => Volatile.Read(ref _seen);
            set => Volatile.Write(ref _seen, value);
        }

        public ChannelReader<VideoStatus> Changes => _changes.Reader;

        public Guid VideoId => videoId;

        public void Offer(VideoStatus change)
        {
            if (change.Sequence > Seen && !_changes.Writer.TryWrite(change))
            {
                _changes.Writer.TryComplete(new IOException("The client does not read its status stream."));
            }
        }

        public void Dispose() => hub._subscriptions.TryRemove(this, out _);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Open status streams could not be refreshed: {Reason}")]
        public static partial void PollFailed(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "Open status streams could not be refreshed")]
        public static partial void PollBroken(ILogger logger, Exception exception);
    }
}
