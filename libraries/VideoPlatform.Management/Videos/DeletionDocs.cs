using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Videos;

internal static class DeletionDocs
{
    public static IReadOnlyList<OperationDoc> Operations { get; } =
    [
        new(
            "DELETE",
            "/api/v1/videos/{videoId}",
            "deleteVideo",
            "Delete a video and everything made from it",
            new(204, "Deleted. Caches drop it within 60 s. It can be restored for `Videos:UndoHours`, by default 24 hours.")
        ),
        new(
            "POST",
            "/api/v1/videos/{videoId}/restore",
            "restoreVideo",
            "Undo the deletion of a video",
            new(
                200,
                "The video. If it was still being processed when it was deleted, its processing starts again.",
                Json<VideoBody>(VideoDocs.Video)
            )
        ),
    ];
}
