using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Videos;
using Polly;
using Streaming.Api.Delivery;
using Streaming.Api.Segments;

namespace Streaming.Api.Videos;

/// <summary>
/// The videos that this replica knows. READY versions are kept until they are deleted, replaced or least recently used; "unknown" and "not
/// ready" only for a moment. Requests for a video share one read of the database. A change removes the video's slot: an earlier read can
/// finish, but its result is not kept.
/// </summary>
public sealed partial class VideoCache(
    VideoStore store,
    [FromKeyedServices(StoreRetries.Read)] ResiliencePipeline retries,
    SegmentCache segments,
    EdgeTier edge,
    IOptions<StreamingOptions> options,
    StreamingMetrics metrics,
    TimeProvider time,
    ILogger<VideoCache> logger
)
{
    /// <summary>Limits the memory for rendered playlists and segment tables: about a hundred films of four hours.</summary>
    private const long MaxWeight = 512L << 20;

    /// <summary>Cached "unknown" and "not ready" answers, including those for deleted videos.</summary>
    private const int MaxRefusals = 4096;

    private const int UnavailableRetrySeconds = 2;
    private const int ProcessingRetrySeconds = 5;

    /// <summary>A failed video needs manual intervention first.</summary>
    private const int FailedRetrySeconds = 60;

    /// <summary>How long these answers are kept. Short, so that a READY video is found quickly even if its event was lost.</summary>
    private static readonly TimeSpan _refusalFor = TimeSpan.FromSeconds(1);

    /// <summary>How long a deletion counts without the database. Otherwise that decides, because the event can follow a restore.</summary>
    private static readonly TimeSpan _deletedFor = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan _loadWithin = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<Guid, Slot> _slots = new();
    private readonly ConcurrentDictionary<Guid, (Answer<ServedVideo> Answer, long Until)> _refusals = new();
    private readonly ConcurrentDictionary<Guid, long> _deletedAt = new();
    private readonly Lock _trimming = new();

    /// <summary>The answer for a video that does not exist, was deleted or is hidden from clients.</summary>
    public static Answer<ServedVideo> Unknown { get; } = new(null, Problems.UnknownVideo.ToResult());

    /// <summary>The problem of a visible video that is in another state than READY.</summary>
    public static ProblemResult NotReady(VideoState state) =>
        new(
            Problems.NotReady,
            retryAfterSeconds: state == VideoState.Failed ? FailedRetrySeconds : ProcessingRetrySeconds,
            state: VideoLifecycle.Table.NameOf(state)
        );

    /// <summary>The cached READY videos, with the version and edge copy that are served.</summary>
    public IReadOnlyDictionary<Guid, ServedFrom> Served =>
        _slots.Where(slot => slot.Value.Video is not null).ToDictionary(slot => slot.Key, slot => slot.Value.Video!.From);

    public ValueTask<Answer<ServedVideo>> FindAsync(Guid videoId, CancellationToken ct) =>
        Cached(videoId) is { } cached ? new(cached) : new(WaitForLoadAsync(videoId, ct));

    /// <summary>Finds a video for a request that has already waited for the database in vain.</summary>
    public Answer<ServedVideo> FindWithoutDatabase(Guid videoId) => Cached(videoId) ?? Unread(videoId);

    /// <summary>Forgets a changed video, except a READY version: that stays until <see cref="RefreshAsync"/> has read the next.</summary>
    /// <returns>Whether a READY version is cached.</returns>
    public bool Invalidate(Guid videoId)
    {
        _refusals.TryRemove(videoId, out _);
        _deletedAt.TryRemove(videoId, out _);
        if (!_slots.TryGetValue(videoId, out var slot))
        {
            return false;
        }

        if (slot.Video is not null)
        {
            slot.ChangedAt = time.GetTimestamp();
            return true;
        }

        _slots.TryRemove(new(videoId, slot));
        return false;
    }

    /// <summary>Records that a comparison with the database has found no change.</summary>
    /// <param name="began">The timestamp of its start.</param>
    public void Confirm(Guid videoId, long began) => _slots.GetValueOrDefault(videoId)?.ConfirmedAt = began;

    /// <summary>Removes a deleted video and its segments.</summary>
    public void Delete(Guid videoId)
    {
        _refusals.TryRemove(videoId, out _);
        Put(_deletedAt, videoId, time.GetTimestamp());
        if (_slots.TryRemove(videoId, out var slot) && slot.Video is { } video)
        {
            segments.Remove(video.Keys);
            Log.Deleted(logger, videoId);
        }
    }

    /// <summary>Reads a cached video again and replaces it.</summary>
    public async Task RefreshAsync(Guid videoId, CancellationToken ct)
    {
        // Of two concurrent reads, the one that ends second can be either the older or the newer. It reads again.
        while (_slots.TryGetValue(videoId, out var current))
        {
            Slot next = new();
            if (await next.LoadOnce(this, videoId).WaitAsync(ct) is not { Value: { } video })
            {
                return;
            }

            if (_slots.TryUpdate(videoId, next, current))
            {
                segments.Remove(current.Video?.Keys.Except(video.Keys, StringComparer.Ordinal) ?? []);
                Log.Refreshed(logger, videoId, video.From.Version);
                return;
            }
        }
    }

    /// <summary>
    /// Finds a video after comparing its version and owner with the database, for a player that is ahead of this replica. Requests
    /// share one small query at a time, because any client can name a version that does not exist.
    /// </summary>
    public async Task<Answer<ServedVideo>> FindLatestAsync(Guid videoId, CancellationToken ct)
    {
        if (_slots.TryGetValue(videoId, out var slot) && slot.Video is { From: var known })
        {
            var comparisons = LazyInitializer.EnsureInitialized(ref slot.Comparisons, () =>
                new(TimeSpan.FromSeconds(options.Value.PlaylistReadSeconds), time)
            );
            if (!await comparisons.RunAsync(within => CatchUpAsync(videoId, within), static _ => false).WaitAsync(ct))
            {
                return Unavailable(known.Resource);
            }
        }

        return await FindAsync(videoId, ct);
    }

    private static Answer<ServedVideo> Unavailable(AccessResource? resource = null) =>
        new(null, Problems.Unavailable.ToResult(retryAfterSeconds: UnavailableRetrySeconds), resource);

    private static void Put<T>(ConcurrentDictionary<Guid, T> known, Guid videoId, T value)
    {
        if (known.Count >= MaxRefusals)
        {
            known.Clear(); // they can be read again from the database
        }

        known[videoId] = value;
    }

    private Answer<ServedVideo> Unread(Guid videoId) =>
        _deletedAt.TryGetValue(videoId, out var at) && time.GetElapsedTime(at) < _deletedFor ? Unknown : Unavailable();

    private Answer<ServedVideo>? Cached(Guid videoId)
    {
        var now = time.GetTimestamp();
        if (_slots.TryGetValue(videoId, out var slot) && slot.Video is { } video)
        {
            slot.LastUsed = now;
            var mayBeHidden = slot.ChangedAt > slot.ConfirmedAt && time.GetElapsedTime(slot.ConfirmedAt, now) >= Caching.UncheckedFor;
            return mayBeHidden ? Unavailable(video.From.Resource) : new(video, null, video.From.Resource);
        }

        return _refusals.TryGetValue(videoId, out var refusal) && now < refusal.Until ? refusal.Answer : null;
    }

    /// <summary>Gives up before the gateway does. The read continues for later requests, which do not wait for an overdue one.</summary>
    private async Task<Answer<ServedVideo>> WaitForLoadAsync(Guid videoId, CancellationToken ct)
    {
        var slot = _slots.GetOrAdd(videoId, static (_, now) => new() { CreatedAt = now }, time.GetTimestamp());
        var left = TimeSpan.FromSeconds(2 * options.Value.PlaylistReadSeconds) - time.GetElapsedTime(slot.CreatedAt);
        try
        {
            return await slot.LoadOnce(this, videoId).WaitAsync(left > TimeSpan.Zero ? left : TimeSpan.Zero, time, ct);
        }
        catch (TimeoutException)
        {
            return Unread(videoId);
        }
    }

    private async Task<bool> CatchUpAsync(Guid videoId, CancellationToken ct)
    {
        var latest = (await store.ServedAmongAsync([videoId], ct)).GetValueOrDefault(videoId);
        var owner = _slots.GetValueOrDefault(videoId)?.Video?.From.Resource.OwnerId;
        if (IsBehind() || (latest is not null && latest.Resource.OwnerId != owner))
        {
            await RefreshAsync(videoId, ct);
        }

        return !IsBehind();

        bool IsBehind() => _slots.TryGetValue(videoId, out var slot) && slot.Video?.From.Version < latest?.Version;
    }

    private async Task<Answer<ServedVideo>> LoadAsync(Guid videoId, Slot slot)
    {
        using var activity = StreamingMetrics.Source.StartActivity("video load");
        activity?.SetTag("video.id", videoId);
        metrics.VideoLoaded();
        slot.ConfirmedAt = time.GetTimestamp();
        try
        {
            using CancellationTokenSource within = new(_loadWithin, time);
            var answer = await retries.ExecuteAsync(async ct => await store.PublishedAsync(videoId, ct), within.Token) switch
            {
                null => Unknown,
                { State: VideoState.Ready, Catalogue: not null } ready => new(
                    ServedVideo.Read(
                        ready,
                        ready.Revision == 0 ? [] : await retries.ExecuteAsync(async ct => await store.KeptAsync(videoId, ct), within.Token),
                        ready.EdgeCopy is { } copyId ? edge.Open(copyId) : null
                    ),
                    null,
                    ready.Resource
                ),
                var other => new(null, NotReady(other.State), other.Resource),
            };
            Keep(videoId, slot, answer);
            return answer;
        }
        catch (Exception exception) when (Outages.IsOutage(exception) || exception is OperationCanceledException)
        {
            Log.DatabaseAway(logger, videoId, exception.Message);
            return Unread(videoId);
        }
        finally
        {
            if (slot.Video is null)
            {
                _slots.TryRemove(new(videoId, slot)); // the next request tries again
            }
        }
    }

    private void Keep(Guid videoId, Slot slot, Answer<ServedVideo> answer)
    {
        if (answer.Value is { } video)
        {
            slot.LastUsed = time.GetTimestamp();
            slot.Video = video;
            Trim();
        }
        else if (_slots.TryRemove(new(videoId, slot)))
        {
            Put(_refusals, videoId, (answer, time.GetTimestamp() + (long)(_refusalFor.TotalSeconds * time.TimestampFrequency)));
        }
    }

    /// <summary>Drops the least recently used videos beyond the limits, and a tenth more, so that this happens rarely.</summary>
    private void Trim()
    {
        lock (_trimming)
        {
            var loaded = _slots.Where(slot => slot.Value.Video is not null).ToList();
            var weight = loaded.Sum(slot => slot.Value.Video!.Weight);
            var most = options.Value.Videos;
            if (loaded.Count <= most && weight <= MaxWeight)
            {
                return;
            }

            var count = loaded.Count;
            foreach (var slot in loaded.OrderBy(slot => slot.Value.LastUsed))
            {
                if (count <= Math.Max(1, most * 9L / 10) && weight <= MaxWeight / 10 * 9)
                {
                    break;
                }

                _slots.TryRemove(slot);
                count--;
                weight -= slot.Value.Video!.Weight;
            }
        }
    }

    private sealed class Slot
    {
        private readonly Lock _gate = new();
        private Task<Answer<ServedVideo>>? _load;

        /// <summary>Set only for a READY version.</summary>
        public volatile ServedVideo? Video;

        public long CreatedAt;
        public long LastUsed;
        public long ChangedAt;
        public long ConfirmedAt;
        public SharedRead<bool>? Comparisons;

        public Task<Answer<ServedVideo>> LoadOnce(VideoCache cache, Guid videoId)
        {
            lock (_gate)
            {
                // Not on the caller's thread or token, because all waiting requests share the read.
                return _load ??= Task.Run(() => cache.LoadAsync(videoId, this));
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Video {VideoId} is not cached and the database is unavailable: {Reason}")]
        public static partial void DatabaseAway(ILogger logger, Guid videoId, string reason);

        [LoggerMessage(LogLevel.Information, "Video {VideoId} was deleted and removed from the cache")]
        public static partial void Deleted(ILogger logger, Guid videoId);

        [LoggerMessage(LogLevel.Information, "Video {VideoId}: now serving version {Version}")]
        public static partial void Refreshed(ILogger logger, Guid videoId, int version);
    }
}
