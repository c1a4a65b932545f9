using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace Upload.Api.Uploads.Tokens;

internal static class UploadTokenDocs
{
    private const string Token = $$"""
        "id":"{{Example.Key}}","created_at":"2025-01-17T10:00:00Z","expires_at":"2025-01-17T11:00:00Z","max_bytes":1073741824,
        "title":"Application of Jane Doe","visibility":"private"
        """;

    private const string Secret = "vpu_k3JdExampleExampleExampleExampleExampleExam";

    public static FeatureDoc Feature { get; } =
        new(
            "Upload tokens",
            "Tokens with which clients without an account, such as visitors of a web page, upload a video to your account. "
                + "A token makes one video, however often a request is repeated. "
                + "An interrupted upload can be continued, or replaced by another file until the token expires. "
                + "It also shows the status of its video, and can do nothing else.",
            [
                new(
                    "POST",
                    "/api/v1/upload-tokens",
                    "createUploadToken",
                    "Create an upload token",
                    new(
                        201,
                        "The token. Only this response contains it.",
                        Json<UploadTokenBody>(
                            $$"""
                            {{{Token}},"token":"{{Secret}}","upload_url":"http://127.0.0.1:8080/upload?token={{Secret}}",
                             "tus_url":"http://127.0.0.1:8080/files"}
                            """
                        )
                    )
                )
                {
                    Request = Json<UploadTokenRequest>(
                        """{"max_bytes":1073741824,"expires_in":3600,"title":"Application of Jane Doe","visibility":"private"}"""
                    ),
                    IsRequestOptional = true,
                    Problems = [Problems.InvalidField],
                },
                new(
                    "GET",
                    "/api/v1/upload-tokens",
                    "listUploadTokens",
                    "List the upload tokens that can still make a video",
                    new(200, "A page of tokens.", Json<UploadTokensBody>($$"""{"upload_tokens":[{{{Token}}}],{{Example.Next}}}"""))
                )
                {
                    Parameters = Parameters.Paging,
                    Problems = [Problems.InvalidField],
                },
                new(
                    "DELETE",
                    "/api/v1/upload-tokens/{tokenId}",
                    "revokeUploadToken",
                    "Revoke an upload token",
                    new(204, "Revoked, on every replica. Its unfinished upload is removed; a finished video stays.")
                ),
            ]
        );
}
