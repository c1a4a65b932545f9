using Lifecycle.Contracts.Media;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Live;
using Lifecycle.Store.Moderation;

namespace VideoPlatform.Management.Videos;

/// <summary><c>/api/v1/videos</c>: an account's videos, or all videos for an admin. Another account's video gets 404.</summary>
internal static class VideoRoutes
{
    private static readonly TimeSpan _fillEvery = TimeSpan.FromSeconds(5);

    public static IServiceCollection AddVideos(this IServiceCollection services)
    {
        services.AddSingleton<PlaybackSigner>().AddSingleton<ListTokens>().AddSingleton<WatchableVideos>().AddSingleton<AccountNames>();
        services.AddSingleton<VideoLists>().AddSingleton<Reindexing>();
        return services.AddPeriodicService<Reindexing>("index of older videos", _fillEvery, (index, ct) => index.FillAsync(ct));
    }

    public static void MapVideos(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Videos", "An account's videos.");
        var videos = routes.MapGroup("/api/v1/videos").RequireAuthorization();
        videos.MapVideoList();
        videos
            .MapGet("/{videoId}", GetAsync)
            .AllowEditors()
            .Describe("getVideo", "A video")
            .Reads(Parameters.IfNoneMatch)
            .Returns<VideoBody>(200, "The video. Duration, picture size, codec and bit rate are present once the file has been analyzed.")
            .WithExample(VideoExamples.Video)
            .WithHeaders(Headers.ETag)
            .Returns(304, "The client has the current version.")
            .WithHeaders(Headers.ETag);
        videos
            .MapPatch("/{videoId}", ChangeAsync)
            .AllowEditors()
            .Describe("changeVideo", "Change what describes a video, and who can see it")
            .Note("A JSON Merge Patch (RFC 7396): absent fields stay unchanged, and null resets a field.")
            .Note("`application/merge-patch+json` is accepted too.")
            .Reads(Parameters.IfMatch)
            .Takes<VideoChangeRequest>("""{"title":"Holiday","tags":["holiday","sea"],"metadata":{"course":12},"visibility":"unlisted"}""")
            .Returns<VideoBody>(200, "The changed video.", VideoExamples.Video)
            .WithHeaders(Headers.ETag)
            .Fails(Problems.PreconditionFailed);
        videos.MapDuplicates();
        videos
            .MapPost("/{videoId}/publish", async (ManagedVideo managed, ChannelStore channels, CancellationToken ct) =>
            {
                await channels.PublishAsync(managed.Video.Id, ct);
                return TypedResults.NoContent();
            })
            .Describe("publishRecording", "Let the members of a recording's channel and playlists watch it")
            .Returns(204, "It no longer has `is_unpublished`. Its visibility stays.");
        videos
            .MapGet("/{videoId}/conformance", ConformanceAsync)
            .Describe("getConformance", "The checks that the served version passed")
            .Returns<ConformanceReport>(200, "The report.")
            .WithExample("""{"checks":[{"name":"segments-decode","passed":true,"detail":"All segments of 4 renditions."}]}""")
            .Fails(Problems.NotReady);
        videos
            .MapGet("/{videoId}/history", VideoHistory.GetAsync)
            .Describe("getVideoHistory", "When the video had which status")
            .Returns<VideoHistoryBody>(200, "The history.")
            .WithExample(
                """
                {"transitions":[{"status":"pending","at":"2025-01-17T09:55:00Z"},
                                {"status":"processing","at":"2025-01-17T09:55:01Z"},
                                {"status":"ready","at":"2025-01-17T10:30:00Z"}]}
                """
            );
        videos
            .MapPut("/{videoId}/edge", AskForEdgeAsync)
            .Describe("placeEdgeCopy", "Copy the video's segments to the chunk store's nodes")
            .Returns<VideoBody>(202, "The copy exists or is being created; see `edge`. A failed copy is started again.")
            .WithExample(VideoExamples.Video.Replace("\"edge\":\"none\"", "\"edge\":\"placing\""))
            .Fails(Problems.NotReady, Problems.PrivateVideo);
        videos
            .MapDelete("/{videoId}/edge", RefuseEdgeAsync)
            .Describe("removeEdgeCopy", "Remove the copy on the chunk store's nodes and keep the segments in S3 only")
            .Returns(204, "The copy is no longer read, and is being removed. Popularity does not create a new one.");
        routes.MapVideoDeletion();
        routes.MapVideoBatch();
    }

    private static IResult GetAsync(ManagedVideo managed, HttpRequest request) => TaggedVideo.Of(managed.Video, request, managed.Role);

    /// <summary>Applies a merge patch. With If-Match, only to the version of the video that the client has seen.</summary>
    private static async Task<IResult> ChangeAsync(
        ManagedVideo managed,
        JsonElement? patch,
        HttpRequest request,
        VideoStore videos,
        CancellationToken ct
    )
    {
        ProblemResult? refusal = null;
        var changed = await videos.ChangeAsync(
            managed.Video.Id,
            current =>
            {
                if (
                    Preconditions.Evaluate(request.Headers, TaggedVideo.Of(current, request, managed.Role).ETag)
                    == Status412PreconditionFailed
                )
                {
                    refusal = Problems.PreconditionFailed.ToResult("The video has changed. Get it again, and repeat the change.");
                    return null;
                }

                refusal = VideoPatch.Apply(patch ?? default, current.Fields, out var fields);
                if (
                    refusal is null
                    && (fields.Visibility, fields.AllowsDownload) != (current.Fields.Visibility, current.Fields.AllowsDownload)
                )
                {
                    refusal = managed.Refuse(AccessAction.Manage);
                }

                return refusal is null ? fields : null;
            },
            ct
        );
        return refusal ?? (changed is null ? Problems.UnknownVideo.ToResult() : (IResult)TaggedVideo.Of(changed, request, managed.Role));
    }

    /// <summary>Returns the checks that the served version passed.</summary>
    private static async Task<IResult> ConformanceAsync(ManagedVideo managed, VideoStore videos, CancellationToken ct)
    {
        if (await videos.PublishedAsync(managed.Video.Id, ct) is not { } published)
        {
            return Problems.UnknownVideo.ToResult();
        }

        return published.Conformance is { } report
            ? TypedResults.Text(report, "application/json")
            : Problems.NotReady.ToResult($"The video is {VideoLifecycle.StatusOf(published.State)}.");
    }

    /// <summary>Requests a copy on the chunk store's nodes. The video's <c>edge</c> shows its state.</summary>
    private static async Task<IResult> AskForEdgeAsync(
        ManagedVideo managed,
        HttpRequest request,
        VideoStore videos,
        EdgeCopies copies,
        CancellationToken ct
    )
    {
        var video = managed.Video;
        return await copies.SetAsync(video.Id, isWanted: true, ct) switch
        {
            TransitionOutcome.Moved when await videos.FindAsync(video.Id, ct) is { } changed => PlainJson.Answer(
                VideoBody.Of(changed, request),
                VideoJson.Default.VideoBody,
                statusCode: Status202Accepted
            ),
            TransitionOutcome.NotAllowed when video.State == VideoState.Ready => Problems.PrivateVideo.ToResult(),
            TransitionOutcome.NotAllowed => Problems.NotReady.ToResult($"The video is {VideoLifecycle.StatusOf(video.State)}."),
            _ => Problems.UnknownVideo.ToResult(),
        };
    }

    /// <summary>Removes the copy from the nodes, and keeps popularity from creating a new one. Reads from it stop within seconds.</summary>
    private static async Task<IResult> RefuseEdgeAsync(ManagedVideo managed, EdgeCopies copies, CancellationToken ct) =>
        await copies.SetAsync(managed.Video.Id, isWanted: false, ct) == TransitionOutcome.Moved
            ? TypedResults.NoContent()
            : Problems.UnknownVideo.ToResult();
}
