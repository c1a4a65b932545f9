using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Captions;
using Streaming.Api.Delivery;
using Streaming.Api.Segments;

namespace Streaming.Api.Videos;

/// <summary>Renders a caption track when the first viewer asks for it. A correction raises the revision, which is in the key.</summary>
public sealed class CaptionFiles(CaptionStore store, TimeProvider time)
{
    private const long MaxWeight = 64L << 20;
    private const int BytesPerEntry = 1000;

    private static readonly TimeSpan _loadWithin = TimeSpan.FromSeconds(8);

    private readonly ScanResistantCache<ServedText> _files = new(MaxWeight, static (_, _, _) => { });
    private readonly ConcurrentDictionary<string, Lazy<Task<ServedText?>>> _loading = new();

    /// <returns><see langword="null"/> if the version has no such file.</returns>
    public async Task<ServedText?> FindAsync(Guid videoId, ServedVideo video, string segmentId, CancellationToken ct)
    {
        if (video.TextTracks.FirstOrDefault(each => each.Segment == segmentId || each.HlsSegment == segmentId) is not { } subtitles)
        {
            return null;
        }

        var key = $"{videoId}/{video.From.Revision}/{segmentId}";
        return _files.TryGet(key, out var known)
            ? known
            : await _loading.GetOrAdd(key, new Lazy<Task<ServedText?>>(LoadAsync)).Value.WaitAsync(ct);

        async Task<ServedText?> LoadAsync()
        {
            using CancellationTokenSource within = new(_loadWithin, time); // not the caller's token, because requests share the read
            try
            {
                var stored = await store.FindAsync(videoId, subtitles.Track.Language, within.Token, video.File).WaitAsync(within.Token);
                var cues = stored is { IsWithheld: false } ? RollingCues.Unroll(stored.Cues) : []; // earlier releases stored repeats
                ServedText file = new(
                    WebVtt.Write(cues.ShownIn(video.Range, subtitles.Seconds), segmentId == subtitles.HlsSegment),
                    WebVtt.ContentType
                );
                _files.TryAdd(key, file, file.Weight + BytesPerEntry);
                return file;
            }
            catch (OperationCanceledException exception)
            {
                throw new TimeoutException("The database did not respond in time.", exception);
            }
            finally
            {
                _loading.TryRemove(key, out _);
            }
        }
    }
}
