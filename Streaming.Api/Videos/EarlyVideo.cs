using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Videos;
using Polly;
using Streaming.Api.Delivery;

namespace Streaming.Api.Videos;

/// <summary>The part of a video that can be played before the video is READY. It only grows, as long as the job continues.</summary>
internal sealed partial class EarlyVideo(
    Guid id,
    VideoStore store,
    ResiliencePipeline retries,
    TimeSpan readWithin,
    TimeProvider time,
    ILogger<EarlyVideo> logger
)
{
    /// <summary>How long segments need no new read. It notices private and deleted videos even without an event.</summary>
    private static readonly TimeSpan _recent = TimeSpan.FromSeconds(2);

    private readonly SharedRead<VideoState?> _reads = new(readWithin, time);
    private EarlyPosition _position = EarlyPosition.Nothing;
    private EarlyCatalogue _published = new();
    private volatile ServedVideo? _known;

    /// <summary>What the last read has found, or <see langword="null"/> if nothing can be played.</summary>
    public ServedVideo? Known => _known;

    /// <summary>Whether a segment is known and the last read is recent.</summary>
    public bool HasRecently(string segmentId) => _known?.Has(segmentId) == true && _reads.Age < _recent;

    /// <summary>Reads what was published since the last read.</summary>
    /// <returns>The video's state, or <see langword="null"/> if there is no such video or the database is unavailable. Then the last
    /// view is still right, because nothing can be added.</returns>
    public Task<VideoState?> ReadAsync() => _reads.RunAsync(LoadAsync, NotRead);

    private async Task<VideoState?> LoadAsync(CancellationToken ct)
    {
        var row = await retries.ExecuteAsync(async within => await store.EarlyAsync(id, _position, within), ct);
        Apply(row);
        return row?.State;
    }

    private VideoState? NotRead(Exception exception)
    {
        Log.NotRead(logger, id, exception.Message);
        return null;
    }

    private void Apply(EarlyVideoRow? row)
    {
        if (row?.Position.JobId != _position.JobId)
        {
            _published = new();
        }

        foreach (var added in row?.Added ?? [])
        {
            _published.Add(added);
        }

        _position = row?.Position ?? EarlyPosition.Nothing;
        var extent = row?.State == VideoState.Failed ? Extent.Abandoned : Extent.Growing;
        if (row is not { IsPlayable: true })
        {
            _known = null;
        }
        else if (row.Added.Count > 0 || _known is not { } known || known.Extent != extent || known.From.Private != row.Private)
        {
            _known = ServedVideo.Early(_published.List(extent), row.Private);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The early segments of video {VideoId} could not be read: {Reason}")]
        public static partial void NotRead(ILogger logger, Guid videoId, string reason);
    }
}
