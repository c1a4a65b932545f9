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
    private volatile SeekableView? _seekable;
    private volatile bool _hasFailed;

    /// <summary>Whether the last read has not reached the database.</summary>
    public bool HasFailed => _hasFailed;

    /// <summary>The whole length, or <see langword="null"/> if the last read has found no plan that viewers can use.</summary>
    public SeekableView? Seekable => _seekable;

    public TimeSpan Age => _reads.Age;

    /// <summary>What the last read has found, or <see langword="null"/> if nothing can be played.</summary>
    public ServedVideo? Known => _known;

    /// <summary>Whether a segment is known and the last read is recent.</summary>
    public bool HasRecently(string segmentId) => _known?.Has(segmentId) == true && _reads.Age < _recent;

    /// <summary>Reads what was published since the last read.</summary>
    /// <returns>The video's state, or <see langword="null"/> if there is no such video or the database is unavailable. Then the last
    /// view is kept for <see cref="Caching.UncheckedFor"/>.</returns>
    public Task<VideoState?> ReadAsync() => _reads.RunAsync(LoadAsync, NotRead);

    private async Task<VideoState?> LoadAsync(CancellationToken ct)
    {
        var row = await retries.ExecuteAsync(async within => await store.EarlyAsync(id, _position, within), ct);
        var planned = row is { HasOutline: true, State: not VideoState.Ready } ? await PlannedAsync(row.Position.JobId, ct) : null;
        Apply(row);
        if (planned != _seekable?.Video || row?.Added.Count > 0)
        {
            planned?.Update(_published);
        }

        _seekable = planned is null ? null : new(planned, row!.State, row.Resource);
        _hasFailed = false;
        return row?.State;
    }

    private async Task<SeekableVideo?> PlannedAsync(Guid jobId, CancellationToken ct) =>
        _seekable?.Video is { } known && known.JobId == jobId ? known
        : await retries.ExecuteAsync(async within => await store.OutlineAsync(jobId, within), ct) is { } outline ? new(jobId, outline)
        : null;

    private VideoState? NotRead(Exception exception)
    {
        Log.NotRead(logger, id, exception.Message);
        _hasFailed = true;
        if (_reads.SinceSuccess >= Caching.UncheckedFor)
        {
            (_known, _seekable) = (null, null);
        }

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
        else if (row.Added.Count > 0 || _known is not { } known || known.Extent != extent || known.From.Resource != row.Resource)
        {
            _known = ServedVideo.Early(_published.List(extent), row.Resource);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The early segments of video {VideoId} could not be read: {Reason}")]
        public static partial void NotRead(ILogger logger, Guid videoId, string reason);
    }
}
