using Lifecycle.Store.Versions;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Editing;

/// <summary>A video's <c>/poster</c>.</summary>
internal static class PosterRoutes
{
    private const string Changed = "The video. Its `poster` address stays the same, and caches follow within seconds.";

    public static void Map(RouteGroupBuilder video)
    {
        video = video.MapGroup("").AllowEditors();
        video
            .MapGet("/poster", GetAsync)
            .Describe("getOwnPoster", "Get the poster, without the delay of caches")
            .Returns(200, "A JPEG.", new("image/jpeg"))
            .Fails(Problems.UnknownRoute);
        video
            .MapPut("/poster", PutImageAsync)
            .TakesLargeBodies()
            .Describe("uploadPoster", "Use an image as the poster")
            .Note($"{PosterMaker.ImageRule} It is turned upright, scaled down, and stored without its metadata.")
            .Takes(new("application/octet-stream"))
            .Returns<VideoBody>(200, Changed, VideoExamples.Video)
            .Fails(Problems.EditConflict, Problems.TooLarge, Problems.NotImage, Problems.StorageQuotaExceeded);
        video
            .MapPost("/poster", ChooseFrameAsync)
            .Describe("choosePoster", "Use a frame of the video as the poster")
            .Takes<PosterRequest>("""{"time":42.5}""")
            .Returns<VideoBody>(200, Changed, VideoExamples.Video)
            .Fails(Problems.NotReady, Problems.EditConflict, Problems.StorageQuotaExceeded);
        video
            .MapDelete("/poster", ResetAsync)
            .Describe("resetPoster", "Return to the automatic poster")
            .Returns(204, "The chosen poster is removed.");
    }

    private static async Task<IResult> GetAsync(ManagedVideo managed, PosterMaker maker, CancellationToken ct) =>
        await maker.CurrentAsync(managed.Video, ct) is { } jpeg
            ? Results.Bytes(jpeg, "image/jpeg")
            : Problems.UnknownRoute.ToResult("The video has no poster.");

    private static Task<IResult> PutImageAsync(
        ManagedVideo managed,
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        PosterMaker maker,
        CancellationToken ct
    ) => ChangeAsync(managed, request, caller, videos, maker.Requests, id => maker.FromImageAsync(id, request, ct), ct);

    private static Task<IResult> ChooseFrameAsync(
        ManagedVideo managed,
        PosterRequest body,
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        PosterMaker maker,
        CancellationToken ct
    ) => ChangeAsync(managed, request, caller, videos, maker.Requests, id => maker.FromFrameAsync(id, body.Time, ct), ct);

    private static async Task<IResult> ResetAsync(ManagedVideo managed, PosterStore posters, CancellationToken ct) =>
        await posters.ResetAsync(managed.Video.Id, ct) != TransitionOutcome.Missing
            ? TypedResults.NoContent()
            : Problems.UnknownVideo.ToResult();

    private static async Task<IResult> ChangeAsync(
        ManagedVideo managed,
        HttpRequest request,
        Caller caller,
        VideoStore videos,
        ConcurrencyLimit limit,
        Func<Guid, Task<ProblemResult?>> make,
        CancellationToken ct
    )
    {
        using var place = limit.TryEnter(ClientKey.Of(caller));
        if (place is null)
        {
            return Problems.TooManyRequests.ToResult();
        }

        var video = managed.Video;
        return await make(video.Id) ?? (IResult)TaggedVideo.Of(await videos.FindAsync(video.Id, ct) ?? video, request, managed.Role);
    }
}
