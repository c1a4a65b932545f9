using Lifecycle.Store.Playback;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Playlists;

/// <summary><c>/api/v1/public/playlists</c>: what a playlist shows to a viewer.</summary>
internal static class PublicPlaylistRoutes
{
    public const string BodyExample = $$"""{"id":"{{Example.Entry}}","title":"Biology 101","description":"","videos":[]}""";

    public static void MapPublicPlaylists(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/api/v1/public/playlists/{playlistId}", GetAsync)
            .AllowAnonymous()
            .Describe("getPublicPlaylist", "A public or unlisted playlist, with the videos that the viewer can watch")
            .Note("With a login's token, also what is internal, the account's own or shared with it, with playback tokens.")
            .Reads(CourseSearch.Parameter)
            .Fails(Problems.InvalidField)
            .Returns<PublicPlaylistBody>(200, "The playlist.", BodyExample);

    /// <summary>Leaves out failed videos, and those that need a token which the viewer did not get.</summary>
    /// <param name="queries">The ends of the addresses, <c>?token=...</c>.</param>
    public static IReadOnlyList<PublicVideoBody> Watchable(
        IEnumerable<VideoDetails> videos,
        IReadOnlyDictionary<Guid, string> queries,
        HttpRequest request
    ) =>
        [
            .. from video in videos
            let query = queries.GetValueOrDefault(video.Id)
            where video.State != VideoState.Failed && (query is not null || Principal.Anonymous.May(AccessAction.Watch, video.Resource))
            select PublicVideoBody.Of(VideoBody.Of(video, request, query ?? "")),
        ];

    private static async Task<IResult> GetAsync(
        string playlistId,
        Caller? caller,
        HttpRequest request,
        PlaylistStore playlists,
        AuthorStore authors,
        GrantedRoles roles,
        ListTokens tokens,
        [AsParameters] CourseSearch search,
        CancellationToken ct
    )
    {
        if (search.Check() is { } invalid)
        {
            return invalid;
        }

        if (
            !Guid.TryParseExact(playlistId, "D", out var id)
            || await playlists.FindAsync(id, ct) is not { } playlist
            || await roles.ForPlaylistAsync(Caller.VisitorOf(caller), playlist.Resource, ct) is not { } visitor
            || !visitor.May(AccessAction.Watch, playlist.Resource)
        )
        {
            return Problems.UnknownPlaylist.ToResult();
        }

        var videos = await playlists.VideosAsync(playlist, ct);
        PublicPlaylistBody body = new(
            id,
            playlist.Title,
            playlist.Description,
            await authors.FindAsync(playlist.OwnerId, ct),
            await search.NarrowAsync(Watchable(videos, await tokens.SignAsync(visitor, videos, ct), request), ct),
            visitor.May(AccessAction.Edit, playlist.Resource) ? true : null
        );
        request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(body, PlaylistJson.Default.PublicPlaylistBody);
    }
}
