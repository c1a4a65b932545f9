using System.Globalization;
using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Captions;

/// <param name="Id">The video's.</param>
/// <param name="Title">Its title, or else its file's name.</param>
/// <param name="Views">In the last 30 days.</param>
/// <param name="Reason">none, automatic, live (as an encoder sent them) or forced (only forced subtitles).</param>
/// <param name="Owner">Only for admins.</param>
public sealed record CaptionGapBody(Guid Id, string? Title, string Visibility, long Views, string Reason, AccountName? Owner);

public sealed record CaptionGapsBody(IReadOnlyList<CaptionGapBody> Videos, string? Next);

/// <summary><c>GET /api/v1/captions/needed</c>: the videos without reviewed captions.</summary>
internal static class CaptionGapRoute
{
    public static void MapCaptionGaps(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/api/v1/captions/needed", ListAsync)
            .RequireAuthorization()
            .Describe("listVideosNeedingCaptions", "List the account's videos without reviewed captions; an admin gets all")
            .Note("Only videos that are ready and have audio. The most watched of the last 30 days come first, then the newest.")
            .Query("owner", "For admins: only the videos of the account with this id or email address.")
            .Query("after", "The `next` of the previous page. Default: the first page.")
            .Reads(Parameters.Limit)
            .Returns<CaptionGapsBody>(200, "A page of videos.")
            .WithExample($$"""{"videos":[{"id":"{{Example.Video}}","title":"Cells","visibility":"public","views":41,"reason":"none"}]}""");

    private static async Task<IResult> ListAsync(
        HttpResponse response,
        Caller caller,
        CaptionGaps gaps,
        AccountNames names,
        string? owner,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, PositionOf, out var page, out var position) is { } refusal)
        {
            return refusal;
        }

        var ownerId = await names.OwnerAsync(caller, owner, response, ct);
        var (shown, next) = page.Cut(await gaps.ListAsync(ownerId, position, page.Asked, ct), gap => $"{gap.VideoId}~{gap.Views}");
        var nameOf = await names.ReadAsync(caller.OnlyOwner is null ? shown.Select(gap => gap.OwnerId) : [], ct);
        var bodies = shown.Select(gap => new CaptionGapBody(
            gap.VideoId,
            gap.Title,
            gap.Visibility,
            gap.Views,
            gap.Reason,
            nameOf(gap.OwnerId)
        ));
        return PlainJson.Answer(new CaptionGapsBody([.. bodies], next), CaptionJson.Default.CaptionGapsBody);
    }

    private static (long Views, Guid Id)? PositionOf(string after) =>
        after.Split('~') is [var video, var count]
        && Guid.TryParseExact(video, "D", out var id)
        && long.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var views)
            ? (views, id)
            : null;
}
