using Lifecycle.Store.Chunks;

namespace Upload.Api.Chunks;

/// <summary>The status of the V-Stack API's uploads. <c>Uploads/Forms</c> receives them, like all files in forms.</summary>
public static class ChunkUploadRoutes
{
    public static void MapChunkUploads(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/upload/status/{sessionId}", StatusAsync);
        routes.MapGet("/upload/health", async (ChunkUploads uploads, CancellationToken ct) =>
            PlainJson.Answer(
                new UploaderHealth("healthy", "uploader-service", await uploads.CountActiveAsync(ct)),
                ChunkUploadJson.Default.UploaderHealth
            )
        );
    }

    /// <summary>Needs no account: only the uploader knows the session's id.</summary>
    private static async Task<IResult> StatusAsync(string sessionId, HttpResponse response, ChunkUploads uploads, CancellationToken ct)
    {
        response.Headers.CacheControl = "no-store";
        return Guid.TryParseExact(sessionId, "D", out var id) && await uploads.FindAsync(id, ct) is { } upload
            ? PlainJson.Answer(ChunkUploadStatus.Of(upload), ChunkUploadJson.Default.ChunkUploadStatus)
            : Problems.UnknownUpload.ToResult(Problems.UnknownUpload.Title);
    }
}
