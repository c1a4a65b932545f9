using Lifecycle.Store.Playback;
using Upload.Api.Uploads.Tokens;

namespace Upload.Api.Status;

/// <summary>
/// Decides who can follow a video: as in the External API contract, everyone who knows the id. A private video exists only for its owner,
/// for viewers with a playback token, and for the client that uploaded it with an upload token.
/// </summary>
internal sealed class StatusAccess(PlaybackAccess playback, UploadTokens uploads)
{
    /// <summary>For docs/administering/security.md.</summary>
    public static RouteAccess Who { get; } = new("anybody; of a private video only its owner, or with a token");

    /// <param name="token">From the address, because the EventSource and WebSocket of a browser cannot send headers.</param>
    /// <returns>
    /// The end of the addresses with which this client can play the video: empty, or <c>?token=...</c>. Null if it cannot follow the video.
    /// </returns>
    public async ValueTask<string?> FindAsync(VideoStatus video, string? token, HttpContext context, CancellationToken ct) =>
        video.Private is not { } media ? ""
        : await playback.FindAsync(media, token, context.Request, ct) is { } grant ? grant.Query
        : Caller.Of(context.User)?.MayUse(media.OwnerId) == true || await UploadTokenAccess.HasMadeAsync(uploads, token, video.VideoId, ct)
            ? ""
        : null;
}
