using Lifecycle.Store.Chunks;

namespace Upload.Api.Chunks;

/// <summary>The status of the V-Stack API's uploads. <c>Uploads/Forms</c> receives them, like all files in forms.</summary>
public static class ChunkUploadRoutes
{
    private const string StatusExample = $$"""
        {"video_id":"{{Example.Video}}","title":"My Video","filename":"video.mp4","status":"failed","progress":65,
         "started_at":"2026-11-06T10:30:00Z","total_chunks":60,"error":"Too few nodes took a chunk."}
        """;

    public static void MapChunkUploads(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged(
            "Chunk store uploads",
            "Uploads of videos that are also stored on the chunk store's nodes. "
                + "`POST /upload` with the fields `video` and `title` does the same and assigns the id."
        );
        routes
            .MapGet("/upload/status/{sessionId}", StatusAsync)
            .Describe("getChunkUpload", "Get the progress of an upload to the chunk store")
            .Returns<ChunkUploadStatus>(200, "Its phase and its progress in percent.", StatusExample);
        routes
            .MapGet("/upload/health", async (ChunkUploads uploads, CancellationToken ct) =>
                PlainJson.Answer(
                    new UploaderHealth("healthy", "uploader-service", await uploads.CountActiveAsync(ct)),
                    ChunkUploadJson.Default.UploaderHealth
                )
            )
            .Describe("getUploaderHealth", "Get the uploader's health; on its own port the path is /health")
            .Returns<UploaderHealth>(200, "The uploader is running.")
            .WithExample("""{"status":"healthy","service":"uploader-service","active_uploads":2}""");
    }

    /// <summary>Needs no account: only the uploader knows the session's id.</summary>
    private static async Task<IResult> StatusAsync(string sessionId, HttpResponse response, ChunkUploads uploads, CancellationToken ct)
    {
        response.Headers.CacheControl = "no-store";
        return Guid.TryParseExact(sessionId, "D", out var id) && await uploads.FindAsync(id, ct) is { } upload
            ? PlainJson.Answer(ChunkUploadStatus.Of(upload), ChunkUploadJson.Default.ChunkUploadStatus)
            : Problems.UnknownUpload.ToResult();
    }
}
