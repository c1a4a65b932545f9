using Lifecycle.Store.Analytics;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Moderation;

namespace VideoPlatform.Management.Videos;

/// <summary>Makes the response for a page of videos. Each kind of fact is read once for the whole page.</summary>
internal sealed record VideoListBodies(
    Caller Caller,
    HttpRequest Request,
    SpokenMoments Spoken,
    ListTokens Tokens,
    AccountNames Names,
    AuthorStore Authors,
    ViewingStore Viewing,
    SharedVideos Shared
)
{
    public async Task<VideosBody> OfAsync(ScopedVideos page, SearchQuery? search, bool hasViews, CancellationToken ct)
    {
        var (principal, shown) = (Caller.PrincipalOf(Caller), page.Shown);
        var owners = shown.Select(video => video.OwnerId).ToList();
        var ownerOf = await Names.ReadAsync(Caller.OnlyOwner is null ? owners : [], ct);
        var authorOf = await Authors.FindAllAsync(page.Scope is VideoListQuery.Shared or VideoListQuery.Findable ? owners : [], ct);
        var momentsOf = await MomentBody.FindAsync(Spoken, shown, search, Request, ct);
        var queries = await Tokens.SignAsync(principal, shown, page.Roles, ct);
        var views = hasViews ? await Viewing.ViewsAsync([.. shown.Select(video => video.Id)], ct) : null;
        var shared = hasViews ? await Shared.AmongAsync([.. shown.Select(video => video.Id)], ct) : [];
        return new([.. shown.Select(BodyOf)], page.Next) { Total = page.Total };

        VideoBody BodyOf(VideoDetails video)
        {
            var body = VideoBody.Of(video, Request, queries.GetValueOrDefault(video.Id, ""));
            var isForeign = page.Scope != VideoListQuery.Own && video.OwnerId != Caller.UserId;
            var viewer = principal with { Role = page.Roles.GetValueOrDefault(video.Id) };
            return (isForeign ? PublicVideoBody.Of(body).ToListed(video.Fields.Visibility) : body) with
            {
                Role = viewer.RoleFor(video.Resource),
                Owner = ownerOf(video.OwnerId),
                Author = authorOf(video.OwnerId),
                Views = viewer.May(AccessAction.Edit, video.Resource) ? views?.GetValueOrDefault(video.Id) : null,
                IsShared = viewer.May(AccessAction.Manage, video.Resource) && shared.Contains(video.Id) ? true : null,
                Moments = momentsOf(video.Id),
                Highlight = search is null ? null : Highlighting.Of(video, search),
            };
        }
    }
}
