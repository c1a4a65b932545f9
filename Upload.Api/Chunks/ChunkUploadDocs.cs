using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace Upload.Api.Chunks;

internal static class ChunkUploadDocs
{
    private const string Accepted = $$"""
        {"video_id":"{{Example.Video}}","upload_session_id":"660f9511-f39c-42e5-b827-557766551111","title":"My Video",
         "status":"processing","message":"Video upload received and processing started",
         "status_url":"/upload/status/660f9511-f39c-42e5-b827-557766551111"}
        """;

    private const string Status = $$"""
        {"video_id":"{{Example.Video}}","title":"My Video","filename":"video.mp4","status":"failed","progress":65,
         "started_at":"2026-11-06T10:30:00Z","total_chunks":60,"error":"Too few nodes took a chunk."}
        """;

    public static FeatureDoc Feature { get; } =
        new(
            "Chunk store uploads",
            "Uploads of videos that are also stored on the chunk store's nodes. "
                + "`POST /upload` with the fields `video` and `title` does the same and assigns the id.",
            [
                new(
                    "POST",
                    "/upload/{videoId}",
                    "uploadToChunkStore",
                    "Upload a video under an id from the metadata service",
                    new(200, "The file is stored durably and its processing starts.", Json<ChunkUploadAccepted>(Accepted))
                )
                {
                    Access = Access.Optional,
                    Request = Form("video"),
                    Problems =
                    [
                        Problems.NoVideo,
                        Problems.NoTitle,
                        Problems.UnsupportedFormat,
                        Problems.EmptyFile,
                        Problems.VideoTaken,
                        Problems.TooLarge,
                        Problems.StorageFailure,
                    ],
                },
                new(
                    "GET",
                    "/upload/status/{sessionId}",
                    "getChunkUpload",
                    "Get the progress of an upload to the chunk store",
                    new(200, "Its phase and its progress in percent.", Json<ChunkUploadStatus>(Status))
                )
                {
                    Access = Access.Open,
                },
                new(
                    "GET",
                    "/upload/health",
                    "getUploaderHealth",
                    "Get the uploader's health; on its own port the path is /health",
                    new(
                        200,
                        "The uploader is running.",
                        Json<UploaderHealth>("""{"status":"healthy","service":"uploader-service","active_uploads":2}""")
                    )
                )
                {
                    Access = Access.Open,
                },
            ]
        );
}
