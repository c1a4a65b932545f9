using Lifecycle.Store.Archiving;
using Lifecycle.Store.Versions;
using VideoPlatform.Management.Editing;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Archiving;

/// <summary>A video's <c>/archive</c>.</summary>
internal static class ArchiveRoutes
{
    public static IServiceCollection AddArchiving(this IServiceCollection services) =>
        services
            .AddSingleton<VideoUses>()
            .AddSingleton<ArchiveJobs>()
            .AddPeriodicService<ArchiveJobs>("end of archiving", TimeSpan.FromSeconds(5), (jobs, ct) => jobs.WakeAsync(ct));

    public static void MapArchiving(this IEndpointRouteBuilder routes)
    {
        var video = routes
            .Tagged("Archive", "Videos that keep only their file and their smallest rendition, and still play.")
            .MapGroup("/api/v1/videos/{videoId}/archive")
            .RequireAuthorization();
        video
            .MapPost("/", async (ManagedVideo managed, HttpRequest request, ArchiveJobs jobs, CancellationToken ct) =>
                Respond(await jobs.ArchiveAsync(managed.Video.Id, ct), managed, request)
            )
            .Describe("archiveVideo", "Archive a video")
            .Note("A job checks the file in idle time, and then publishes a version with `is_archived`. The status stays `ready`.")
            .Returns<VideoBody>(202, "It is archived, or will be. A video with only one rendition stays as it is.", VideoExamples.Video)
            .Fails(Problems.NotReady, Problems.EditConflict, Problems.UpgradeUnfinished);
        video
            .MapDelete("/", async (ManagedVideo managed, HttpRequest request, ArchiveJobs jobs, CancellationToken ct) =>
                Respond(await jobs.EndAsync(managed.Video.Id, ct), managed, request)
            )
            .Describe("unarchiveVideo", "Make an archived video's renditions again")
            .Note("Playing the video has the same effect. Neither needs room in the quota.")
            .Returns<VideoBody>(202, "It has all its renditions, or will have.", VideoExamples.Video)
            .Fails(Problems.NotReady);
    }

    private static IResult Respond(EditOutcome outcome, ManagedVideo managed, HttpRequest request) =>
        outcome == EditOutcome.Busy
            ? Problems.EditConflict.ToResult("An edit is unfinished or has failed. Wait for its version, or remove it.")
            : (IResult?)outcome.Refusal()
                ?? PlainJson.Answer(VideoBody.Of(managed.Video, request), VideoJson.Default.VideoBody, statusCode: Status202Accepted);
}
