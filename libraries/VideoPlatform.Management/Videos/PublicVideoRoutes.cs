using Lifecycle.Contracts.Media;
using Lifecycle.Store.Slides;
using VideoPlatform.Management.Chapters;

namespace VideoPlatform.Management.Videos;

/// <summary>What everyone can see of a video.</summary>
/// <param name="Duration">Seconds.</param>
/// <param name="Status">pending, processing, ready or failed.</param>
/// <param name="Poster">The address of a picture, once the video is ready.</param>
/// <param name="Storyboard">The address of a WebVTT file with preview pictures, once the video is ready.</param>
/// <param name="Playable">The address of a playlist that plays before the video is ready. Present while there is one.</param>
/// <param name="Seekable">The address of a playlist of the whole length, from the plan until the video is ready.</param>
public sealed record PublicVideoBody(
    Guid Id,
    string Title,
    string Description,
    IReadOnlyList<string> Tags,
    string? Language,
    string Status,
    double? Duration,
    int? Width,
    int? Height,
    DateTimeOffset CreatedAt,
    DateTimeOffset? ReadyAt,
    PlaybackAddresses Playback,
    string? Poster,
    string? Storyboard,
    string? Playable,
    string? Seekable
)
{
    /// <summary>When the video first appeared, if that was elsewhere.</summary>
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary>Absent unless the owner has a display name, and in playlists and an API key's lists.</summary>
    public Author? Author { get; init; }

    /// <summary>In order; `start` is in seconds. Absent in lists.</summary>
    public IReadOnlyList<VideoChapter>? Chapters { get; init; }

    /// <summary>Those that were approved, in order. Absent in lists, and if there are none.</summary>
    public IReadOnlyList<SlideLink>? Slides { get; init; }

    /// <summary>Seconds to add to the description's timestamps, if the video was trimmed after they were written.</summary>
    public double? DescriptionShift { get; init; }

    /// <summary>Present if cuts have moved the description's timestamps. `description_shift` holds before the first entry.</summary>
    public IReadOnlyList<TimestampShift>? DescriptionShifts { get; init; }

    /// <summary>Present once the video is ready, if it has any.</summary>
    public IReadOnlyList<CaptionLink>? Captions { get; init; }

    /// <summary>Timed texts that say what the video shows, for a player to speak. Present like `captions`.</summary>
    public IReadOnlyList<CaptionLink>? Descriptions { get; init; }

    /// <summary>Only in the results of a search, if its words are spoken in the video or stand on its slides.</summary>
    public IReadOnlyList<MomentBody>? Moments { get; init; }

    /// <summary>viewer or editor, if it is shared with the caller. Absent for the owner and for admins.</summary>
    public string? Role { get; init; }

    /// <summary>True if the caller is its owner. Otherwise absent, and in lists.</summary>
    public bool? Owned { get; init; }

    /// <summary>True while it has only its smallest rendition. Otherwise absent.</summary>
    public bool? IsArchived { get; init; }

    internal static PublicVideoBody Of(VideoBody video) =>
        new(
            video.Id,
            video.Title,
            video.Description,
            video.Tags,
            video.Language,
            video.Status,
            video.Duration,
            video.Width,
            video.Height,
            video.CreatedAt,
            video.ReadyAt,
            video.Playback,
            video.Poster,
            video.Storyboard,
            video.Playable,
            video.Seekable
        )
        {
            IsArchived = video.IsArchived,
            Captions = video.Captions,
            Descriptions = video.Descriptions,
            OriginalDate = video.OriginalDate,
        };

    /// <summary>Returns another account's video for a list of the caller's. It is made of public fields alone.</summary>
    internal VideoBody ToListed(Visibility visibility) =>
        new(Id, null, null, Duration, Width, Height, null, null, Status, null, null, CreatedAt, ReadyAt ?? CreatedAt, null)
        {
            Title = Title,
            Description = Description,
            Tags = Tags,
            Language = Language,
            Metadata = [],
            Visibility = visibility.Name(),
            ReadyAt = ReadyAt,
            OriginalDate = OriginalDate,
            Playback = Playback,
            Poster = Poster,
            Storyboard = Storyboard,
            Captions = Captions,
            Descriptions = Descriptions,
            Downloads = [],
            Owned = false,
        };
}

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record PublicVideosBody(IReadOnlyList<PublicVideoBody> Videos, string? Next);

/// <summary><c>/api/v1/public/videos</c>: what videos show to everyone, without an account.</summary>
internal static class PublicVideoRoutes
{
    private const string VideoExample =
        $$"""{{{VideoExamples.PublicFacts}},"status":"ready","created_at":"2025-01-17T09:55:00Z","ready_at":"2025-01-17T10:30:00Z"}""";

    public static void MapPublicVideos(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Public videos", "What videos show to everyone, without an account.");
        routes
            .MapGet("/api/v1/public/videos", ListAsync)
            .AllowAnonymous()
            .Describe("listPublicVideos", "List the videos that can be played and are public, newest first")
            .Note("With a login's token, the list also has internal videos, with playback tokens in their addresses.")
            .Reads(VideoListRoute.Search, VideoListRoute.Tag)
            .Reads(Parameters.Paging)
            .Returns<PublicVideosBody>(200, "A page of videos.", $$"""{"videos":[{{VideoExample}}],{{Example.Next}}}""");
        routes
            .MapGet("/api/v1/public/videos/{videoId}", GetAsync)
            .AllowAnonymous()
            .Describe("getPublicVideo", "A public or unlisted video, or a private one with a playback token")
            .Note("With a credential, also a video that is internal or shared with the account. Its addresses then contain a token.")
            .Query("token", "A playback token, which the addresses in the answer then contain.")
            .Returns<PublicVideoBody>(200, "The video.", VideoExample);
    }

    /// <summary>Lists the videos that can be played and that their owners have made public.</summary>
    private static async Task<IResult> ListAsync(
        HttpRequest request,
        Caller? caller,
        VideoLists videos,
        SpokenMoments spoken,
        AuthorStore authors,
        ListTokens tokens,
        string? q,
        string[]? tag,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (ListPage.Read(after, limit, null, out var page) is { } refusal)
        {
            return refusal;
        }

        VideoFilter ready = new(null, [VideoLifecycle.Table.NameOf(VideoState.Ready)], page.Order);
        if (VideoSearch.Read(ready, q, null, tag, null, null, out var filter) is { } invalid)
        {
            return invalid;
        }

        var visitor = Caller.VisitorOf(caller);
        var (shown, next) = page.Cut((await videos.ListAsync(filter.FindableBy(visitor), page.After, page.Asked, ct)).Videos);
        var authorOf = await authors.FindAllAsync(caller is { LoginId: null } ? [] : shown.Select(video => video.OwnerId), ct);
        var momentsOf = await MomentBody.FindAsync(spoken, shown, filter.Search, request, ct);
        var queries = await tokens.SignAsync(visitor, shown, ct);
        if (visitor.IsSignedIn)
        {
            request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        }

        return PlainJson.Answer(
            new PublicVideosBody(
                [
                    .. shown.Select(video =>
                        PublicVideoBody.Of(VideoBody.Of(video, request, queries.GetValueOrDefault(video.Id, ""))) with
                        {
                            Author = authorOf(video.OwnerId),
                            Moments = momentsOf(video.Id),
                        }
                    ),
                ],
                next
            ),
            VideoJson.Default.PublicVideosBody
        );
    }

    private static async Task<IResult> GetAsync(
        string videoId,
        HttpRequest request,
        Caller? caller,
        WatchableVideos videos,
        AuthorStore authors,
        ChapterReader reader,
        SlideStore slides,
        CancellationToken ct
    )
    {
        if (await videos.FindAsync(videoId, caller, request, ct) is not var (video, query, role))
        {
            return Problems.UnknownVideo.ToResult();
        }

        var isOwn = caller is not null && caller.UserId == video.OwnerId;
        if (query.Length > 0 || role is not null || isOwn)
        {
            request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        }

        var body = PublicVideoBody.Of(VideoBody.Of(video, request, query)) with { Role = role, Owned = isOwn ? true : null };
        var chapters = await reader.ReadAsync(video, body.Duration, ct);
        body = body with { Author = await authors.FindAsync(video.OwnerId, ct), Chapters = chapters.Chapters };
        body = body with { DescriptionShift = chapters.DescriptionShift, DescriptionShifts = chapters.DescriptionShifts };
        body = body with { Slides = SlideLink.AllOf(await slides.ListAsync(video.Id, ct), video.Id, request, query) };
        return PlainJson.Answer(body, VideoJson.Default.PublicVideoBody);
    }
}
