using Microsoft.Extensions.Primitives;

namespace Streaming.Api.Delivery;

/// <summary>How long an answer may be cached.</summary>
/// <param name="Clients">The value of <c>Cache-Control</c>.</param>
/// <param name="GatewaySeconds">After this time the gateway asks again. With a leading <c>@</c>, it is a Unix time.</param>
public sealed record Caching(StringValues Clients, StringValues GatewaySeconds)
{
    /// <summary>
    /// For addresses that contain a version: their bytes never change. With the longest time for which a replica can miss a deletion (<see
    /// cref="StreamingOptions.RecheckSeconds"/>, at most 15), the gateway's 30 s are well under the promised 60 seconds.
    /// </summary>
    public static readonly Caching Immutable = new("public, max-age=31536000, immutable", "30");

    /// <summary>For playlists and images, which must follow a new version within seconds.</summary>
    public static readonly Caching Short = new("public, max-age=5", "5");

    /// <summary>
    /// For playlists that grow by segments of several seconds. Players ask for them less often than once a second, so a copy of this age
    /// never takes a player back.
    /// </summary>
    public static readonly Caching Growing = new("public, max-age=1", "1");

    /// <summary>
    /// How long a replica without the database still trusts who may watch a live stream, or an unfinished or changed video. With the
    /// gateway's 30 s, this is under the promised 60.
    /// </summary>
    public static readonly TimeSpan UncheckedFor = TimeSpan.FromSeconds(25);

    /// <summary>For answers to a playback token: no cache may show them to anyone else, or after the token has expired.</summary>
    private static readonly Caching _private = new("private, no-store", "0");

    /// <param name="grant">Set if the client could see the answer only with a playback token.</param>
    public Caching For(PlaybackGrant? grant) => grant is null ? this : _private;

    public void WriteTo(IHeaderDictionary headers)
    {
        headers.CacheControl = Clients;
        headers["X-Accel-Expires"] = GatewaySeconds;
    }
}
