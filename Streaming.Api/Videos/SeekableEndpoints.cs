using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Videos;
using Streaming.Api.Delivery;
using Streaming.Api.Playlists;

namespace Streaming.Api.Videos;

/// <summary>
/// Serves playlists and segments with <c>?seekable=1</c>, from a video's plan until it is READY (ADR 54). A request for a missing segment
/// asks the workers for it and waits. Each look checks the video again, because it can fail, become private or be deleted meanwhile.
/// </summary>
public sealed class SeekableEndpoints(
    EarlyVideos early,
    VideoStore store,
    PlaybackAccess access,
    ObjectAnswer objects,
    ViewCounter views,
    WaitingRequests waiting,
    IOptions<StreamingOptions> options,
    IHostApplicationLifetime lifetime,
    TimeProvider time
)
{
    /// <summary>All requests for a video share one read of the database in this time.</summary>
    private static readonly TimeSpan _readEvery = TimeSpan.FromMilliseconds(100);

    /// <summary>Players retry only a 5xx. After a 503, the gateway would avoid this replica and wait at the next.</summary>
    private static readonly ProblemResult _pending = Problems.SegmentPending.ToResult(retryAfterSeconds: 1);

    /// <returns><see langword="false"/> if the request gets the same response as without the parameter.</returns>
    public async Task<bool> TrySendAsync(HttpContext context)
    {
        if (!Guid.TryParseExact(context.RouteValue("videoId"), "D", out var videoId))
        {
            return false;
        }

        var started = time.GetTimestamp();
        var look = await LookAsync(context, videoId, default, context.RequestAborted);
        if (look.Want is not null && waiting.TryEnter(videoId))
        {
            try
            {
                look = await WaitAsync(context, videoId, look, started);
            }
            finally
            {
                waiting.Leave(videoId);
            }
        }

        await (look.Send?.Invoke(context) ?? Task.CompletedTask);
        return look.Send is not null;
    }

    private async Task<Look> WaitAsync(HttpContext context, Guid videoId, Look look, long started)
    {
        var left = Math.Max(0, options.Value.SegmentWaitSeconds - time.GetElapsedTime(started).TotalSeconds);
        using CancellationTokenSource timeout = new(TimeSpan.FromSeconds(left), time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(
            timeout.Token,
            context.RequestAborted,
            lifetime.ApplicationStopping
        );
        try
        {
            while (look.Want is { } want)
            {
                await want(stop.Token).WaitAsync(stop.Token); // a silent database does not confirm a cancellation
                await Task.Delay(_readEvery, time, stop.Token);
                look = await LookAsync(context, videoId, look, stop.Token);
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            // The last look's response tells the player to ask again.
        }

        return look;
    }

    private async Task<Look> LookAsync(HttpContext context, Guid videoId, Look last, CancellationToken ct)
    {
        if (await early.FindSeekableAsync(videoId, _readEvery, ct) is not { } view)
        {
            return default;
        }

        if ((view.Resource == last.Resource ? last.Viewer : await access.WatchAsync(view.Resource, context.Request, ct)) is not { } viewer)
        {
            return new(Problems.UnknownVideo.ToResult().ExecuteAsync);
        }

        return context.Request.RouteValues["segmentId"] is string name
            ? Segment(view, name, viewer)
            : new(request => SendPlaylistAsync(request, videoId, view, viewer.Grant));
    }

    private Look Segment(SeekableView view, string name, Principal viewer)
    {
        var (video, grant) = (view.Video, viewer.Grant);
        if (!SegmentId.TryParse(name, out var id) || video.TrackOf(id, grant) is not { } track)
        {
            return new(Problems.UnknownSegment.ToResult().ExecuteAsync);
        }

        return video.Find(id) is { } segment ? new(context => objects.SendAsync(context, segment, Caching.Immutable.For(grant)))
            : view.State == VideoState.Failed ? new(VideoCache.NotReady(view.State).ExecuteAsync)
            : new(_pending.ExecuteAsync, WantAsync, view.Resource, viewer);

        Task WantAsync(CancellationToken ct) =>
            video.IsFirstToWant(track, id.Index, time.GetTimestamp() / time.TimestampFrequency)
                ? store.WantAsync(video.JobId, track, id.Index, ct)
                : Task.CompletedTask;
    }

    private Task SendPlaylistAsync(HttpContext context, Guid videoId, SeekableView view, PlaybackGrant? grant)
    {
        if (view.State == VideoState.Failed)
        {
            return VideoCache.NotReady(view.State).ExecuteAsync(context);
        }

        var name = context.Request.RouteValues.ContainsKey("track") ? context.TrackName() : null;
        if (name is null && HttpMethods.IsGet(context.Request.Method))
        {
            views.Add(videoId);
        }

        return view.Video.Playlist(name, grant) is { } text
            ? TextAnswer.SendAsync(context, new(text, HlsWriter.ContentType), Caching.Growing.For(grant))
            : Problems.UnknownTrack.ToResult().ExecuteAsync(context);
    }

    /// <param name="Send">The response if the request ends now, or <see langword="null"/> if the video is not seekable.</param>
    /// <param name="Want">Asks for the segment. Set while it is missing.</param>
    /// <param name="Resource">What <paramref name="Viewer"/> was admitted to.</param>
    private readonly record struct Look(
        RequestDelegate? Send,
        Func<CancellationToken, Task>? Want = null,
        AccessResource? Resource = null,
        Principal? Viewer = null
    );
}
