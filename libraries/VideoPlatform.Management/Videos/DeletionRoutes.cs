using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>Deletes videos, lists the deleted ones and restores them. Clients see a deleted video nowhere else.</summary>
internal static class DeletionRoutes
{
    /// <summary>The status of a deleted video in its list.</summary>
    public const string Deleted = "deleted";

    public static IServiceCollection AddVideoDeletion(this IServiceCollection services) =>
        services.AddPeriodicService<VideoStore>("end of undo", TimeSpan.FromSeconds(5), (videos, ct) => videos.EndUndoAsync(ct));

    public static void MapVideoDeletion(this IEndpointRouteBuilder routes)
    {
        var videos = routes.MapGroup("/api/v1/videos").RequireAuthorization();
        videos
            .MapDelete("/{videoId}", DeleteAsync)
            .Describe("deleteVideo", "Delete a video and everything made from it")
            .Returns(204, "Deleted. Caches drop it within 60 s. It can be restored for `Videos:UndoHours`, by default 24 hours.");
        videos
            .MapPost("/{videoId}/restore", RestoreAsync)
            .Describe("restoreVideo", "Undo the deletion of a video")
            .Returns<VideoBody>(200, "The video. If it was still being processed when it was deleted, its processing starts again.")
            .WithExample(VideoExamples.Video);
    }

    /// <summary>Answers <c>GET /api/v1/videos?status=deleted</c>.</summary>
    internal static async Task<IResult> ListAsync(
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        Guid? ownerId = caller.IsAdmin ? null : caller.UserId;
        var (shown, next) = page.Cut(await videos.ListRestorableAsync(ownerId, page.Below, page.Asked, ct), video => video.Id);
        return PlainJson.Answer(
            new VideosBody([.. shown.Select(video => VideoBody.Of(video, request))], next)
            {
                Total = await videos.CountRestorableAsync(ownerId, ct),
            },
            VideoJson.Default.VideosBody
        );
    }

    /// <summary>Answers 204 once the deletion is durable. Replicas and caches drop the video within 60 s.</summary>
    private static async Task<IResult> DeleteAsync(
        string videoId,
        Caller caller,
        VideoStore videos,
        IOptions<VideoOptions> options,
        CancellationToken ct
    ) =>
        await VideoRoutes.FindAsync(videoId, caller, videos, ct) is { } video
        && await videos.DeleteAsync(video.Id, TimeSpan.FromHours(options.Value.UndoHours), ct) == TransitionOutcome.Moved
            ? TypedResults.NoContent()
            : Problems.UnknownVideo.ToResult();

    /// <summary>Answers with the video. A repeated request gets the same answer, because the video is there.</summary>
    private static async Task<IResult> RestoreAsync(
        string videoId,
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        CancellationToken ct
    )
    {
        if (
            Guid.TryParseExact(videoId, "D", out var id)
            && await videos.FindRestorableAsync(id, ct) is { } deleted
            && caller.MayUse(deleted.OwnerId)
        )
        {
            await videos.RestoreAsync(id, ct);
        }

        return await VideoRoutes.FindAsync(videoId, caller, videos, ct) is { } video
            ? TaggedVideo.Of(video, request)
            : Problems.UnknownVideo.ToResult();
    }
}
