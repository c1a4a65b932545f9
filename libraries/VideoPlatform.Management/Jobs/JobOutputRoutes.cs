using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Playback;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Jobs;

/// <summary>
/// Serves a job's output with Range, If-Range, ETag and HEAD. For HLS this is the playlist; the media file is served below it. A playback
/// token that allows downloads replaces the account's credential.
/// </summary>
internal static class JobOutputRoutes
{
    public static void MapOutput(this RouteGroupBuilder jobs)
    {
        Map("/{jobId}/output", "getOutput", "Download a job's output file; for HLS, the playlist");
        Map("/{jobId}/output/{name}", "getOutputFile", "Download a file that an HLS output's playlist refers to");

        void Map(string path, string id, string summary) =>
            jobs.MapMethods(path, [HttpMethods.Get, HttpMethods.Head], DownloadAsync)
                .IsDataPlane()
                .AllowAnonymous()
                .WithMetadata(new RouteAccess("an account, or a playback token that allows downloads"))
                .Describe(id, summary)
                .Query("token", "A playback token of the video that allows downloads. Replaces the credential.")
                .ReturnsFile("video/mp4")
                .Fails(Problems.NoOutput, Problems.RangeNotSatisfiable);
    }

    private static async Task<IResult> DownloadAsync(
        string jobId,
        string? token,
        HttpContext context,
        Caller? caller,
        JobStore jobs,
        VideoStore videos,
        PlaybackAccess access,
        ObjectStore objects,
        CancellationToken ct
    )
    {
        if (Caller.IsRefused(context.Request, caller) || (caller is null && token is null))
        {
            return Problems.Unauthorized.ToResult();
        }

        if (
            !Guid.TryParseExact(jobId, "D", out var id)
            || await jobs.FindAsync(id, ct) is not { } job
            || !(caller?.MayUse(job.OwnerId) == true || await IsAllowedAsync(job, context.Request, videos, access, ct))
        )
        {
            return Problems.UnknownJob.ToResult();
        }

        if (JobBody.OutputOf(job) is not { } output)
        {
            return new ProblemResult(Problems.NoOutput, state: JobLifecycle.Table.NameOf(job.State));
        }

        var name = context.GetRouteValue("name") as string;
        var file = name is null ? output.Files[0] : output.Files.Skip(1).FirstOrDefault(each => each.Name == name);
        if (file is null)
        {
            return Problems.UnknownRoute.ToResult();
        }

        var saveAs = name is null ? $"{job.Id}{Path.GetExtension(file.Name)}" : null;
        return new FileDownload(new ObjectReadStream(objects, file.Key, file.Bytes), file.ContentType, saveAs, file.Sha256, job.FinishedAt)
        {
            VideoId = job.VideoId,
            CacheControl = "private, max-age=31536000, immutable", // a job's output never changes
        };
    }

    private static async Task<bool> IsAllowedAsync(
        JobDetails job,
        HttpRequest request,
        VideoStore videos,
        PlaybackAccess access,
        CancellationToken ct
    ) =>
        await videos.FindAsync(job.VideoId, ct) is { Resource: var video }
        && await access.WithTokenAsync(Principal.Anonymous, video, request, ct) is var viewer
        && viewer.May(AccessAction.DownloadOutput, video)
        && JobBody.OutputOf(job) is { } output
        && viewer.Grant?.Allows(output.Width, output.Height) != false;
}
