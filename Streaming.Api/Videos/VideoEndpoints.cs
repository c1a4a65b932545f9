using Lifecycle.Contracts.Videos;
using Streaming.Api.Delivery;
using Streaming.Api.Segments;
using Streaming.Api.Slides;

namespace Streaming.Api.Videos;

/// <summary>
/// Serves everything under /stream/{videoId}: the contract's manifest and segments, and additional resources for players. Without a valid
/// playback token, a private video is answered like an unknown one. Playlists with <c>?early=1</c>, and the segments in them, are served
/// before the video is READY.
/// </summary>
public sealed class VideoEndpoints(
    VideoCache videos,
    EarlyVideos early,
    SeekableEndpoints seekable,
    PlaybackAccess access,
    ObjectAnswer objects,
    ViewCounter views,
    UseRecorder uses,
    CaptionFiles captions,
    SlidePictures slides
)
{
    public void Map(IEndpointRouteBuilder routes)
    {
        var group = routes.MapGroup("/stream/{videoId}");
        MapRead("/manifest", SendManifestAsync, IsEarly);
        MapRead("/manifest.m3u8", SendManifestAsync, IsEarly);
        MapRead("/manifest.mpd", (context, video, grant) => SendManifestAsync(context, video, grant, video.Dash(grant)))
            .Describe("getDashManifest", "Get the DASH manifest of a video")
            .Reads(StreamingDocument.Token)
            .Returns<string>(200, "A static MPD over the segments of HLS.", mediaType: "application/dash+xml");
        MapRead("/manifest/{track}", SendPlaylistAsync, IsEarly);
        MapRead(
            "/segment/{segmentId}",
            (context, video, grant) =>
                video.FindSegment(context.RouteValue("segmentId"), grant) is { } segment
                    ? SendSegmentAsync(context, video, segment, grant)
                    : SendCaptionsAsync(context, video, grant),
            static _ => true
        );
        MapRead("/poster", (context, video, grant) => SendImageAsync(context, video.Poster, grant))
            .Describe("getPoster", "Get the poster image")
            .Reads(StreamingDocument.Token)
            .Returns(200, "A JPEG with a height of at most 720 pixels.", new("image/jpeg"));
        MapRead("/storyboard.jpg", (context, video, grant) => SendImageAsync(context, video.StoryboardSprite, grant))
            .Describe("getStoryboard", "Get the storyboard, thumbnails for seeking")
            .Reads(StreamingDocument.Token)
            .Returns(200, "All thumbnails in one JPEG.", new("image/jpeg"));
        MapRead("/storyboard.vtt", (context, video, grant) =>
                SendAsync(context, video, video.Storyboard(grant), grant, Problems.UnknownRoute, "The video has no storyboard.")
            )
            .Describe("getStoryboardTimes", "Get the times of the storyboard's thumbnails")
            .Reads(StreamingDocument.Token)
            .Returns<string>(200, "A WebVTT file. Each cue refers to a part of the storyboard's image.", mediaType: "text/vtt");
        MapRead("/slides/{slideId}", (context, video, grant) => slides.SendAsync(context, video.File, video.Range, grant))
            .Describe("getPublishedSlidePicture", "Get the picture of an approved slide")
            .Reads(StreamingDocument.Token)
            .Returns(200, "A JPEG of at most 480 by 360 pixels.", new("image/jpeg"))
            .Fails(Problems.UnknownSlide);
        MapRead("/conformance", (context, video, grant) => TextAnswer.SendAsync(context, video.Conformance, Caching.Short.For(grant)))
            .Describe("getPublishedConformance", "Get the conformance report")
            .Reads(StreamingDocument.Token)
            .Returns<ConformanceReport>(200, "The checks before publication, each with its result.")
            .WithExample("""{"checks":[{"name":"no-gaps","passed":true,"detail":"3 tracks"}]}""");

        static bool IsEarly(HttpContext context) => context.Request.Query["early"] == "1";

        IEndpointConventionBuilder MapRead(
            string pattern,
            Func<HttpContext, ServedVideo, PlaybackGrant?, Task> send,
            Func<HttpContext, bool>? canBeEarly = null
        ) => group.MapRead(pattern, async context =>
            {
                if (canBeEarly is not null && context.Request.Query["seekable"] == "1" && await seekable.TrySendAsync(context))
                {
                    return;
                }

                var answer =
                    !Guid.TryParseExact(context.RouteValue("videoId"), "D", out var videoId) ? VideoCache.Unknown
                    : canBeEarly?.Invoke(context) == true
                        ? await early.FindAsync(videoId, context.Request.RouteValues["segmentId"] as string, context.RequestAborted)
                    : await videos.FindAsync(videoId, context.RequestAborted);
                var name = (context.Request.RouteValues["segmentId"] ?? context.Request.RouteValues["track"]) as string;
                var version = name is null ? null : VersionedName.Parse(name).Version;
                if (answer.Value is { Extent: Extent.Whole } known && version > known.From.Version)
                {
                    answer = await videos.FindLatestAsync(videoId, context.RequestAborted); // the manifest came from another replica
                }

                (answer, var viewer) = await AdmitAsync(context, answer);
                answer = name is null || viewer is null ? answer : ChooseVersion(context, answer, version, viewer);
                await (
                    answer.Resource is not null && viewer is null ? VideoCache.Unknown.Problem!.ExecuteAsync(context)
                    : answer.Value is { } video ? send(context, video, viewer!.Grant)
                    : answer.Problem!.ExecuteAsync(context)
                );
            });
    }

    /// <summary>After a handover, tokens are signed for the new owner, whom this replica may not know yet.</summary>
    private async ValueTask<(Answer<ServedVideo>, Principal? Viewer)> AdmitAsync(HttpContext context, Answer<ServedVideo> answer)
    {
        var (request, ct) = (context.Request, context.RequestAborted);
        var viewer = answer.Resource is { } media ? await access.WatchAsync(media, request, ct) : null;
        return
            viewer is null
            && answer.Value is { Extent: Extent.Whole }
            && request.Query.ContainsKey("token")
            && await videos.FindLatestAsync(context.VideoId(), ct) is { Resource: { } now } latest
            && now.OwnerId != answer.Resource?.OwnerId
            ? (latest, await access.WatchAsync(now, request, ct))
            : (answer, viewer);
    }

    /// <summary>Keeps a player with the version that its manifest had.</summary>
    private static Answer<ServedVideo> ChooseVersion(HttpContext context, Answer<ServedVideo> answer, int? version, Principal viewer) =>
        answer.Value?.At(version ?? 1, viewer) is { } chosen ? answer with { Value = chosen }
        : answer.Value is null || version is null ? answer
        : new(
            null,
            (context.Request.RouteValues.ContainsKey("track") ? Problems.UnknownTrack : Problems.UnknownSegment).ToResult(),
            answer.Resource
        );

    private Task SendManifestAsync(HttpContext context, ServedVideo video, PlaybackGrant? grant) =>
        SendManifestAsync(context, video, grant, video.Multivariant(grant));

    private Task SendManifestAsync(HttpContext context, ServedVideo video, PlaybackGrant? grant, ServedText? manifest)
    {
        if (video.Extent == Extent.Abandoned)
        {
            return VideoCache.NotReady(VideoState.Failed).ExecuteAsync(context); // only players that have begun get its end
        }

        var videoId = context.VideoId();
        uses.Add(context.Request, videoId, isPlayed: false);
        if (HttpMethods.IsGet(context.Request.Method) && !video.IsArchived) // our player polls that manifest
        {
            views.Add(videoId);
        }

        return SendAsync(context, video, manifest, grant, Problems.UnknownTrack, "The token's max_height excludes every rendition.");
    }

    /// <summary>An address of a rendition that an archiving has removed brings it back.</summary>
    private Task SendPlaylistAsync(HttpContext context, ServedVideo video, PlaybackGrant? grant)
    {
        var name = VersionedName.Parse(context.TrackName()).Rest;
        uses.Add(context.Request, context.VideoId(), isPlayed: video.WasRemoved(name));
        return SendAsync(context, video, video.FindPlaylist(name, grant), grant, Problems.UnknownTrack);
    }

    /// <summary>A player loads the first two segments before anyone presses Play, so only a later one ends an archiving.</summary>
    private Task SendSegmentAsync(HttpContext context, ServedVideo video, ServedObject segment, PlaybackGrant? grant)
    {
        if (video.IsArchived && SegmentId.TryParse(context.RouteValue("segmentId"), out var id) && id.Index > 1)
        {
            uses.Add(context.Request, context.VideoId(), isPlayed: true);
        }

        return objects.SendAsync(context, segment, Caching.Immutable.For(grant));
    }

    private async Task SendCaptionsAsync(HttpContext context, ServedVideo video, PlaybackGrant? grant)
    {
        var videoId = context.VideoId();
        var file = await captions.FindAsync(videoId, video, context.RouteValue("segmentId"), context.RequestAborted);
        await SendAsync(context, video, file, grant, Problems.UnknownSegment);
    }

    private Task SendImageAsync(HttpContext context, ServedObject? image, PlaybackGrant? grant) =>
        image is null
            ? Problems.UnknownRoute.ToResult("The video has no such image.").ExecuteAsync(context)
            : objects.SendAsync(context, image, Caching.Short.For(grant));

    private static Task SendAsync(
        HttpContext context,
        ServedVideo video,
        ServedText? text,
        PlaybackGrant? grant,
        Problem missing,
        string? detail = null
    ) =>
        text is null
            ? missing.ToResult(detail).ExecuteAsync(context)
            : TextAnswer.SendAsync(context, text, (video.Extent == Extent.Growing ? Caching.Growing : Caching.Short).For(grant));
}
