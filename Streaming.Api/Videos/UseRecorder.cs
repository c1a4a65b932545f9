using Lifecycle.Store.Archiving;

namespace Streaming.Api.Videos;

/// <summary>Collects the videos that people use, and periodically notes the day.</summary>
/// <remarks>Caches keep a manifest for seconds, so they hide no day.</remarks>
public sealed class UseRecorder(VideoUses uses)
{
    /// <summary>The maximum number of videos between two flushes.</summary>
    private const int MaxVideos = 100_000;

    private readonly ConcurrentDictionary<Guid, bool> _used = new();

    /// <param name="isPlayed">False for a request that a page also makes if it is only opened.</param>
    public void Add(HttpRequest request, Guid videoId, bool isPlayed)
    {
        var isNew = _used.TryGetValue(videoId, out var wasPlayed) ? isPlayed && !wasPlayed : _used.Count < MaxVideos;
        if (isNew && !HttpMethods.IsHead(request.Method) && !VideoUses.IsCrawler(request.Headers.UserAgent))
        {
            _used.AddOrUpdate(videoId, isPlayed, (_, before) => before || isPlayed);
        }
    }

    public async Task FlushAsync(CancellationToken ct)
    {
        var taken = _used.ToArray();
        if (taken.Length > 0)
        {
            await uses.NoteAsync(taken.ToDictionary(), ct);
            Array.ForEach(taken, each => _used.TryRemove(each));
        }
    }
}
