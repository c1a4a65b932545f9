using System.Net;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>What the lists of jobs and dead letters do.</summary>
internal static class JobActions
{
    /// <summary>The dead letters among which that of a failure is looked for. It has just been seen, so it is one of the newest.</summary>
    private const int Newest = 100;

    private static readonly TimeSpan _downloadWithin = TimeSpan.FromHours(12);

    public static void MapJobActions(this RouteGroupBuilder own)
    {
        own.MapPost(
            "/jobs/{id:guid}/{action:regex(^(pause|resume|cancel)$)}",
            async (HttpContext context, PlatformApi api, Guid id, string action) =>
            {
                using var moved = await api.SendAsync(HttpMethod.Post, $"/api/v1/jobs/{id}/{action}", null);
                return context.Done(
                    action switch
                    {
                        "pause" => Text("Paused."),
                        "resume" => Text("Resumed."),
                        _ => Text("Cancelled."),
                    }
                );
            }
        );
        own.MapPost("/dead-letters/{id:guid}/retry", (HttpContext context, PlatformApi api, Guid id) => ReplayAsync(context, api, id));
        own.MapPost("/dead-letters/{id:guid}/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var deleted = await api.SendAsync(HttpMethod.Delete, $"/api/v1/dlq/{id}", null);
            return context.Done("Deleted.");
        });
        own.MapPost("/{of:regex(^(jobs|videos)$)}/{id:guid}/retry", RetryAsync);
        own.MapPost("/videos/{id:guid}/optimize", async (HttpContext context, PlatformApi api, Guid id, IFormCollection form) =>
        {
            var path = $"/api/v1/videos/{id}/optimization";
            var changes = FormChanges.Of(form, EditedFields.Loudness(await api.GetAsync<OptimizationInfo>(path)));
            bool? normalizes = changes is [var choice] && bool.TryParse(choice.Value, out var chosen) ? chosen : null; // null keeps it
            using var started = await api.SendAsync(HttpMethod.Post, path, new { normalize_loudness = normalizes });
            return context.Done("It will be optimised in idle time.");
        });
        own.MapGet("/jobs/{id:guid}/download", DownloadAsync);
    }

    private static async Task<IResult> ReplayAsync(HttpContext context, PlatformApi api, Guid deadLetterId)
    {
        using var replayed = await api.SendAsync(HttpMethod.Post, $"/api/v1/dlq/{deadLetterId}/retry", null);
        return context.Done("It runs again.");
    }

    /// <summary>Runs the failed tasks of a job or a video again. The API knows them by their dead letter.</summary>
    private static async Task<IResult> RetryAsync(HttpContext context, PlatformApi api, string of, Guid id)
    {
        var newest = await api.GetAsync<DeadLetterPage>($"/api/v1/dlq?limit={Newest}");
        var letter = newest.Entries.FirstOrDefault(entry => (of == "jobs" ? entry.JobId : entry.VideoId) == id)
            ?? throw new VideoPlatformException(HttpStatusCode.NotFound, context.Say("It cannot run again. Upload the video once more."));
        return await ReplayAsync(context, api, letter.Id);
    }

    /// <summary>The browser has no credential for the API, so it gets an address with a token for this video.</summary>
    private static async Task<IResult> DownloadAsync(PlatformApi api, Guid id)
    {
        var job = await api.GetAsync<Job>($"/api/v1/jobs/{id}");
        var token = await api.SendAsync<IssuedPlaybackToken>(
            HttpMethod.Post,
            $"/api/v1/videos/{job.VideoId}/playback-tokens",
            new { expires_in = (int)_downloadWithin.TotalSeconds, download = true }
        );
        return Results.LocalRedirect($"/api/v1/jobs/{id}/output?token={token.Token}");
    }
}
