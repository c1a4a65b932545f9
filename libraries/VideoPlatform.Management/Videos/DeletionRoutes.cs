using Lifecycle.Store.Moderation;
using Lifecycle.Store.Trash;

namespace VideoPlatform.Management.Videos;

/// <summary>Deletes videos, lists the deleted ones and restores them. Clients see a deleted video nowhere else.</summary>
internal static class DeletionRoutes
{
    /// <summary>The status of a deleted video in its list.</summary>
    public const string Deleted = "deleted";

    /// <summary>Selects the deleted videos that an admin has removed.</summary>
    public const string TakenDown = "taken_down";

    public static IServiceCollection AddVideoDeletion(this IServiceCollection services) =>
        services.AddPeriodicService<VideoStore>("end of undo", TimeSpan.FromSeconds(5), (videos, ct) => videos.EndUndoAsync(ct));

    public static void MapVideoDeletion(this IEndpointRouteBuilder routes)
    {
        var videos = routes.MapGroup("/api/v1/videos").RequireAuthorization();
        videos
            .MapDelete("/{videoId}", DeleteAsync)
            .Describe("deleteVideo", "Delete a video and everything made from it")
            .Note("If an admin deletes another account's video, only an admin can restore it.")
            .Returns(204, "Deleted. Caches drop it within 60 s. It can be restored for as long as it is in the trash.");
        videos
            .MapPost("/{videoId}/restore", RestoreAsync)
            .Describe("restoreVideo", "Undo the deletion of a video")
            .Returns<VideoBody>(200, "The video. If it was still being processed when it was deleted, its processing starts again.")
            .WithExample(VideoExamples.Video)
            .Fails(Problems.TakenDown, Problems.StorageQuotaExceeded);
    }

    /// <summary>Answers <c>GET /api/v1/videos?status=deleted</c> and <c>taken_down</c>.</summary>
    internal static async Task<IResult> ListAsync(
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        AccountNames names,
        Guid? ownerId,
        string status,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var rows = await (
            status == TakenDown
                ? videos.ListTakenDownAsync(ownerId, page.Below, page.Asked, ct)
                : videos.ListRestorableAsync(ownerId, page.Below, page.Asked, ct)
        );
        var ownerOf = await names.ReadAsync(caller.OnlyOwner is null ? rows.Select(video => video.OwnerId) : [], ct);
        var (shown, next) = page.Cut(rows, video => video.Id);
        return PlainJson.Answer(
            new VideosBody([.. shown.Select(video => VideoBody.Of(video, request) with { Owner = ownerOf(video.OwnerId) })], next)
            {
                Total = await (status == TakenDown ? videos.CountTakenDownAsync(ownerId, ct) : videos.CountRestorableAsync(ownerId, ct)),
            },
            VideoJson.Default.VideosBody
        );
    }

    /// <summary>Answers 204 once the deletion is durable. Replicas and caches drop the video within 60 s.</summary>
    private static async Task<IResult> DeleteAsync(
        ManagedVideo managed,
        Caller caller,
        VideoStore videos,
        TrashCan trash,
        CancellationToken ct
    ) =>
        (managed.Video, await trash.PeriodAsync(ct)) is var (video, undo)
        && (
            video.OwnerId is null || video.OwnerId == caller.UserId
                ? await videos.DeleteAsync(video.Id, undo, ct) == TransitionOutcome.Moved
                : await videos.TakeDownAsync(video.Id, "Deleted by an admin.", undo, "video.delete", ct)
        )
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
            && caller.MayManage(deleted.Resource)
        )
        {
            await videos.RestoreAsync(id, caller.IsAdmin, ct);
        }

        if (
            !caller.IsAdmin
            && await videos.FindTakenDownAsync(id, ct) is { Takedown: { } takedown } removed
            && caller.MayManage(removed.Resource)
        )
        {
            return Problems.TakenDown.ToResult($"Only an admin can restore this video. It was taken down: {takedown.Reason}");
        }

        var restored = await ManagedVideo.FindAsync(videoId, request.HttpContext);
        return (IResult?)restored.Refuse(AccessAction.Manage) ?? TaggedVideo.Of(restored.Video, request);
    }
}
