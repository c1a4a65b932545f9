using Microsoft.AspNetCore.Mvc;

namespace VideoPlatform.Management.Videos;

/// <summary>The parameters that choose the videos of <c>GET /api/v1/videos</c>.</summary>
internal sealed record VideoListQuery(
    [FromQuery(Name = "q")] string? Search,
    [FromQuery(Name = "scope")] string? Scope,
    [FromQuery(Name = "status")] string? Status,
    [FromQuery(Name = "visibility")] string? Visibility,
    [FromQuery(Name = "tag")] string[]? Tags,
    [FromQuery(Name = "created_after")] string? CreatedAfter,
    [FromQuery(Name = "created_before")] string? CreatedBefore,
    [FromQuery(Name = "playlist_id")] string? PlaylistId,
    [FromQuery(Name = "video_ids")] string? VideoIds,
    [FromQuery(Name = "role")] string? Role,
    [FromQuery(Name = "through")] string? Through
)
{
    public const string Own = "own",
        OwnAndPublic = "own_and_public",
        Shared = "shared",
        Findable = "findable";

    private const int MaxIds = 100;

    /// <returns>The problem with the parameters, or <see langword="null"/> if they are valid.</returns>
    public ProblemResult? Read(Guid? ownerId, VideoOrder order, out VideoFilter filter)
    {
        var states = Array.FindAll(VideoLifecycle.VisibleNames, name =>
            string.IsNullOrEmpty(Status) || VideoLifecycle.StatusOf(VideoLifecycle.Table.Parse(name)) == Status
        );
        filter = new(ownerId, states, order);
        if (states.Length == 0)
        {
            return Problems.InvalidField.ToResult("status must be pending, processing, ready, failed or deleted.");
        }

        if (Scope is not (null or "" or Own or Shared) && (Scope is not (OwnAndPublic or Findable) || order == VideoOrder.Updated))
        {
            return Problems.InvalidField.ToResult(
                "scope must be own, shared, own_and_public or findable. Only the first two can be sorted by -updated_at."
            );
        }

        if (
            (Scope, Role, Through)
            is not ((_, null or "", null or "") or (Shared, null or "" or "editor", null or "" or "video" or "course"))
        )
        {
            return Problems.InvalidField.ToResult("role must be editor, and through video or course. Both need scope=shared.");
        }

        var ids = VideoIds?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        if (ids is not null && (ids.Length > MaxIds || !Array.TrueForAll(ids, id => Guid.TryParse(id, out _))))
        {
            return Problems.InvalidField.ToResult($"video_ids must be up to {MaxIds} ids, separated by commas.");
        }

        filter = filter with { Ids = ids?.Select(Guid.Parse).ToArray() };
        return VideoSearch.Read(filter, Search, Visibility, Tags, CreatedAfter, CreatedBefore, out filter);
    }

    /// <summary>A program with an API key, or with a filter that only owners have, expects videos that it can manage.</summary>
    public string ScopeFor(Caller caller, VideoFilter filter) =>
        !string.IsNullOrEmpty(Scope) ? Scope
        : caller is { IsAdmin: false, LoginId: not null }
        && string.IsNullOrEmpty(Status)
        && filter is { Search: not null, Visibilities: [], Order: not VideoOrder.Updated }
            ? Findable
        : Own;
}
