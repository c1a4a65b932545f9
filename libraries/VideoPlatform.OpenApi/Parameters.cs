using Lifecycle.Contracts;

namespace VideoPlatform.OpenApi;

/// <param name="In"><c>path</c>, <c>query</c> or <c>header</c>.</param>
/// <param name="Type">By default a string.</param>
public sealed record ParameterDoc(
    string Name,
    string In,
    string? Description,
    Type? Type = null,
    bool IsRequired = false,
    IReadOnlyList<string>? Values = null
);

/// <summary>Parameters that several routes share.</summary>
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

    public static readonly ParameterDoc Limit = new("limit", "query", "Entries per page, 1 to 100. Default: 20.", typeof(int));

    public static readonly IReadOnlyList<ParameterDoc> Paging =
    [
        new("after", "query", "The `next` of the previous page. Default: start with the newest entries.", typeof(Guid)),
        Limit,
    ];

    private static ParameterDoc Header(string name, string description) => new(name, "header", description);
}
