using Lifecycle.Store.Live;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary>What a channel shows to an account with which it is shared.</summary>
internal static class SharedChannelRoute
{
    public static void MapSharedChannel(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/api/v1/public/channels/{channelId}", GetAsync)
            .RequireAuthorization()
            .Describe("getSharedChannel", "A channel that is shared with the account, with playback tokens")
            .Returns<SharedChannelBody>(200, "The channel and its recordings.")
            .WithExample("""{"id":"ch_5d207a8fa1c46e9b","title":"Sunday match","token":"TOKEN","recordings":[],"role":"viewer"}""");

    private static async Task<IResult> GetAsync(
        string channelId,
        Caller caller,
        HttpRequest request,
        ChannelStore channels,
        ListTokens tokens,
        PlaybackSigner signer,
        CancellationToken ct
    )
    {
        if (
            await channels.FindForAsync(channelId, Caller.PrincipalOf(caller), ct) is not (var channel, { Role: { } role } viewer)
            || tokens.ClaimsOf(viewer, channel.Resource) is not { } claims
        )
        {
            return Problems.UnknownChannel.ToResult();
        }

        var videos = await channels.RecordingsAsync(channel, ct);
        SharedChannelBody body = new(
            channel.Id,
            channel.Settings.Title,
            await signer.SignAsync(channel.OwnerId, claims, ct),
            PublicPlaylistRoutes.Watchable(videos, await tokens.SignAsync(viewer, videos, ct), request),
            role.Name()
        );
        request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(body, ShareLinkJson.Default.SharedChannelBody);
    }
}
