using Lifecycle.Store.Moderation;
using Lifecycle.Store.Playlists;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Playlists;

/// <summary><c>/api/v1/playlists</c>.</summary>
internal static class PlaylistRoutes
{
    private const string BodyExample = $$"""
        {"id":"{{Example.Entry}}","title":"Biology 101","description":"","visibility":"private","video_ids":["{{Example.Video}}"],
         "url":"http://127.0.0.1:8080/playlists/{{Example.Entry}}","embed":"http://127.0.0.1:8080/embed/playlists/{{Example.Entry}}",
         "created_at":"2025-01-17T11:00:00Z","updated_at":"2025-01-17T11:00:00Z"}
        """;

    private static readonly string _idsRule = $"video_ids must be a list of up to {VideoPlaylist.MaxVideos} different ids of videos.";

    public static IServiceCollection AddPlaylists(this IServiceCollection services) =>
        services
            .AddSingleton<PlaylistStore>()
            .AddSingleton<PlaylistFinder>(provider => provider.GetRequiredService<PlaylistStore>().FindAsync)
            .AddBodies(PlaylistJson.Default);

    public static void MapPlaylists(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Playlists", "Ordered lists of an account's videos. docs/using/courses.md describes them.");
        var own = routes.MapGroup("/api/v1/playlists").RequireAuthorization();
        own.MapPost("/", CreateAsync)
            .Describe("createPlaylist", "Create a playlist")
            .Note("An account can have 1,000 playlists, of 200 videos each.")
            .Takes<PlaylistRequest>($$"""{"title":"Biology 101","visibility":"private","video_ids":["{{Example.Video}}"]}""")
            .Returns<PlaylistBody>(201, "The playlist.", BodyExample)
            .Fails(Problems.TooManyPlaylists);
        own.MapGet("/", ListAsync)
            .Describe("listPlaylists", "List the account's playlists")
            .Query("scope", "Default: `own`. `editable` adds those of which the account is an editor.", ["own", "editable"])
            .Query("owner", "For admins: the playlists of the account with this id or email address.")
            .Reads(Parameters.Paging)
            .Returns<PlaylistsBody>(200, "A page of playlists.", $$"""{"playlists":[{{BodyExample}}]}""");
        own.MapGet("/{playlistId}", GetAsync)
            .Describe("getPlaylist", "A playlist with its videos")
            .Returns<PlaylistBody>(200, "The playlist.", BodyExample);
        own.MapPatch("/{playlistId}", ChangeAsync)
            .Describe("changePlaylist", "Change a playlist's details or its whole order")
            .Takes<PlaylistRequest>("""{"visibility":"unlisted"}""")
            .Returns<PlaylistBody>(200, "The playlist.", BodyExample);
        own.MapDelete("/{playlistId}", DeleteAsync)
            .Describe("deletePlaylist", "Move a playlist to the trash, with its grants and share links")
            .Returns(204, "Deleted. Its videos stay.");
        own.MapPost("/{playlistId}/videos", PlaceAsync)
            .Describe("placePlaylistVideos", "Add videos to a playlist, or move them")
            .Takes<PlaylistVideosRequest>($$"""{"video_ids":["{{Example.Video}}"],"position":0}""")
            .Returns<PlaylistBody>(200, "The playlist.", BodyExample);
        own.MapDelete("/{playlistId}/videos/{videoId}", RemoveAsync)
            .Describe("removePlaylistVideo", "Remove a video from a playlist")
            .Returns(204, "The video is not in the playlist.");
        routes.MapPublicPlaylists();
    }

    private static async Task<IResult> CreateAsync(PlaylistRequest body, [AsParameters] OwnPlaylists own, CancellationToken ct)
    {
        var id = OrderedIds.Next();
        var refusal = Refuse(body with { Title = body.Title ?? "" })
            ?? OwnPlaylists.RefusalOf(await own.Store.CreateAsync(id, own.Caller.UserId, empty => Apply(body, empty), ct));
        return refusal ?? await own.ShowAsync($"{id}", Status201Created, ct);
    }

    private static async Task<IResult> ListAsync(
        [AsParameters] OwnPlaylists own,
        AccountNames names,
        string? scope,
        string? owner,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        if (scope is not (null or "" or "own" or "editable"))
        {
            return Problems.InvalidField.ToResult("scope must be own or editable.");
        }

        var ownerId = await names.OwnerAsync(own.Caller, owner, own.Request.HttpContext.Response, ct) ?? own.Caller.UserId;
        var found =
            scope == "editable"
                ? await own.Store.ListEditableAsync(ownerId, page.Below, page.Asked, ct)
                : await own.Store.ListAsync(ownerId, null, page.Below, page.Asked, ct);
        var (shown, next) = page.Cut(found, each => each.Id);
        var editor = Caller.PrincipalOf(own.Caller) with { Role = GrantRole.Editor };
        PlaylistsBody body = new([.. shown.Select(playlist => PlaylistBody.Of(playlist, editor, own.Request))], next);
        return PlainJson.Answer(body, PlaylistJson.Default.PlaylistsBody);
    }

    private static Task<IResult> GetAsync(string playlistId, [AsParameters] OwnPlaylists own, CancellationToken ct) =>
        own.ShowAsync(playlistId, Status200OK, ct);

    private static async Task<IResult> ChangeAsync(
        string playlistId,
        PlaylistRequest body,
        [AsParameters] OwnPlaylists own,
        CancellationToken ct
    ) => Refuse(body) ?? await own.ChangeAsync(playlistId, old => Apply(body, old), ct) ?? await GetAsync(playlistId, own, ct);

    private static async Task<IResult> DeleteAsync(string playlistId, [AsParameters] OwnPlaylists own, CancellationToken ct)
    {
        var (playlist, _, refusal) = await own.RequireAsync(playlistId, AccessAction.Manage, ct);
        if (playlist is null)
        {
            return refusal!;
        }

        await own.Store.DeleteAsync(playlist, ct);
        return TypedResults.NoContent();
    }

    private static async Task<IResult> PlaceAsync(
        string playlistId,
        PlaylistVideosRequest body,
        [AsParameters] OwnPlaylists own,
        CancellationToken ct
    ) =>
        IdsOf(body.VideoIds) is not { } ids ? Problems.InvalidField.ToResult(_idsRule)
        : body.Position < 0 ? Problems.InvalidField.ToResult("position must be 0 or more.")
        : await own.ChangeAsync(playlistId, old => old.With(ids, body.Position), ct) ?? await GetAsync(playlistId, own, ct);

    private static async Task<IResult> RemoveAsync(
        string playlistId,
        string videoId,
        [AsParameters] OwnPlaylists own,
        CancellationToken ct
    ) =>
        Guid.TryParse(videoId, out var id)
            ? await own.RemoveAsync(playlistId, id, ct) ?? TypedResults.NoContent()
            : Problems.UnknownVideo.ToResult();

    private static IResult? Refuse(PlaylistRequest body)
    {
        var detail =
            body.Title is not null && !VideoPatch.IsTitle(body.Title) ? VideoPatch.TitleRule
            : body.Description is not null && !VideoPatch.IsDescription(body.Description) ? VideoPatch.DescriptionRule
            : body.Visibility is not null && VisibilityNames.Find(body.Visibility) is null ? VideoPatch.VisibilityRule
            : body.VideoIds is not null && IdsOf(body.VideoIds) is null ? _idsRule
            : null;
        return detail is null ? null : Problems.InvalidField.ToResult(detail);
    }

    private static VideoPlaylist Apply(PlaylistRequest body, VideoPlaylist old) =>
        old with
        {
            Title = body.Title ?? old.Title,
            Description = body.Description ?? old.Description,
            Visibility = VisibilityNames.Find(body.Visibility) ?? old.Visibility,
            VideoIds = IdsOf(body.VideoIds) ?? old.VideoIds,
        };

    /// <returns>Null if the list is absent or invalid.</returns>
    private static Guid[]? IdsOf(IReadOnlyList<string?>? texts)
    {
        var ids = texts?.Where(text => Guid.TryParse(text, out _)).Select(text => Guid.Parse(text!)).Distinct().ToArray();
        return ids?.Length == texts?.Count && ids?.Length <= VideoPlaylist.MaxVideos ? ids : null;
    }
}
