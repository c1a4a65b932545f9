using System.Collections.Frozen;
using Lifecycle.Store.Playback;
using Lifecycle.Store.Playlists;
using static VideoPlatform.Management.Videos.VideoListQuery;

namespace VideoPlatform.Management.Videos;

/// <summary>A page of a list of videos.</summary>
/// <param name="Roles">The caller's, for those that a grant opens.</param>
internal sealed record ScopedVideos(
    string Scope,
    IReadOnlyList<VideoDetails> Shown,
    string? Next,
    long Total,
    IReadOnlyDictionary<Guid, GrantRole?> Roles
);

/// <summary>Finds a playlist, without this folder using the one that uses it.</summary>
internal delegate Task<VideoPlaylist?> PlaylistFinder(Guid id, CancellationToken ct);

/// <summary>Finds the videos of each scope: the caller's own, those that grants open, and those that everyone finds.</summary>
internal sealed record VideoScopes(Caller Caller, VideoLists Videos, GrantedRoles Grants, PlaylistFinder FindPlaylist)
{
    private Principal Principal => Caller.PrincipalOf(Caller);

    /// <returns>Null if the query names a playlist that the caller cannot open.</returns>
    public async Task<ScopedVideos?> ListAsync(VideoListQuery query, VideoFilter all, ListPage page, CancellationToken ct)
    {
        if ((string.IsNullOrEmpty(query.PlaylistId) ? all : await InPlaylistAsync(all, query.PlaylistId, ct)) is not { } filter)
        {
            return null;
        }

        var scope = query.ScopeFor(Caller, filter);
        var roles = scope is Shared or Findable ? await RolesAsync(filter, query.Through, ct) : FrozenDictionary<Guid, GrantRole?>.Empty;
        var action = string.IsNullOrEmpty(query.Role) ? AccessAction.Find : AccessAction.Edit;
        var allowed = roles.Where(each => (Principal.Anonymous with { Role = each.Value }).May(action, new(null, Visibility.Private)));
        var granted = filter.Among(allowed.Select(each => each.Key)) with { OwnerId = null, ExceptOwnerId = Caller.UserId };
        var found = await (
            scope is Own or Shared
                ? Videos.ListAsync(scope == Own ? filter : granted, page.After, page.Asked, ct)
                : Videos.ListWithPublicAsync(filter, Principal, page.After, page.Asked, ct)
        );
        found = scope == Findable ? await Videos.AddGrantedAsync(found, granted, Principal, page.After, page.Asked, ct) : found;

        // A single page has all videos, unless it has the best of many.
        var (shown, next) = page.Cut(found.Videos);
        var hasAll = page is { After: null, Order: not VideoOrder.Relevance } && next is null;
        return new(scope, shown, next, hasAll ? shown.Count : found.Total ?? await Videos.CountAsync(filter, ct), roles);
    }

    private async Task<VideoFilter?> InPlaylistAsync(VideoFilter filter, string playlistId, CancellationToken ct) =>
        Guid.TryParseExact(playlistId, "D", out var id)
        && await FindPlaylist(id, ct) is { } playlist
        && (await Grants.ForPlaylistAsync(Principal, playlist.Resource, ct)).May(AccessAction.Watch, playlist.Resource)
            ? filter with
            {
                Ids = [.. filter.Ids?.Intersect(playlist.VisibleIds) ?? playlist.VisibleIds],
            }
            : null;

    private async Task<IReadOnlyDictionary<Guid, GrantRole?>> RolesAsync(VideoFilter filter, string? through, CancellationToken ct)
    {
        var direct = string.IsNullOrEmpty(through) ? [] : await Videos.GrantedDirectlyAsync(Caller.UserId, ct);
        var ids = through == "video" ? direct : filter.Ids;
        var roles = await (ids is null ? Videos.GrantedAsync(Principal, ct) : Grants.OfVideosAsync(Principal, [.. ids], ct));
        return through == "course" ? roles.ExceptBy(direct, each => each.Key).ToDictionary() : roles;
    }
}
