using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Moderation;
using Lifecycle.Store.Transcripts;
using Microsoft.AspNetCore.Mvc;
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

    private const string Own = "own",
        OwnAndPublic = "own_and_public";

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
                "Default: `own`, and all videos for an admin. A user's search with a login token defaults to `own_and_public`, "
                    + "unless it has `status`, `visibility` or `sort=-updated_at`.",
                [Own, OwnAndPublic]
            )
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
            .Returns<VideosBody>(200, "A page of videos.", $$"""{"videos":[{{VideoExamples.Video}}],{{Example.Next}},"total":21}""");

    private static async Task<IResult> ListAsync(
        HttpRequest request,
        Caller caller,
        VideoLists videos,
        SpokenMoments spoken,
        VideoStore store,
        ListTokens tokens,
        AccountNames names,
        string? owner,
        string? q,
        string? scope,
        string? status,
        string? visibility,
        string[]? tag,
        [FromQuery(Name = "created_after")] string? createdAfter,
        [FromQuery(Name = "created_before")] string? createdBefore,
        string? sort,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (owner is not null && !caller.IsAdmin)
        {
            request.HttpContext.Response.ReportIgnored(nameof(owner));
        }

        var ownerId = caller.IsAdmin ? await names.ResolveAsync(owner, ct) : caller.UserId;
        if (status is DeletionRoutes.Deleted or DeletionRoutes.TakenDown)
        {
            foreach (var name in request.Query.Keys.Except(["status", "owner", "after", "limit"]))
            {
                request.HttpContext.Response.ReportIgnored(name);
            }

            return await DeletionRoutes.ListAsync(request, caller, store, names, ownerId, status, after, limit, ct);
        }

        if (ListPage.Read(after, limit, sort, out var page) is { } refusal)
        {
            return refusal;
        }

        string[] states =
        [
            .. VideoLifecycle.VisibleNames.Where(name =>
                string.IsNullOrEmpty(status) || VideoLifecycle.StatusOf(VideoLifecycle.Table.Parse(name)) == status
            ),
        ];
        if (states.Length == 0)
        {
            return Problems.InvalidField.ToResult("status must be pending, processing, ready, failed or deleted.");
        }

        if (scope is not (null or "" or Own or OwnAndPublic) || (scope == OwnAndPublic && page.Order == VideoOrder.Updated))
        {
            return Problems.InvalidField.ToResult("scope must be own or own_and_public. Only own videos can be sorted by -updated_at.");
        }

        VideoFilter filter = new(string.IsNullOrEmpty(scope) ? ownerId : ownerId ?? caller.UserId, states, page.Order);
        if (VideoSearch.Read(filter, q, visibility, tag, createdAfter, createdBefore, out filter) is { } invalid)
        {
            return invalid;
        }

        // A program with an API key, or with a filter that only owners have, expects videos that it can manage.
        var hasPublic = string.IsNullOrEmpty(scope)
            ? caller is { IsAdmin: false, LoginId: not null }
                && string.IsNullOrEmpty(status)
                && filter is { Search: not null, Visibilities: [], Order: not VideoOrder.Updated }
            : scope == OwnAndPublic;
        var found = await (
            hasPublic
                ? videos.ListWithPublicAsync(filter, Caller.PrincipalOf(caller), page.After, page.Asked, ct)
                : videos.ListAsync(filter, page.After, page.Asked, ct)
        );
        var (shown, next) = page.Cut(found.Videos);
        var ownerOf = await names.ReadAsync(caller.IsAdmin ? shown.Select(video => video.OwnerId) : [], ct);
        var momentsOf = await MomentBody.FindAsync(spoken, shown, filter.Search, request, ct);
        var queries = await tokens.SignAsync(Caller.PrincipalOf(caller), shown, ct);
        request.HttpContext.Response.Headers.CacheControl = "no-store"; // because of the tokens
        return PlainJson.Answer(
            new VideosBody(
                [
                    .. shown.Select(video =>
                        (
                            hasPublic && video.OwnerId != caller.UserId
                                ? PublicVideoBody
                                    .Of(VideoBody.Of(video, request, queries.GetValueOrDefault(video.Id, "")))
                                    .ToListed(video.Fields.Visibility)
                                : VideoBody.Of(video, request, queries.GetValueOrDefault(video.Id, ""))
                        ) with
                        {
                            Owner = ownerOf(video.OwnerId),
                            Moments = momentsOf(video.Id),
                            Highlight = filter.Search is { } search ? Highlighting.Of(video, search) : null,
                        }
                    ),
                ],
                next
            )
            {
                // A single page has all videos, unless it has the best of many.
                Total =
                    page is { After: null, Order: not VideoOrder.Relevance } && next is null
                        ? shown.Count
                        : found.Total ?? await videos.CountAsync(filter, ct),
            },
            VideoJson.Default.VideosBody
        );
    }
}
