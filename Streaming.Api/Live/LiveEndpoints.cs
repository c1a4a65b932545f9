using Lifecycle.Contracts.Live;
using Streaming.Api.Delivery;
using Streaming.Api.Segments;

namespace Streaming.Api.Live;

/// <summary>Serves live playlists and their segments under /stream/{streamId}, at the same addresses as a video's.</summary>
internal sealed class LiveEndpoints(
    AudienceEndpoints audience,
    LiveStreamCache streams,
    LiveCatalogue catalogue,
    PlaybackAccess access,
    ObjectAnswer objects,
    LivePlaybackMetrics metrics,
    TimeProvider time
)
{
    private const int MaxPartsAhead = 8;

    /// <summary>The gateway caches a playlist only while it is held, and clients must revalidate theirs.</summary>
    private static readonly Caching _playlist = new("no-cache", "0");
    private static readonly Caching _awaitedPlaylist = new("public, max-age=2", "2");
    private static readonly Caching _privatePlaylist = new("private, no-cache", "0");
    private static readonly Caching _privateSegment = new("private, max-age=31536000, immutable", "0");
    private static readonly Caching _redirect = new("no-store", "0");

    public void Map(IEndpointRouteBuilder routes)
    {
        // OpenAPI has one entry per path, so these descriptions cover videos too.
        const string Early = "`1`: also answer while the video is still being processed, with what can be played so far.";
        ParameterDoc early = new("early", "query", Early, Values: ["1"]);
        const string Seekable = "`1`: list the whole length of a video that is still being processed, and wait for a missing segment.";
        ParameterDoc seekable = new("seekable", "query", Seekable, Values: ["1"]);
        ParameterDoc entitlement = new("entitlement", "query", "Required for live streams with restricted access.");
        ParameterDoc sequence = new(BlockingReload.SequenceName, "query", "Low latency: wait up to 6 s for the segment with this number.");
        ParameterDoc part = new(BlockingReload.PartName, "query", "Low latency: wait only for this part of that segment, from 0.");
        BodyDoc playlist = new("application/vnd.apple.mpegurl", typeof(string));
        var stream = routes.MapGroup($"/stream/{{id:{StreamIdConstraint.Name}}}");
        audience.Map(stream, entitlement);
        stream
            .MapRead("/manifest", MultivariantAsync)
            .Describe("getMultivariantPlaylist", "Get the multivariant playlist")
            .Reads(entitlement, StreamingDocument.Token, early, seekable)
            .Returns(200, "The playlist (RFC 8216). Its URLs are relative, so the request must not end with a slash.", playlist);
        stream
            .MapRead("/manifest.m3u8", MultivariantAsync)
            .Describe("getMultivariantPlaylistFile", "Get the multivariant playlist, for players that choose HLS by the extension")
            .Reads(entitlement, StreamingDocument.Token, early, seekable)
            .Returns(200, "The same playlist as without the extension.", playlist);
        stream
            .MapRead("/manifest/{track}", MediaPlaylistAsync)
            .Describe("getMediaPlaylist", "Get a track's playlist")
            .Reads(entitlement, StreamingDocument.Token, early, seekable, sequence, part)
            .Returns(200, "The segments of a video, or the latest ones of a live stream.", playlist)
            .Fails(Problems.InvalidReload);
        stream
            .MapRead("/segment/{segmentId}", SegmentAsync)
            .Describe("getSegment", "Get a segment")
            .Reads(entitlement, StreamingDocument.Token, seekable, Parameters.Range)
            .Header("If-Match", "The ETag that the segment must have.")
            .Returns(200, "The segment. It never changes, so it can be cached without limit. Ranges are supported (206).", new("video/mp4"))
            .Fails(Problems.PreconditionFailed, Problems.RangeNotSatisfiable, Problems.SegmentPending);
    }

    private async Task MultivariantAsync(HttpContext context)
    {
        if (ChannelIds.IsValid(context.RouteValue("id")))
        {
            await audience.RedirectAsync(context);
            return;
        }

        if (await PollAsync(context) is not var (view, grant))
        {
            return;
        }

        if (view.Stream.IsRecorded)
        {
            _redirect.WriteTo(context.Response.Headers);
            context.Response.Redirect($"/stream/{view.Stream.VideoId}/manifest{grant?.Query}");
            return;
        }

        await (
            view switch
            {
                { Stream.IsSwept: true } => Problems.UnknownVideo.ToResult().ExecuteAsync(context),
                { NotReady: { } problem } => problem.ExecuteAsync(context),
                { NeedsReplay: true } => ReplayAsync(context, null),
                _ when view.Multivariant(grant) is { } playlist => SendAsync(context, view, playlist, grant),
                _ => Problems.UnknownTrack.ToResult().ExecuteAsync(context),
            }
        );
    }

    private async Task MediaPlaylistAsync(HttpContext context)
    {
        var waits = BlockingReload.IsIn(context.Request.Query);
        var reload = waits ? BlockingReload.Parse(context.Request.Query) : null;
        if (await (waits ? AwaitPlaylistAsync(context, reload) : PollAsync(context)) is not var (view, grant))
        {
            return;
        }

        // A player that has the live playlist when the recording becomes ready can play it to its end.
        await (
            view is { NotReady: { } problem, Stream.IsSwept: false } ? problem.ExecuteAsync(context)
            : view.HasReplay && context.TrackName().Split(LivePresentation.ReplayPrefix) is ["", var track] ? ReplayAsync(context, track)
            : view.FindPlaylist(context.TrackName(), grant) is { } playlist ? SendAsync(context, view, playlist, grant, reload)
            : Problems.UnknownTrack.ToResult().ExecuteAsync(context)
        );
    }

    /// <param name="track"><see langword="null"/> for the multivariant playlist.</param>
    private async Task ReplayAsync(HttpContext context, string? track)
    {
        var answer = await streams.Open(context.RouteValue("id"), isReplay: true).ReadAsync().WaitAsync(context.RequestAborted);
        if (await PermittedAsync(context, answer) is var (view, grant))
        {
            var playlist = track is null ? view.Multivariant(grant) : view.FindPlaylist(track, grant);
            await (playlist is null ? Problems.UnknownTrack.ToResult().ExecuteAsync(context) : SendAsync(context, view, playlist, grant));
        }
    }

    private async Task SegmentAsync(HttpContext context)
    {
        var stream = streams.Open(context.RouteValue("id"));
        if (await PermittedAsync(context, await stream.ForSegmentAsync(context.RequestAborted)) is not var (view, grant))
        {
            return;
        }

        await (
            view is { NotReady: { } problem, Stream.IsSwept: false } ? problem.ExecuteAsync(context)
            : SegmentId.TryParse(context.RouteValue("segmentId"), out var id)
            && view.IsAllowed(id.Track, grant)
            && await FindAsync(context, stream, view, id) is { } segment
                ? objects.SendAsync(
                    context,
                    segment,
                    (view.Stream.Resource.Entitlement is null ? Caching.Immutable : _privateSegment).For(grant)
                )
            : Problems.UnknownSegment.ToResult().ExecuteAsync(context)
        );
    }

    /// <summary>
    /// Finds a segment. If it is newer than those known here, the stream is read again, because another replica may have listed it. If it
    /// is older than those kept here, the database is asked.
    /// </summary>
    private async ValueTask<ServedObject?> FindAsync(HttpContext context, LiveStream stream, LiveView view, SegmentId id)
    {
        if (id.Version == PartWindow.Version)
        {
            return view.Timeline.Parts.Find(id) ?? await AwaitPartAsync(stream, view, id, context.RequestAborted);
        }

        if (view.Timeline.Find(id) is { } known)
        {
            return known;
        }

        if (view.Timeline.IsBehind(id))
        {
            var answer = await stream.ReadAsync().WaitAsync(context.RequestAborted);
            return answer.Value?.Timeline.Find(id);
        }

        return view.Timeline.IsBefore(id) && await catalogue.FindAsync(stream.Id, id, context.RequestAborted) is { } stored
            ? new(stored)
            : null;
    }

    /// <summary>Waits for the part of a preload hint, or for one that another replica has listed a moment ago.</summary>
    private static async Task<ServedObject?> AwaitPartAsync(LiveStream stream, LiveView permitted, SegmentId id, CancellationToken ct)
    {
        var view = (await stream.RecentAsync(ct)).Value;
        if (view is { Edge: not null } && id.Index <= view.Timeline.Parts.NewestNumber + MaxPartsAhead)
        {
            view = (await stream.WaitAsync(later => later.Timeline.Parts.NewestNumber >= id.Index, ct)).Value;
        }

        return view?.Stream.Resource == permitted.Stream.Resource ? view?.Timeline.Parts.Find(id) : null;
    }

    /// <summary>Checks access before the wait and after it. A stream with normal latency ignores the request's directives.</summary>
    private async ValueTask<(LiveView View, PlaybackGrant? Grant)?> AwaitPlaylistAsync(HttpContext context, BlockingReload? reload)
    {
        metrics.Polled();
        var stream = streams.Open(context.RouteValue("id"));
        var permitted = await PermittedAsync(context, await stream.RecentAsync(context.RequestAborted));
        if (permitted?.View is not { Edge: not null } view)
        {
            return permitted;
        }

        if (reload is null || reload.IsTooFarAheadOf(view))
        {
            await Problems.InvalidReload.ToResult().ExecuteAsync(context);
            return null;
        }

        return await PermittedAsync(context, await stream.WaitAsync(reload.IsMetBy, context.RequestAborted));
    }

    /// <summary>Reads the current state for a playlist, or returns <see langword="null"/> if a response was sent.</summary>
    private async ValueTask<(LiveView View, PlaybackGrant? Grant)?> PollAsync(HttpContext context)
    {
        metrics.Polled();
        var stream = streams.Open(context.RouteValue("id"));
        if (context.Request.Headers.ContainsKey("X-Cache-Key")) // only a gateway gains from a hold
        {
            stream.PollRate.Count();
        }

        return await PermittedAsync(context, await stream.ReadAsync().WaitAsync(context.RequestAborted));
    }

    /// <summary>
    /// Returns the view if the client may see it, with the grant of a private stream's viewer, or <see langword="null"/> if a response was
    /// sent.
    /// </summary>
    private async ValueTask<(LiveView View, PlaybackGrant? Grant)?> PermittedAsync(HttpContext context, Answer<LiveView> answer)
    {
        if (
            answer.Value is { } view
            && await access.WatchAsync(view.Stream.Resource, context.Request, context.RequestAborted) is { } viewer
        )
        {
            return (view, viewer.Grant);
        }

        var refusal =
            answer.Value?.Stream.Resource.Visibility.NeedsToken() == true
                ? Problems.UnknownVideo.ToResult()
                : answer.Problem
                    ?? Problems.Forbidden.ToResult("The stream is not public. Add its entitlement to the address: ?entitlement=...");
        await refusal.ExecuteAsync(context);
        return null;
    }

    private Task SendAsync(HttpContext context, LiveView view, ServedText text, PlaybackGrant? grant, BlockingReload? reload = null) =>
        TextAnswer.SendAsync(
            context,
            text,
            (view.Stream.Resource.Entitlement is null ? CachingOf(view, reload) : _privatePlaylist).For(grant)
        );

    /// <summary>Lets the gateway use the answer up to the end of the current second, if the hold lasts that long.</summary>
    private Caching CachingOf(LiveView view, BlockingReload? reload)
    {
        if (reload is not null)
        {
            return reload.IsSharedIn(view) ? _awaitedPlaylist : _playlist;
        }

        var second = time.GetUtcNow().ToUnixTimeSeconds();
        return view.IsHeldThrough(second) ? _playlist with { GatewaySeconds = $"@{second}" } : _playlist;
    }
}
