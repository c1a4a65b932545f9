using Microsoft.OpenApi;

namespace VideoPlatform.Management.OpenApi;

/// <summary>Parameters that several routes share, and path parameters by name.</summary>
public static class Parameters
{
    public static readonly ParameterDoc IdempotencyKey = Header(
        "Idempotency-Key",
        "Makes the request safe to repeat: the same key with the same body gives the same result. "
            + $"1 to {Limits.IdempotencyKeyChars} visible ASCII characters."
    );

    public static readonly ParameterDoc ContentDigest = Header(
        "Content-Digest",
        "The body's digest, sha-256 or sha-512 (RFC 9530); a body that does not match is refused."
    );

    public static readonly ParameterDoc ReprDigest = Header(
        "Repr-Digest",
        "Same as Content-Digest, because the body is the whole representation."
    );

    public static readonly ParameterDoc ContentMd5 = Header(
        "Content-MD5",
        "Base64 of the MD5 of the part's bytes (RFC 1864); a part that does not match is refused."
    );

    public static readonly ParameterDoc Range = Header("Range", "A range of bytes, such as bytes=0-1048575.");

    public static readonly ParameterDoc IfRange = Header(
        "If-Range",
        "The ETag to which the Range applies. If the content has changed, all of it is sent."
    );

    public static readonly ParameterDoc IfMatch = Header(
        "If-Match",
        "The ETag of the version that the client has seen. If it is no longer current, nothing changes, and the answer is 412."
    );

    public static readonly ParameterDoc IfNoneMatch = Header(
        "If-None-Match",
        "An ETag that the client already has. If it is still current, the answer is 304."
    );

    public static readonly IReadOnlyList<ParameterDoc> Paging =
    [
        new("after", ParameterLocation.Query, "The `next` of the previous page. Default: start with the newest entries.")
        {
            Format = "uuid",
        },
        new("limit", ParameterLocation.Query, "Entries per page, 1 to 100. Default: 20.", JsonSchemaType.Integer) { Format = "int32" },
    ];

    private static readonly Dictionary<string, (string Description, Problem? Unknown)> _inPaths = new()
    {
        ["loginId"] = ("The login's id.", Problems.UnknownLogin),
        ["keyId"] = ("The API key's id.", Problems.UnknownApiKey),
        ["signingKeyId"] = ("The signing key's id.", Problems.UnknownSigningKey),
        ["userId"] = ("The account's id.", Problems.UnknownUser),
        ["videoId"] = ("The video's id.", Problems.UnknownVideo),
        ["jobId"] = ("The job's id.", Problems.UnknownJob),
        ["name"] = ("The name of an output file, as in the playlist.", Problems.UnknownRoute),
        ["entryId"] = ("The entry's id.", Problems.UnknownDeadLetter),
        ["uploadId"] = ("The upload's id.", Problems.UnknownUpload),
        ["partNumber"] = ("1 to the upload's total_parts.", null),
        ["webhookId"] = ("The webhook's id.", Problems.UnknownWebhook),
        ["deliveryId"] = ("The delivery's id.", Problems.UnknownDelivery),
        ["sessionId"] = ("The upload_session_id from the response to the upload.", Problems.UnknownUpload),
        ["tokenId"] = ("The upload token's id.", Problems.UnknownUploadToken),
        ["fileId"] = ("The upload's id: the last path segment of the Location from its creation.", Problems.UnknownUpload),
    };

    public static ParameterDoc Header(string name, string description, bool required = false) =>
        new(name, ParameterLocation.Header, description) { IsRequired = required };

    public static ParameterDoc Query(string name, string description, params IReadOnlyList<string> values) =>
        new(name, ParameterLocation.Query, description, JsonSchemaType.String, values);

    public static IEnumerable<ParameterDoc> Of(string path) =>
        NamesIn(path)
            .Select(name => new ParameterDoc(
                name,
                ParameterLocation.Path,
                _inPaths[name].Description,
                name == "partNumber" ? JsonSchemaType.Integer : JsonSchemaType.String
            )
            {
                IsRequired = true,
                Format = name switch
                {
                    "partNumber" => "int32",
                    "name" => null,
                    _ => "uuid",
                },
            });

    /// <summary>The 404 problems of a path, one for each resource that it names.</summary>
    public static IEnumerable<Problem> UnknownIn(string path) => NamesIn(path).Select(name => _inPaths[name].Unknown).OfType<Problem>();

    private static IEnumerable<string> NamesIn(string path) =>
        path.Split('/').Where(part => part.StartsWith('{')).Select(part => part.Trim('{', '}'));
}
