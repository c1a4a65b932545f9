using Lifecycle.Store.Live;
using Lifecycle.Store.Playback;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Editing;

/// <summary>A channel's poster. Live.Api has the channel's other routes, but no ffmpeg.</summary>
internal static class ChannelPosterRoutes
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Channel posters", "The image that a channel shows while nothing is on air, and in link previews.");
        routes
            .MapGet("/api/v1/public/channels/{channelId}/poster", GetAsync)
            .AllowAnonymous()
            .Describe("getChannelPoster", "Get a channel's poster")
            .Query<string>("token", "A playback token, if the channel is private.")
            .Returns(200, "A JPEG.", new("image/jpeg"));
        var own = routes.MapGroup("/api/v1/channels/{channelId}").RequireAuthorization();
        own.MapPut("/poster", PutAsync)
            .TakesLargeBodies()
            .Describe("uploadChannelPoster", "Use an image as a channel's poster")
            .Note(PosterMaker.ImageRule)
            .Takes(new("application/octet-stream"))
            .Returns(204, "It is stored. The channel's `posterUrl` has changed.")
            .Fails(Problems.TooLarge, Problems.NotImage);
        own.MapDelete("/poster", DeleteAsync).Describe("deleteChannelPoster", "Remove a channel's poster").Returns(204, "It has none.");
    }

    private static async Task<IResult> GetAsync(
        string channelId,
        HttpContext http,
        Caller? caller,
        ChannelStore channels,
        PlaybackAccess access,
        CancellationToken ct
    )
    {
        if (
            await channels.FindForAsync(channelId, Caller.PrincipalOf(caller), ct) is not var (channel, viewer)
            || await access.WatchAsync(channel.Resource, http.Request, ct, viewer) is null
            || await channels.PosterAsync(channelId, ct) is not { } jpeg
        )
        {
            return Problems.UnknownChannel.ToResult("The channel does not exist, is private, or has no poster.");
        }

        http.Response.Headers.CacheControl = "private, max-age=3600";
        return Results.Bytes(jpeg, "image/jpeg");
    }

    private static async Task<IResult> PutAsync(
        string channelId,
        HttpRequest request,
        Caller caller,
        ChannelStore channels,
        PosterMaker maker,
        CancellationToken ct
    )
    {
        using var place = maker.Requests.TryEnter(ClientKey.Of(caller));
        var refusal = place is null
            ? Problems.TooManyRequests.ToResult()
            : (await channels.RequireAsync(channelId, caller, AccessAction.Edit, ct)).Refusal
                ?? await maker.FromImageAsync(request, StoreAsync, ct);
        return refusal ?? Results.NoContent();

        async Task<ProblemResult?> StoreAsync(byte[] jpeg) =>
            await channels.SetPosterAsync(channelId, jpeg, ct) is null ? Problems.UnknownChannel.ToResult() : null;
    }

    private static async Task<IResult> DeleteAsync(string channelId, Caller caller, ChannelStore channels, CancellationToken ct) =>
        (await channels.RequireAsync(channelId, caller, AccessAction.Edit, ct)).Refusal
        ?? (await channels.SetPosterAsync(channelId, null, ct) is null ? Problems.UnknownChannel.ToResult() : Results.NoContent());
}
