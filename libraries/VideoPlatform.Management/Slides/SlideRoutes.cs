using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Slides;
using Lifecycle.Store.Chapters;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Slides;
using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Slides;

/// <summary><c>/api/v1/videos/{videoId}/slides</c>: a video's slides, for its editors. Viewers get them with the public video.</summary>
internal static class SlideRoutes
{
    private const string Id = "01947210-5d20-7a8f-a1c4-6e9b30d2f586";

    private const string Listed = $$"""
        {"status":"completed","can_find":true,"slides":[{"id":"{{Id}}","start":245,"heading":"Osmosis",
        "text":"Osmosis\nWater follows the gradient","approved":true}]}
        """;

    public static IServiceCollection AddSlides(this IServiceCollection services) =>
        services.AddSingleton<SlideStore>().AddSingleton<SlideJobs>().AddBodies(SlideJson.Default);

    public static void MapSlides(this IEndpointRouteBuilder routes)
    {
        var slides = routes
            .Tagged("Slides", "The slides that were found in a video. Viewers and searches get only those that were approved.")
            .MapGroup("/api/v1/videos/{videoId}/slides")
            .RequireAuthorization();
        slides
            .MapGet("/", ([AsParameters] SlideCall call, CancellationToken ct) => call.ListAsync(Status200OK, ct))
            .AllowEditors()
            .Describe("listSlides", "List a video's slides, and get the progress of the search for them")
            .Returns<SlidesBody>(200, "The slides of the served file.", Listed);
        slides
            .MapPost("/", FindAsync)
            .Describe("findSlides", "Have a video's slides found and read, in idle time")
            .Note("The file's earlier slides are deleted. New uploads need no request, unless `Slides:NewUploads` is off.")
            .Returns<SlidesBody>(202, "A job was started, or one is open.", """{"status":"queued","can_find":true,"slides":[]}""")
            .Fails(Problems.NotReady, Problems.SlideConflict, Problems.StorageQuotaExceeded);
        slides
            .MapDelete("/", ClearAsync)
            .AllowEditors()
            .Describe("deleteSlides", "Delete all slides of a video, and cancel the search for more")
            .Returns(204, "The video has no slides, also in its earlier files.");
        slides
            .MapPost("/approve", ApproveAsync)
            .AllowEditors()
            .Describe("approveSlides", "Show slides to viewers, and let searches find their words")
            .Takes<SlideApproval>($$"""{"ids":["{{Id}}"]}""")
            .Returns<SlidesBody>(200, "All slides.", Listed)
            .Fails(Problems.SlideConflict);
        slides
            .MapPost("/chapters", MakeChaptersAsync)
            .AllowEditors()
            .Describe("makeChaptersOfSlides", "Replace the video's chapters by the headings of its approved slides")
            .Note("Neighbours with the same heading become one chapter, and the first 200 are taken. Later changes of slides leave them.")
            .Returns(204, "The chapters were replaced.")
            .Fails(Problems.SlideConflict);
        slides
            .MapGet("/{slideId}/picture", GetPictureAsync)
            .AllowEditors()
            .WithMetadata(new DataPlaneAttribute()) // one page shows hundreds
            .Describe("getSlidePicture", "Get a slide's picture, approved or not")
            .Returns(200, "A JPEG of at most 480 by 360 pixels.", new("image/jpeg"))
            .Fails(Problems.UnknownSlide);
        slides
            .MapDelete("/{slideId}", RemoveAsync)
            .AllowEditors()
            .Describe("deleteSlide", "Delete a slide's picture and text")
            .Note("The video itself still shows it.")
            .Returns(204, "The slide was deleted.")
            .Fails(Problems.UnknownSlide);
    }

    private static async Task<IResult> FindAsync([AsParameters] SlideCall call, CancellationToken ct) =>
        await call.Searches.RequestAsync(call.Video.Id, ct) switch
        {
            SlideRequest.Accepted => await call.ListAsync(Status202Accepted, ct),
            SlideRequest.NoReader => Problems.SlideConflict.ToResult("Slides cannot be found, because no worker has Tesseract."),
            SlideRequest.NoVideoTrack => Problems.SlideConflict.ToResult("The file has only audio."),
            SlideRequest.Archived => Problems.SlideConflict.ToResult("The video is archived. Bring back its full quality first."),
            _ => Problems.NotReady.ToResult(),
        };

    private static async Task<IResult> ClearAsync([AsParameters] SlideCall call, CancellationToken ct)
    {
        await call.Slides.ClearAsync(call.Video.Id, ct);
        return TypedResults.NoContent();
    }

    private static async Task<IResult> ApproveAsync([AsParameters] SlideCall call, SlideApproval approval, CancellationToken ct) =>
        approval.Ids is not { Count: > 0 and <= Slide.MaxCount } ids
            ? Problems.InvalidField.ToResult($"ids must have 1 to {Slide.MaxCount} slides.")
        : await call.Slides.ApproveAsync(call.Video.Id, ids, ct) ? await call.ListAsync(Status200OK, ct)
        : Problems.SlideConflict.ToResult("The slides have changed, so none was approved. Look at them again.");

    private static async Task<IResult> MakeChaptersAsync([AsParameters] SlideCall call, ChapterStore store, CancellationToken ct)
    {
        var approved = (await call.Slides.ListAsync(call.Video.Id, ct)).Where(each => each.IsApproved).ToList();
        var chapters = approved
            .Where((each, index) => index == 0 || each.Slide.Heading != approved[index - 1].Slide.Heading)
            .Select(each => new VideoChapter(Math.Ceiling(each.Start), each.Slide.Heading)); // the form for chapters has whole seconds
        return approved.Count == 0 ? Problems.SlideConflict.ToResult("The video has no approved slides.")
            : await store.SetAsync(call.Video.Id, VideoChapter.Normalize(chapters), ct) ? TypedResults.NoContent()
            : Problems.UnknownVideo.ToResult();
    }

    private static async Task<IResult> GetPictureAsync(
        [AsParameters] SlideCall call,
        string slideId,
        HttpResponse response,
        CancellationToken ct
    )
    {
        var video = call.Video;
        response.Headers.CacheControl = "private, no-store";
        return
            Guid.TryParseExact(slideId, "D", out var id)
            && await call.Slides.FindPictureAsync(video.Id, video.ReplacementKey ?? "", video.Range, id, onlyApproved: false, ct)
                is { } jpeg
            ? Results.Bytes(jpeg, "image/jpeg")
            : Problems.UnknownSlide.ToResult();
    }

    private static async Task<IResult> RemoveAsync([AsParameters] SlideCall call, string slideId, CancellationToken ct) =>
        Guid.TryParseExact(slideId, "D", out var id) && await call.Slides.RemoveAsync(call.Video.Id, id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownSlide.ToResult();

    internal sealed record SlideCall(ManagedVideo Managed, SlideStore Slides, SlideJobs Searches, JobStore Jobs)
    {
        internal VideoDetails Video => Managed.Video;

        public async Task<IResult> ListAsync(int statusCode, CancellationToken ct)
        {
            // The job is read first, so that a completed one comes with all its slides.
            var job =
                await Searches.FindLatestAsync(Video.Id, ct) is { } id && await Jobs.FindAsync(id, ct) is { } found
                    ? JobBody.Of(found)
                    : null;
            var slides = await Slides.ListAsync(Video.Id, ct);
            SlidesBody body = new(
                job is null or { Status: "cancelled" } ? "none" : job.Status,
                await Searches.HasReaderAsync(ct),
                [.. slides.Select(each => new SlideBody(each.Id, each.Start, each.Slide.Heading, each.Slide.Text, each.IsApproved))],
                job?.Status is "completed" or "cancelled" ? null : job
            );
            return PlainJson.Answer(body, SlideJson.Default.SlidesBody, statusCode: statusCode);
        }
    }
}
