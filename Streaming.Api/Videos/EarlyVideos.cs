using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Videos;
using Polly;
using Streaming.Api.Delivery;
using Streaming.Api.Segments;

namespace Streaming.Api.Videos;

/// <summary>
/// Finds videos for players that do not wait until they are READY. Playlists are read when they are requested, like live ones. Segments are
/// served from what is known, because the bytes at their addresses never change, and the READY version has them too.
/// </summary>
public sealed class EarlyVideos(
    VideoCache videos,
    VideoStore store,
    [FromKeyedServices(StoreRetries.Read)] ResiliencePipeline retries,
    SegmentCache segments,
    IOptions<StreamingOptions> options,
    TimeProvider time,
    ILoggerFactory loggers
)
{
    /// <summary>Limits the memory, together with <see cref="MaxWeight"/>.</summary>
    private const int MaxVideos = 500;

    private const long MaxWeight = 256L << 20;

    private readonly ConcurrentDictionary<Guid, EarlyVideo> _early = new();
    private readonly ILogger<EarlyVideo> _logger = loggers.CreateLogger<EarlyVideo>();

    /// <param name="segmentId">The requested segment, or <see langword="null"/> for a playlist.</param>
    /// <returns>The READY version, or what can be played before it, or the reason why there is neither.</returns>
    public async ValueTask<Answer<ServedVideo>> FindAsync(Guid videoId, string? segmentId, CancellationToken ct)
    {
        if (!_early.TryGetValue(videoId, out var early))
        {
            var answer = await videos.FindAsync(videoId, ct);
            if (answer.Problem?.StatusCode != Status409Conflict)
            {
                return answer;
            }

            early = Open(videoId);
        }

        var isKnown = segmentId is not null && early.HasRecently(segmentId);
        if (!isKnown && await early.ReadAsync().WaitAsync(ct) == VideoState.Ready)
        {
            Forget(videoId);
            videos.Invalidate(videoId); // its refusal is older than this read
            return await videos.FindAsync(videoId, ct);
        }

        return early.Known is { } known ? new(known, null, known.From.Resource)
            : early.HasFailed ? videos.FindWithoutDatabase(videoId)
            : await videos.FindAsync(videoId, ct);
    }

    /// <param name="maxAge">How old the last read may be.</param>
    /// <returns><see langword="null"/> if the video is unknown, not planned yet, or READY.</returns>
    internal async ValueTask<SeekableView?> FindSeekableAsync(Guid videoId, TimeSpan maxAge, CancellationToken ct)
    {
        if (!_early.TryGetValue(videoId, out var early))
        {
            if ((await videos.FindAsync(videoId, ct)).Problem?.StatusCode != Status409Conflict)
            {
                return null;
            }

            early = Open(videoId);
        }

        if ((early.Age >= maxAge || early.Seekable is null) && await early.ReadAsync().WaitAsync(ct) == VideoState.Ready)
        {
            Forget(videoId);
        }

        // The cached refusal can be older than a read that has found the video READY.
        var view = early.Seekable;
        if (view is null)
        {
            videos.Invalidate(videoId);
        }

        return view;
    }

    /// <summary>Removes a deleted video and its segments.</summary>
    public void Delete(Guid videoId)
    {
        if (_early.TryRemove(videoId, out var early))
        {
            segments.Remove(early.Seekable?.Video.Keys ?? early.Known?.Keys ?? []);
        }
    }

    /// <summary>Drops what is known of a changed video. The next request reads it.</summary>
    public void Forget(Guid videoId) => _early.TryRemove(videoId, out _);

    private EarlyVideo Open(Guid videoId)
    {
        if (
            _early.Count >= MaxVideos
            || _early.Values.Sum(each => (each.Known?.Weight ?? 0) + (each.Seekable?.Video.Weight ?? 0)) > MaxWeight
        )
        {
            _early.Clear(); // they can be read again from the database
        }

        return _early.GetOrAdd(videoId, id =>
            new(id, store, retries, TimeSpan.FromSeconds(options.Value.PlaylistReadSeconds), time, _logger)
        );
    }
}
