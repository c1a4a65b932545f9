using Lifecycle.Store.Playback;
using Upload.Api.Uploads.Tokens;

namespace Upload.Api.Status;

/// <summary>Lets those follow a video who can watch it, and the client that uploaded it with an upload token.</summary>
internal sealed class StatusAccess(PlaybackAccess playback, GrantedRoles roles, UploadTokens uploads)
{
    /// <summary>For docs/administering/routes.tsv.</summary>
    public static RouteAccess Who { get; } = new("those who may watch the video, and its upload token");

    /// <param name="token">From the address, because the EventSource and WebSocket of a browser cannot send headers.</param>
    /// <returns>
    /// The end of the addresses with which this client can play the video: empty, or <c>?token=...</c>. Null if it cannot follow the video.
    /// </returns>
    public async ValueTask<string?> FindAsync(VideoStatus video, string? token, HttpContext context, CancellationToken ct)
    {
        var hasMade = await UploadTokenAccess.HasMadeAsync(uploads, token, video.VideoId, ct);
        var caller = Caller.PrincipalOf(Caller.Of(context.User)) with { KnowsSecret = hasMade };
        caller = await roles.ForVideoAsync(caller, video.Resource!, ct);
        return await playback.WatchAsync(video.Resource!, context.Request, ct, caller) is { } viewer ? viewer.Grant?.Query ?? "" : null;
    }
}
