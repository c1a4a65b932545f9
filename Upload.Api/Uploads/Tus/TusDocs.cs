using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.Parameters;

namespace Upload.Api.Uploads.Tus;

internal static class TusDocs
{
    private static readonly ParameterDoc _version = Header(
        TusHeaders.Resumable,
        $"{TusHeaders.Version}: the protocol's version.",
        required: true
    );

    private static readonly ParameterDoc _checksum = Header(
        TusHeaders.UploadChecksum,
        $"An algorithm ({TusHeaders.Algorithms}) and the base64 of the body's digest."
    );

    public static FeatureDoc Feature { get; } =
        new(
            "tus",
            "Resumable uploads for clients of tus 1.0 (https://tus.io/protocols/resumable-upload). "
                + "X-HTTP-Method-Override replaces the request's method.",
            [
                new(
                    "OPTIONS",
                    "/files",
                    "tusOptions",
                    "Get the supported version, extensions and limits",
                    new(204, "In the headers.", null, "Tus-Version", "Tus-Extension", "Tus-Max-Size", "Tus-Checksum-Algorithm")
                )
                {
                    Access = Access.Open,
                },
                new(
                    "POST",
                    "/files",
                    "tusCreate",
                    "Create an upload",
                    new(
                        201,
                        "Created. The bytes of a body, if any, are already appended.",
                        null,
                        Headers.Location,
                        TusHeaders.Resumable,
                        TusHeaders.UploadOffset,
                        TusHeaders.UploadExpires,
                        TusHeaders.VideoId
                    )
                )
                {
                    TakesUploadToken = true,
                    Description =
                        "With an upload token, a repeated request for the same file continues the token's upload. "
                        + "Upload-Offset says where.",
                    Parameters =
                    [
                        _version,
                        Header(TusHeaders.UploadLength, "The upload's size in bytes; omitted for a final upload."),
                        Header(TusHeaders.UploadMetadata, "Keys with base64 values. `filename` sets the file's name."),
                        Header(TusHeaders.UploadConcat, "`partial`, or `final;` followed by the addresses of the partial uploads to join."),
                        _checksum,
                    ],
                    Request = BodyDoc.Bytes(TusHeaders.OffsetOctetStream),
                    IsRequestOptional = true,
                    Problems =
                    [
                        Problems.EmptyFile,
                        Problems.MalformedHeader,
                        Problems.Forbidden,
                        Problems.UnknownUpload,
                        Problems.UploadIncomplete,
                        Problems.StateConflict,
                        Problems.UploadTokenUsed,
                        Problems.UnknownTusVersion,
                        Problems.TooLarge,
                        Problems.UnsupportedMediaType,
                        Problems.UploadLocked,
                        Problems.QuotaExceeded,
                        Problems.ChecksumMismatch,
                        Problems.InsufficientStorage,
                    ],
                },
                new(
                    "HEAD",
                    "/files/{fileId}",
                    "tusOffset",
                    "Get an upload's offset",
                    new(
                        200,
                        "In the headers.",
                        null,
                        TusHeaders.Resumable,
                        TusHeaders.UploadOffset,
                        TusHeaders.UploadLength,
                        TusHeaders.UploadMetadata,
                        TusHeaders.UploadConcat,
                        TusHeaders.UploadExpires,
                        TusHeaders.VideoId
                    )
                )
                {
                    IsDataPlane = true,
                    TakesUploadToken = true,
                    Parameters = [_version],
                    Problems = [Problems.UnknownTusVersion, Problems.UploadLocked],
                },
                new(
                    "PATCH",
                    "/files/{fileId}",
                    "tusAppend",
                    "Append bytes; the last ones make the video",
                    new(
                        204,
                        "The bytes are stored durably.",
                        null,
                        TusHeaders.Resumable,
                        TusHeaders.UploadOffset,
                        TusHeaders.UploadExpires,
                        TusHeaders.VideoId
                    )
                )
                {
                    IsDataPlane = true,
                    TakesUploadToken = true,
                    Parameters =
                    [
                        _version,
                        Header(TusHeaders.UploadOffset, "The number of bytes uploaded so far.", required: true),
                        _checksum,
                    ],
                    Request = BodyDoc.Bytes(TusHeaders.OffsetOctetStream),
                    Problems =
                    [
                        Problems.MalformedHeader,
                        Problems.Forbidden,
                        Problems.OffsetConflict,
                        Problems.UnknownTusVersion,
                        Problems.TooLarge,
                        Problems.UnsupportedMediaType,
                        Problems.UploadLocked,
                        Problems.ChecksumMismatch,
                    ],
                },
                new(
                    "DELETE",
                    "/files/{fileId}",
                    "tusTerminate",
                    "Terminate an upload",
                    new(204, "The upload and its bytes are removed.", null, TusHeaders.Resumable)
                )
                {
                    IsDataPlane = true,
                    TakesUploadToken = true,
                    Parameters = [_version],
                    Problems = [Problems.StateConflict, Problems.UnknownTusVersion, Problems.UploadLocked],
                },
            ]
        );
}
