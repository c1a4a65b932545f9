using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Videos;

/// <summary><c>GET /api/v1/videos</c>: lists and searches an account's videos.</summary>
internal static class VideoListRoute
{
    internal static readonly ParameterDoc Search = new(
        "q",
        "query",
        "Words in title, description, tags, captions and your own file names, regardless of case, accents and plural. "
            + "`\"a phrase\"`, `or` and `-without` work as in web search engines. "
            + "The last word can be incomplete, unless it is in quotes."
    );

    internal static readonly ParameterDoc Tag = new(
        "tag",
        "query",
        "Only videos with this tag. Can be repeated: then they have all of the tags.",
        typeof(string[])
    );

    public static void MapVideoList(this RouteGroupBuilder videos) =>
        videos
            .MapGet("/", ListAsync)
            .Describe("listVideos", "List the account's videos; an admin gets all videos")
            .Note("The addresses of the account's private videos contain a playback token, which is valid for four hours.")
            .Note("So do those of internal videos. With a login's token, `own_and_public` includes those of other accounts.")
            .Reads(Search)
            .Query("owner", "For admins: only the videos of the account with this id or email address.")
            .Query(
                "scope",
                "Default: `own`, and all videos for an admin. A user's search with a login token defaults to `findable`, "
                    + "unless it has `status`, `visibility` or `sort=-updated_at`. "
                    + "`shared` has the videos that grants open, and `findable` adds them to `own_and_public`.",
                [VideoListQuery.Own, VideoListQuery.OwnAndPublic, VideoListQuery.Shared, VideoListQuery.Findable]
            )
            .Query("role", "With `scope=shared`: only videos that the account can edit.", ["editor"])
            .Query("through", "With `scope=shared`: only videos with a grant of their own, or only the others.", ["video", "course"])
            .Query("playlist_id", "Only videos in this playlist.")
            .Query("video_ids", "Only these videos: up to 100 ids, separated by commas.")
            .Query<bool>("views", "Adds `views` to the videos that the account can edit, and `is_shared` to its own.")
            .Query(
                "status",
                "Only videos with this status. `deleted` lists those that can be restored, `taken_down` those that an admin removed. "
                    + "Both ignore `sort` and all filters but `owner`.",
                ["pending", "processing", "ready", "failed", DeletionRoutes.Deleted, DeletionRoutes.TakenDown]
            )
            .Query("visibility", "Only videos with this visibility.", [.. VisibilityNames.All])
            .Reads(Tag)
            .Query<DateTimeOffset>("created_after", "Only videos that are newer.")
            .Query<DateTimeOffset>("created_before", "Only videos that are older.")
            .Query(
                "sort",
                "Default: `-created_at`, the newest first. `relevance` needs `q`.",
                ["-created_at", "created_at", "title", "-updated_at", "relevance"]
            )
            .Query("after", "The `next` of the previous page, with the same `sort`. Default: the first page.")
            .Reads(Parameters.Limit)
            .Returns<VideosBody>(200, "A page of videos.", $$"""{"videos":[{{VideoExamples.Video}}],{{Example.Next}},"total":21}""")
            .Fails(Problems.UnknownPlaylist);

    private static async Task<IResult> ListAsync(
        HttpRequest request,
        Caller caller,
        [AsParameters] VideoListQuery query,
        [AsParameters] VideoScopes scopes,
        [AsParameters] VideoListBodies bodies,
        VideoStore store,
        AccountNames names,
        string? owner,
        bool? views,
        string? sort,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        var ownerId = await names.OwnerAsync(caller, owner, request.HttpContext.Response, ct);
        if (query.Status is DeletionRoutes.Deleted or DeletionRoutes.TakenDown)
        {
            foreach (var name in request.Query.Keys.Except(["status", "owner", "after", "limit"]))
            {
                request.HttpContext.Response.ReportIgnored(name);
            }

            return await DeletionRoutes.ListAsync(request, caller, store, names, ownerId, query.Status, after, limit, ct);
        }

        if (ListPage.Read(after, limit, sort, out var page) is { } refusal)
        {
            return refusal;
        }

        if (query.Read(string.IsNullOrEmpty(query.Scope) ? ownerId : ownerId ?? caller.UserId, page.Order, out var filter) is { } invalid)
        {
            return invalid;
        }

        request.HttpContext.Response.Headers.CacheControl = "no-store"; // because of the tokens
        return await scopes.ListAsync(query, filter, page, ct) is { } found
            ? PlainJson.Answer(await bodies.OfAsync(found, filter.Search, views == true, ct), VideoJson.Default.VideosBody)
            : Problems.UnknownPlaylist.ToResult();
    }
}
