using Lifecycle.Contracts.Media;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Optimizing;
using Lifecycle.Store.Versions;
using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Editing;

/// <param name="NormalizeLoudness">Default: the last choice for this video, or else the operator's.</param>
[StrictBody]
public sealed record OptimizationRequest(bool? NormalizeLoudness = null);

/// <param name="Status">none, queued, processing, paused, failed, optimized, or unchanged: nothing better was found.</param>
/// <param name="Reason">Why the last attempt published nothing: no_gain or not_comparable.</param>
/// <param name="NormalizeLoudness">Absent if the owner has not chosen.</param>
/// <param name="Job">With its progress or error. Absent once it is completed or cancelled.</param>
/// <param name="SavedBytes">By each whole view of the top SDR rendition, in its smallest codec.</param>
/// <param name="SavedPercent">The same, of the first version's bytes.</param>
/// <param name="Result">Present while an optimised version is served.</param>
public sealed record OptimizationBody(
    string Status,
    string? Reason,
    bool? NormalizeLoudness,
    JobBody? Job,
    long? SavedBytes,
    double? SavedPercent,
    OptimizationReport? Result
);

/// <summary>A video's <c>/optimization</c>.</summary>
internal sealed class OptimizationRoutes(OptimizationStore store, JobStore jobs)
{
    private const string Optimized = """
        {"status":"optimized","saved_bytes":5200000,"saved_percent":52,"result":{"target_ssim":0.985,"renditions":[{"name":"720p-av1",
        "width":1280,"height":720,"codec":"av1","video_range":"SDR","crf":37,"ssim":0.9852,"bytes":4800000,"first_ssim":0.9861,
        "first_bytes":10000000}],"loudness":[{"name":"audio-1","source_lufs":-31.5,"gain_db":8.5}]}}
        """;

    public static void Map(RouteGroupBuilder video)
    {
        video
            .MapGet("/optimization", GetAsync)
            .Describe("getOptimization", "Get the progress, quality and saved bytes of the optimised version")
            .Returns<OptimizationBody>(200, "The state for the video's current file and trim.", Optimized);
        video
            .MapPost("/optimization", RequestAsync)
            .Describe("optimizeVideo", "Ask for a smaller version with AV1 and HDR, made in idle time")
            .Note("The request also holds after a trim or a replacement. To stop an attempt, cancel its job.")
            .Takes<OptimizationRequest>("""{"normalize_loudness":true}""", optional: true)
            .Returns<OptimizationBody>(202, "A job was started, or the same one is running.", """{"status":"queued"}""")
            .Fails(Problems.NotReady, Problems.EditConflict);
    }

    private static async Task<IResult> GetAsync(ManagedVideo managed, OptimizationRoutes routes, CancellationToken ct) =>
        await routes.DescribeAsync(managed.Video.Id, Status200OK, ct);

    private static async Task<IResult> RequestAsync(
        ManagedVideo managed,
        OptimizationRequest? request,
        OptimizationJobs optimizations,
        OptimizationRoutes routes,
        CancellationToken ct
    )
    {
        var video = managed.Video;
        var outcome = await optimizations.RequestAsync(video.Id, request?.NormalizeLoudness, ct);
        return outcome == EditOutcome.Busy
            ? Problems.EditConflict.ToResult("An edit is unfinished or has failed. Wait for its version, or remove it.")
            : outcome.Refusal() ?? await routes.DescribeAsync(video.Id, Status202Accepted, ct);
    }

    private async Task<IResult> DescribeAsync(Guid videoId, int statusCode, CancellationToken ct)
    {
        var found = await store.FindAsync(videoId, ct);
        var job = found?.JobId is { } jobId && await jobs.FindAsync(jobId, ct) is { } details ? JobBody.Of(details) : null;
        if (job?.Status is "completed" or "cancelled")
        {
            (job, found) = (null, await store.FindAsync(videoId, ct)); // it can have ended between the two reads
        }

        var report = found?.Report;
        var top = report?.Renditions.Where(each => each.VideoRange == "SDR").MinBy(each => (-each.Height, each.Bytes));
        var saved = top?.FirstBytes - top?.Bytes;
        OptimizationBody body = new(
            job?.Status
                ?? (
                    report is not null ? "optimized"
                    : found?.Reason is null ? "none"
                    : "unchanged"
                ),
            found?.Reason,
            found?.Normalizes,
            job,
            saved,
            100.0 * saved / top?.FirstBytes is { } percent ? Math.Round(percent, 1) : null,
            report
        );
        return PlainJson.Answer(body, EditJson.Default.OptimizationBody, statusCode: statusCode);
    }
}
