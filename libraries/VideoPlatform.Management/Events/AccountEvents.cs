using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Messaging;
using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Events;

/// <param name="Id">The video, job or live stream.</param>
/// <param name="Status">As in the lists of videos, jobs and streams.</param>
/// <param name="Progress">Percent; only of a completed job.</param>
public sealed record EventData(string Id, string Status, double? Progress = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(EventData))]
internal sealed partial class EventDataJson : JsonSerializerContext;

/// <summary>
/// Passes changes to the event streams of the account that owns what has changed. They come from the broker, with the owner in a header, so
/// no event costs a query. Whatever may have been missed becomes a <c>resync</c>, after which the client reads its lists again.
/// </summary>
public sealed class AccountEvents(IOptions<EventOptions> options, TimeProvider time) : IVideoEventsHandler
{
    /// <summary>The videos and jobs whose newest change is remembered, because events can arrive out of order.</summary>
    private const int MaxRemembered = 10_000;

    /// <summary>Streams that get a <c>resync</c> at a time, and the pause after them. Their clients all read their lists.</summary>
    private static readonly (int Streams, TimeSpan Pause) _resyncs = (100, TimeSpan.FromMilliseconds(100));

    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, HashSet<Subscription>> _streams = [];
    private readonly Dictionary<Guid, long> _newest = [];
    private int _open;

    /// <returns>Null if the account or this replica has reached its limit of streams.</returns>
    public Subscription? Open(Guid accountId)
    {
        lock (_lock)
        {
            var own = _streams.GetValueOrDefault(accountId) ?? [];
            if (_open >= options.Value.MaxStreams || own.Count >= options.Value.MaxStreamsPerAccount)
            {
                return null;
            }

            Subscription subscription = new(this, accountId);
            own.Add(subscription);
            _streams[accountId] = own;
            _open++;
            return subscription;
        }
    }

    public Task OnChangedAsync(VideoStateChanged change, Guid? ownerId, CancellationToken ct)
    {
        if (ownerId is { } owner && IsNews(owner, change.VideoId, change.Sequence))
        {
            Offer(owner, "video", new($"{change.VideoId}", VideoLifecycle.StatusOf(VideoLifecycle.Table.Parse(change.State))));
        }

        return Task.CompletedTask;
    }

    public void OnJobChanged(JobStateChanged change, Guid? ownerId)
    {
        if (ownerId is { } owner && IsNews(owner, change.JobId, change.At.UtcTicks))
        {
            var isCompleted = JobLifecycle.Table.Find(change.State) == JobState.Completed;
            Offer(owner, "job", new($"{change.JobId}", change.State, isCompleted ? 100 : null));
        }
    }

    public void OnStreamChanged(string streamId, string status, Guid ownerId) => Offer(ownerId, "stream", new(streamId, status));

    /// <summary>Events were lost while the broker was unavailable, and none are in the database.</summary>
    public async Task OnConnectedAsync(CancellationToken ct)
    {
        List<Subscription> all;
        lock (_lock)
        {
            all = [.. _streams.Values.SelectMany(own => own)];
        }

        foreach (var some in all.Chunk(_resyncs.Streams))
        {
            foreach (var subscription in some)
            {
                subscription.Resync();
            }

            await Task.Delay(_resyncs.Pause, time, ct);
        }
    }

    public void OnDisconnected()
    {
        // The streams stay open. Their clients read their lists once the broker is back.
    }

    /// <summary>
    /// Whether a client listens, and no newer change of the video or job has been passed on. A change of a video's fields has the same
    /// number as the last change of its state.
    /// </summary>
    private bool IsNews(Guid ownerId, Guid id, long sequence)
    {
        lock (_lock)
        {
            if (!_streams.ContainsKey(ownerId) || _newest.GetValueOrDefault(id) > sequence)
            {
                return false;
            }

            if (_newest.Count >= MaxRemembered)
            {
                _newest.Clear();
            }

            _newest[id] = sequence;
            return true;
        }
    }

    private void Offer(Guid ownerId, string name, EventData data)
    {
        lock (_lock)
        {
            if (_streams.TryGetValue(ownerId, out var own))
            {
                var text = $"event: {name}\ndata: {JsonSerializer.Serialize(data, EventDataJson.Default.EventData.Plain())}\n\n";
                foreach (var subscription in own)
                {
                    subscription.Offer(text);
                }
            }
        }
    }

    private void Close(Subscription subscription, Guid accountId)
    {
        lock (_lock)
        {
            if (_streams.TryGetValue(accountId, out var own) && own.Remove(subscription))
            {
                _open--;
                if (own.Count == 0)
                {
                    _streams.Remove(accountId);
                }
            }
        }
    }

    /// <summary>One open stream. It begins with a <c>resync</c>, so that a client misses nothing before it.</summary>
    public sealed class Subscription : IDisposable
    {
        /// <summary>Events that wait for a slow client. If there are more, it gets a <c>resync</c> instead of them.</summary>
        private const int Pending = 64;

        private readonly Channel<string> _pending = Channel.CreateBounded<string>(Pending);
        private readonly AccountEvents _events;
        private readonly Guid _accountId;
        private volatile bool _hasGap;

        internal Subscription(AccountEvents events, Guid accountId)
        {
            (_events, _accountId) = (events, accountId);
            Resync();
        }

        /// <summary>Returns events as they are sent.</summary>
        public async IAsyncEnumerable<string> ReadAsync([EnumeratorCancellation] CancellationToken ct)
        {
            while (await _pending.Reader.WaitToReadAsync(ct))
            {
                if (_hasGap)
                {
                    _hasGap = false; // first, so that what is lost from now on is another gap
                    while (_pending.Reader.TryRead(out _)) { }

                    yield return Resynchronize();
                }
                else if (_pending.Reader.TryRead(out var text) && text.Length > 0)
                {
                    yield return text;
                }
            }
        }

        public void Dispose() => _events.Close(this, _accountId);

        internal void Offer(string text)
        {
            if (!_pending.Writer.TryWrite(text))
            {
                Resync();
            }
        }

        internal void Resync()
        {
            _hasGap = true;
            _pending.Writer.TryWrite(""); // wakes the reader; if there is no room, it is awake
        }

        /// <summary>Clients get different times to wait, so that not all reconnect together after a restart.</summary>
        private static string Resynchronize() => $"retry: {Random.Shared.Next(1000, 10_000)}\nevent: resync\ndata: {{}}\n\n";
    }
}
