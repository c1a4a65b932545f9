namespace VideoPlatform.OpenApi;

/// <summary>Response headers that the document describes.</summary>
public static class Headers
{
    public const string RetryAfter = "Retry-After";
    public const string RateLimit = "RateLimit";
    public const string RateLimitPolicy = "RateLimit-Policy";
    public const string IgnoredFields = "X-Ignored-Fields";
    public const string Location = "Location";
    public const string ETag = "ETag";
    public const string ContentRange = "Content-Range";
    public const string WwwAuthenticate = "WWW-Authenticate";

    public static readonly IReadOnlyList<string> RateLimits = [RateLimit, RateLimitPolicy];

    internal static readonly Dictionary<string, string> All = new()
    {
        [RetryAfter] = "Seconds to wait before retrying the request.",
        [RateLimit] = "What remains of the limit: \"policy\";r=REQUESTS;t=SECONDS until it is fully available again.",
        [RateLimitPolicy] = "The limit: \"policy\";q=REQUESTS;w=SECONDS.",
        [IgnoredFields] = "The fields and parameters of the request that had no effect: up to 16 names, percent-encoded.",
        [Location] = "The address of the new resource.",
        [ETag] = "The content's validator.",
        [ContentRange] = "The range of bytes in the response, and the total size.",
        [WwwAuthenticate] = "Bearer.",
        ["Tus-Resumable"] = "The protocol's version, 1.0.0.",
        ["Tus-Version"] = "The protocol versions that the server supports.",
        ["Tus-Extension"] = "The extensions that the server supports.",
        ["Tus-Max-Size"] = "The largest upload, in bytes.",
        ["Tus-Checksum-Algorithm"] = "The algorithms that Upload-Checksum supports.",
        ["Upload-Offset"] = "The number of bytes that are stored durably.",
        ["Upload-Length"] = "The upload's size in bytes.",
        ["Upload-Metadata"] = "As sent when the upload was created.",
        ["Upload-Concat"] = "As sent when the upload was created.",
        ["Upload-Expires"] = "When an unfinished upload is removed, or a recording is ended unless a PATCH arrives.",
        ["Upload-Defer-Length"] = "1 while the upload's size is unknown.",
        ["Upload-Room"] = "How many more bytes the limits and quotas allow an upload of unknown size now.",
        ["Upload-Max-Duration"] = "The longest video, in seconds. The video of a longer recording ends there.",
        ["X-Video-Id"] = "The id of the upload's video.",
    };
}
