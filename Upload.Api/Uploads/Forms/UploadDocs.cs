using VideoPlatform.Management.OpenApi;
using VideoPlatform.Management.Videos;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace Upload.Api.Uploads.Forms;

internal static class UploadDocs
{
    private static readonly ParameterDoc[] _headers = [Parameters.IdempotencyKey, Parameters.ContentDigest, Parameters.ReprDigest];

    private static readonly Problem[] _problems =
    [
        Problems.EmptyFile,
        Problems.MalformedHeader,
        Problems.DigestMismatch,
        Problems.IdempotencyInFlight,
        Problems.TooLarge,
        Problems.IdempotencyReused,
        Problems.QuotaExceeded,
        Problems.InsufficientStorage,
    ];

    public static FeatureDoc Feature { get; } =
        new(
            "Uploads",
            "Uploads of a whole file in one request. For files above about 100 MB, use uploads in parts or tus.",
            [
                new(
                    "POST",
                    "/upload",
                    "upload",
                    "Upload a file, with or without an account",
                    new(201, "The file is stored durably.", Json<UploadAccepted>($$"""{"videoId":"{{Example.Video}}"}"""), Headers.Location)
                )
                {
                    Access = Access.Optional,
                    TakesUploadToken = true,
                    Request = Form("file"),
                    Parameters = _headers,
                    Problems = [Problems.NoFile, .. _problems, Problems.UploadTokenUsed, Problems.UploadLocked, Problems.StorageFailure],
                },
                new(
                    "POST",
                    "/api/v1/videos/upload",
                    "uploadVideo",
                    "Upload a video",
                    new(
                        201,
                        "The file is stored durably. Its duration, size and codec are omitted if reading them takes more than 2 s.",
                        Json<VideoBody>(VideoDocs.NewVideo)
                    )
                )
                {
                    IsDataPlane = true,
                    Request = Form("video"),
                    Parameters = _headers,
                    Problems = [Problems.NoVideo, Problems.NotMedia, .. _problems],
                },
            ]
        );
}
