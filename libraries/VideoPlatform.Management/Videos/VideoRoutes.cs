using System.Text.Json.Nodes;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Edge;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Media;

namespace VideoPlatform.Management.Videos;

/// <summary>A video. Duration, picture size, codec and bit rate are present once the file has been analyzed.</summary>
/// <param name="Duration">Seconds.</param>
/// <param name="Bitrate">Average bit rate of the source file in bit/s.</param>
/// <param name="Status">pending, processing, ready or failed; deleted in the list of deleted videos.</param>
/// <param name="Edge">The copy on the chunk store's nodes: none, placing, ready or failed.</param>
public sealed record VideoBody(
    Guid Id,
    string? Filename,
    long? Size,
    double? Duration,
    int? Width,
    int? Height,
    string? Codec,
    long? Bitrate,
    string Status,
    string? Category,
    string? Reason,
    DateTimeOffset CreatedAt,
    DateTimeOffset UpdatedAt,
    string? Edge
)
{
    /// <summary>The name of the uploaded file until the owner sets a title.</summary>
    public required string Title { get; init; }

    public required string Description { get; init; }

    public required IReadOnlyList<string> Tags { get; init; }

    /// <summary>A BCP 47 tag, such as pt-BR.</summary>
    public string? Language { get; init; }

    /// <summary>The owner's own data, which the platform only stores.</summary>
    public required JsonObject Metadata { get; init; }

    /// <summary>public (listed for everyone), unlisted (for everyone who has the address) or private.</summary>
    public required string Visibility { get; init; }

    public DateTimeOffset? ReadyAt { get; init; }

    /// <summary>Present once the video is ready.</summary>
    public IReadOnlyList<RenditionSummary>? Renditions { get; init; }

    public required PlaybackAddresses Playback { get; init; }

    /// <summary>The address of a playlist that plays before the video is ready. Present while there is one.</summary>
    public string? Playable { get; init; }

    /// <summary>The address of a picture, once the video is ready.</summary>
    public string? Poster { get; init; }

    /// <summary>The address of a WebVTT file with preview pictures, once the video is ready.</summary>
    public string? Storyboard { get; init; }

    /// <summary>The files that transcode jobs made.</summary>
    public required IReadOnlyList<DownloadBody> Downloads { get; init; }

    /// <summary>
    /// Only in the results of a search: plain text that matches, with U+0002 before and U+0003 after each word that was found.
    /// </summary>
    public string? Highlight { get; init; }

    /// <summary>Only of a deleted video.</summary>
    public DateTimeOffset? DeletedAt { get; init; }

    /// <summary>
    /// The answer to an upload. It is always pending, even if a worker has started, so that a repeated request gets the same.
    /// </summary>
    public static VideoBody Accepted(VideoDetails video, HttpRequest request) =>
        Of(video with { Served = null, Files = [], IsPlayable = false }, request) with
        {
            Status = VideoLifecycle.StatusOf(VideoState.Uploaded),
            Category = null,
            Reason = null,
            Edge = null,
        };

    /// <param name="request">The addresses begin with the origin that it was sent to.</param>
    /// <param name="query">Appended to the addresses for playback: empty, or <c>?token=...</c>.</param>
    public static VideoBody Of(VideoDetails video, HttpRequest request, string query = "")
    {
        var addresses = VideoAddresses.Of(video, request, query);
        var source = video.Media is { } media ? JsonSerializer.Deserialize(media, VideoJson.Default.SourceFacts) : null;
        return new VideoBody(
            video.Id,
            video.FileName,
            video.Bytes,
            null,
            null,
            null,
            null,
            null,
            VideoLifecycle.StatusOf(video.State),
            video.FailureCategory,
            video.FailureReason,
            video.CreatedAt,
            video.UpdatedAt,
            video.Edge.ToString().ToLowerInvariant()
        )
        {
            Title = video.Title,
            Description = video.Fields.Description,
            Tags = video.Fields.Tags,
            Language = video.Fields.Language,
            Metadata = JsonNode.Parse(video.Fields.Metadata)!.AsObject(),
            Visibility = video.Fields.Visibility,
            ReadyAt = video.Served?.ReadyAt,
            Renditions = video.Served?.Renditions,
            Playback = addresses.Playback,
            Playable = video.IsPlayable ? VideoAddresses.Early(video.Id, request, query) : null,
            Poster = addresses.Poster,
            Storyboard = addresses.Storyboard,
            Downloads = [.. video.Files.Select(file => DownloadBody.Of(file, request))],
            DeletedAt = video.State == VideoState.Deleted ? video.UpdatedAt : null,
        }.With(source);
    }

    /// <summary>Adds what was read from the source, if anything.</summary>
    public VideoBody With(SourceFacts? source) =>
        source is null
            ? this
            : this with
            {
                Duration = source.DurationSeconds,
                Width = source.Width,
                Height = source.Height,
                Codec = source.VideoCodec,
                Bitrate = source.DurationSeconds > 0 && Size is { } bytes ? (long)(bytes * 8 / source.DurationSeconds) : null,
            };
}

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record VideosBody(IReadOnlyList<VideoBody> Videos, string? Next)
{
    /// <summary>The number of videos on all pages. Above 1,000 it is an estimate.</summary>
    public long? Total { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(VideoBody))]
[JsonSerializable(typeof(VideosBody))]
[JsonSerializable(typeof(SourceFacts))]
[JsonSerializable(typeof(VideoChangeRequest))]
[JsonSerializable(typeof(VideoHistoryBody))]
[JsonSerializable(typeof(PublicVideoBody))]
[JsonSerializable(typeof(PublicVideosBody))]
public sealed partial class VideoJson : JsonSerializerContext;

/// <summary><c>/api/v1/videos</c>: an account's videos, or all videos for an admin. Another account's video gets 404.</summary>
public static class VideoRoutes
{
    private static readonly TimeSpan _fillEvery = TimeSpan.FromSeconds(5);

    public static IServiceCollection AddVideos(this IServiceCollection services)
    {
        services.AddSingleton<PlaybackSigner>().AddSingleton<ListTokens>();
        return services.AddPeriodicService<VideoIndex>("index of older videos", _fillEvery, (index, ct) => index.FillAsync(ct));
    }

    public static void MapVideos(this IEndpointRouteBuilder routes)
    {
        var videos = routes.MapGroup("/api/v1/videos").RequireAuthorization();
        videos.MapGet("/", ListAsync);
        videos.MapGet("/{videoId}", GetAsync);
        videos.MapPatch("/{videoId}", ChangeAsync);
        videos.MapGet("/{videoId}/conformance", ConformanceAsync);
        videos.MapGet("/{videoId}/history", VideoHistory.GetAsync);
        videos.MapPut("/{videoId}/edge", AskForEdgeAsync);
        videos.MapDelete("/{videoId}/edge", RefuseEdgeAsync);
    }

    private static async Task<IResult> ListAsync(
        HttpRequest request,
        Caller caller,
        VideoLists videos,
        VideoStore store,
        ListTokens tokens,
        string? q,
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
        if (status == DeletionRoutes.Deleted)
        {
            return await DeletionRoutes.ListAsync(request, caller, store, after, limit, ct);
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

        VideoFilter filter = new(caller.IsAdmin ? null : caller.UserId, states, page.Order);
        if (VideoSearch.Read(filter, q, visibility, tag, createdAfter, createdBefore, out filter) is { } invalid)
        {
            return invalid;
        }

        var found = await videos.ListAsync(filter, page.After, page.Asked, ct);
        var (shown, next) = page.Cut(found.Videos);
        var queries = await tokens.SignAsync(caller, shown, ct);
        request.HttpContext.Response.Headers.CacheControl = "no-store"; // because of the tokens
        return PlainJson.Answer(
            new VideosBody(
                [
                    .. shown.Select(video =>
                        VideoBody.Of(video, request, queries.GetValueOrDefault(video.Id, "")) with
                        {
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

    private static async Task<IResult> GetAsync(
        string videoId,
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        CancellationToken ct
    ) => await FindAsync(videoId, caller, videos, ct) is { } video ? TaggedVideo.Of(video, request) : Problems.UnknownVideo.ToResult();

    /// <summary>Applies a merge patch. With If-Match, only to the version of the video that the client has seen.</summary>
    private static async Task<IResult> ChangeAsync(
        string videoId,
        JsonElement patch,
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        CancellationToken ct
    )
    {
        if (await FindAsync(videoId, caller, videos, ct) is not { } video)
        {
            return Problems.UnknownVideo.ToResult();
        }

        ProblemResult? refusal = null;
        var changed = await videos.ChangeAsync(
            video.Id,
            current =>
            {
                if (Preconditions.Evaluate(request.Headers, TaggedVideo.Of(current, request).ETag) == Status412PreconditionFailed)
                {
                    refusal = Problems.PreconditionFailed.ToResult("The video has changed. Get it again, and repeat the change.");
                    return null;
                }

                refusal = VideoPatch.Apply(patch, current.Fields, out var fields);
                return refusal is null ? fields : null;
            },
            ct
        );
        return refusal ?? (changed is null ? Problems.UnknownVideo.ToResult() : (IResult)TaggedVideo.Of(changed, request));
    }

    /// <summary>Returns the checks that the served version passed.</summary>
    private static async Task<IResult> ConformanceAsync(string videoId, Caller caller, VideoStore videos, CancellationToken ct)
    {
        if (await FindAsync(videoId, caller, videos, ct) is not { } video || await videos.PublishedAsync(video.Id, ct) is not { } published)
        {
            return Problems.UnknownVideo.ToResult();
        }

        return published.Conformance is { } report
            ? TypedResults.Text(report, "application/json")
            : Problems.NotReady.ToResult($"The video is {VideoLifecycle.StatusOf(published.State)}.");
    }

    /// <summary>Requests a copy on the chunk store's nodes. The video's <c>edge</c> shows its state.</summary>
    private static async Task<IResult> AskForEdgeAsync(
        string videoId,
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        EdgeCopies copies,
        CancellationToken ct
    )
    {
        if (await FindAsync(videoId, caller, videos, ct) is not { } video)
        {
            return Problems.UnknownVideo.ToResult();
        }

        return await copies.SetAsync(video.Id, isWanted: true, ct) switch
        {
            TransitionOutcome.Moved when await videos.FindAsync(video.Id, ct) is { } changed => PlainJson.Answer(
                VideoBody.Of(changed, request),
                VideoJson.Default.VideoBody,
                statusCode: Status202Accepted
            ),
            TransitionOutcome.NotAllowed when video.State == VideoState.Ready => Problems.PrivateVideo.ToResult(),
            TransitionOutcome.NotAllowed => Problems.NotReady.ToResult($"The video is {VideoLifecycle.StatusOf(video.State)}."),
            _ => Problems.UnknownVideo.ToResult(),
        };
    }

    /// <summary>Removes the copy from the nodes, and keeps popularity from creating a new one. Reads from it stop within seconds.</summary>
    private static async Task<IResult> RefuseEdgeAsync(
        string videoId,
        Caller caller,
        VideoStore videos,
        EdgeCopies copies,
        CancellationToken ct
    ) =>
        await FindAsync(videoId, caller, videos, ct) is { } video
        && await copies.SetAsync(video.Id, isWanted: false, ct) == TransitionOutcome.Moved
            ? TypedResults.NoContent()
            : Problems.UnknownVideo.ToResult();

    /// <returns>The video, or <see langword="null"/> if the caller has no access to it.</returns>
    internal static async Task<VideoDetails?> FindAsync(string videoId, Caller caller, VideoStore videos, CancellationToken ct) =>
        Guid.TryParseExact(videoId, "D", out var id) && await videos.FindAsync(id, ct) is { } video && caller.MayUse(video.OwnerId)
            ? video
            : null;
}
