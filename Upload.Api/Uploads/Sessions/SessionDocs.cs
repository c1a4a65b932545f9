using VideoPlatform.Management.OpenApi;
using VideoPlatform.Management.Videos;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace Upload.Api.Uploads.Sessions;

internal static class SessionDocs
{
    private const string Part = "\"part_number\":1,\"size\":5242880,\"etag\":\"9b2cf535f27731c974343645a3985328\"";

    private const string Session = $$"""
        "id":"{{Example.Upload}}","filename":"large_video.mp4","total_size":5368709120,"part_size":5242880,"total_parts":1024,
        "status":"active","expires_at":"2025-01-18T10:00:00Z"
        """;

    public static FeatureDoc Feature { get; } =
        new(
            "Uploads in parts",
            "Resumable uploads: send the parts in any order, repeat them if needed, then complete the upload. "
                + "An upload that expires before it is completed is removed.",
            [
                new(
                    "POST",
                    "/api/v1/uploads/initiate",
                    "initiateUpload",
                    "Start an upload in parts",
                    new(201, "The upload and its part size.", Json<SessionBody>($$"""{{{Session}},"uploaded_bytes":0}"""), Headers.Location)
                )
                {
                    TakesUploadToken = true,
                    Description = "With an upload token, a repeated request for the same file continues the token's upload.",
                    Request = Json<InitiateRequest>("""{"filename":"large_video.mp4","total_size":5368709120}"""),
                    Parameters = [Parameters.IdempotencyKey],
                    Problems =
                    [
                        Problems.InvalidField,
                        Problems.MalformedHeader,
                        Problems.UploadTokenUsed,
                        Problems.TooLarge,
                        Problems.IdempotencyReused,
                        Problems.UploadLocked,
                        Problems.QuotaExceeded,
                        Problems.InsufficientStorage,
                    ],
                },
                new(
                    "GET",
                    "/api/v1/uploads",
                    "listUploads",
                    "List the account's open uploads",
                    new(
                        200,
                        "A page of uploads.",
                        Json<SessionsBody>($$"""{"uploads":[{{{Session}},"uploaded_bytes":5242880}],{{Example.Next}}}""")
                    )
                )
                {
                    Parameters = Parameters.Paging,
                    Problems = [Problems.InvalidField],
                },
                new(
                    "GET",
                    "/api/v1/uploads/{uploadId}",
                    "getUpload",
                    "Get an upload and its received parts",
                    new(
                        200,
                        "The upload.",
                        Json<SessionBody>(
                            $$"""{{{Session}},"uploaded_bytes":5242880,"parts":[{{{Part}},"uploaded_at":"2025-01-17T10:05:00Z"}]}"""
                        )
                    )
                )
                {
                    TakesUploadToken = true,
                },
                new(
                    "PUT",
                    "/api/v1/uploads/{uploadId}/parts/{partNumber}",
                    "putPart",
                    "Upload or replace a part",
                    new(
                        200,
                        "The part is stored durably.",
                        Json<PartAcceptedBody>($$"""{{{Part}},"uploaded":true,"uploaded_at":"2025-01-17T10:05:00Z"}"""),
                        Headers.ETag
                    )
                )
                {
                    IsDataPlane = true,
                    TakesUploadToken = true,
                    Request = Bytes("application/octet-stream"),
                    Parameters = [Parameters.ContentMd5, Parameters.ContentDigest],
                    Description = "Every part has `part_size` bytes, except the last one, which can be smaller.",
                    Problems =
                    [
                        Problems.InvalidField,
                        Problems.MalformedHeader,
                        Problems.DigestMismatch,
                        Problems.NotMedia,
                        Problems.StateConflict,
                    ],
                },
                new(
                    "POST",
                    "/api/v1/uploads/{uploadId}/complete",
                    "completeUpload",
                    "Complete an upload; a repeated request gets the same answer",
                    new(200, "The video, as in the answer to an upload.", Json<VideoBody>(VideoDocs.NewVideo))
                )
                {
                    TakesUploadToken = true,
                    Description = "With an upload token, the answer has only the video's `id`, `filename`, `size` and `status`.",
                    Problems = [Problems.UploadIncomplete],
                },
                new(
                    "DELETE",
                    "/api/v1/uploads/{uploadId}",
                    "abortUpload",
                    "Abort an upload",
                    new(204, "The upload and its parts are removed.")
                )
                {
                    TakesUploadToken = true,
                    Problems = [Problems.StateConflict],
                },
            ]
        );
}
