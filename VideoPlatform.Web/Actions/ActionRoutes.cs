using System.Security.Cryptography;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;
using VideoPlatform.ServiceDefaults;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;
using VideoPlatform.Web.Recorder;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary><c>POST /web/...</c>: what the forms and scripts of the pages do. Each needs the page's antiforgery token.</summary>
internal static class ActionRoutes
{
    public static void MapActions(this WebApplication app)
    {
        var web = app.MapGroup("/web").AddEndpointFilter(CheckTokenAsync).AddEndpointFilter(ActionResults.ShowRefusalsAsync);
        web.MapSessionActions();
        web.MapOfferActions();
        var own = web.MapGroup("").RequireAuthorization();
        MapVideos(own);
        own.MapVideoBatch();
        own.MapEditActions();
        own.MapJobActions();
        own.MapFileActions();
        own.MapCaptionActions();
        own.MapAudioDescriptionActions();
        own.MapSlideActions();
        own.MapShareActions();
        own.MapModerationActions();
        own.MapTrashActions();
        own.MapRetentionActions();
        own.MapPost("/interrupted-recordings/dismiss", async (HttpContext context, PlatformApi api) =>
        {
            await api.Client.DismissInterruptedRecordingsAsync(context.RequestAborted);
            return context.Done("Saved.");
        });
        own.MapSelectionActions();
        MapStreams(own);
        own.MapAccountActions();
        own.MapCourseActions();
        own.MapProgressActions();
        own.MapUserActions();
        own.MapGroupActions();
        own.MapSiteActions();
        own.MapRestreamActions();
        own.MapChannelActions();
        own.MapWebhookActions();
        own.MapLtiActions();
        own.MapRecordingRelay();
        own.MapGet("/events", EventsAsync);
        app.MapGet("/oembed", OEmbed.AnswerAsync).AllowHead();
        app.MapGet("/lti/jwks", LtiActions.KeysAsync).AllowHead();
    }

    private static void MapVideos(RouteGroupBuilder own)
    {
        own.MapPost("/videos/{id:guid}", (HttpContext context, PlatformApi api, Guid id) =>
            context.SaveAsync<Video>(api, $"/api/v1/videos/{id}", EditedFields.Video)
        );
        own.MapPost("/videos/{id:guid}/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var deleted = await api.SendAsync(HttpMethod.Delete, $"/api/v1/videos/{id}", null);
            return context.Done("Deleted.", $"/library?deleted={id}");
        });
        own.MapPost("/videos/{id:guid}/publish", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.PublishRecordingAsync(id, context.RequestAborted);
            return context.Done("The members of its channel and its courses can watch it now.");
        });
        own.MapPost("/uploads/duplicate", async (HttpContext context, PlatformApi api, [FromForm] string name, [FromForm] long size) =>
            Results.Json(
                new
                {
                    id = await api.Client.FindDuplicatesAsync(name, size, context.RequestAborted) is [var first, ..] ? $"{first.Id}" : null,
                }
            )
        );
        own.MapPost("/videos/{id:guid}/restore", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var restored = await api.SendAsync(HttpMethod.Post, $"/api/v1/videos/{id}/restore", null);
            return context.Done("Restored.", $"/videos/{id}");
        });
        own.MapPost(
            "/videos/{id:guid}/share",
            async (HttpContext context, PlatformApi api, Guid id, [FromForm] int hours, [FromForm] string? height) =>
            {
                var token = await api.SendAsync<IssuedPlaybackToken>(
                    HttpMethod.Post,
                    $"/api/v1/videos/{id}/playback-tokens",
                    new { expires_in = hours * 3600, max_height = int.TryParse(height, out var lines) ? lines : (int?)null } // "" for all
                );
                return context.Give($"{context.Request.Scheme}://{context.Request.Host}/watch/{id}?token={token.Token}");
            }
        );
        own.MapPost("/uploads", async (PlatformApi api, [FromForm] long size, [FromForm] string? title, [FromForm] string? visibility) =>
            Results.Json(
                await api.SendAsync<IssuedUploadToken>(
                    HttpMethod.Post,
                    "/api/v1/upload-tokens",
                    new
                    {
                        max_bytes = size,
                        title,
                        visibility,
                        expires_in = 24 * 3600,
                    }
                )
            )
        );
        own.MapPost(
            "/videos/{id:guid}/transcode",
            async (HttpContext context, PlatformApi api, Guid id, [FromForm] string resolution, [FromForm] string format) =>
            {
                var codec = format == "webm" ? "libvpx-vp9" : "libx264";
                using var made = await api.SendAsync(
                    HttpMethod.Post,
                    $"/api/v1/videos/{id}/transcode",
                    new
                    {
                        resolution,
                        output_format = format,
                        codec,
                        preset = "fast",
                    }
                );
                return context.Done("The file is being made.");
            }
        );
    }

    private static void MapStreams(RouteGroupBuilder own)
    {
        own.MapPost(
            "/streams",
            async (
                HttpContext context,
                PlatformApi api,
                IOptions<WebOptions> options,
                TimeProvider time,
                [FromForm] string title,
                [FromForm] string? source,
                [FromForm] string? address
            ) =>
            {
                // Everyone who has the page's address can watch, so it must not be guessable.
                var streamId = $"live-{RandomNumberGenerator.GetHexString(16, lowercase: true)}";
                var url = source == "fetch" ? $"{address}".Trim() : $"{options.Value.IngestUrl.TrimEnd('/')}/{streamId}";
                using var accepted = await api.SendAsync(
                    HttpMethod.Post,
                    "/streams",
                    new
                    {
                        streamId,
                        title,
                        startTime = time.GetUtcNow(),
                        ingestEndpoints = new[] { new { protocol = url.Split(':')[0], url } },
                    }
                );
                return context.Done("Created.", $"/live/{streamId}");
            }
        );
        own.MapPost("/streams/{streamId}/end", async (HttpContext context, PlatformApi api, string streamId) =>
        {
            // What has not begun cannot be complete.
            var isLive = (await api.GetAsync<LiveStreamInfo>($"/streams/{Uri.EscapeDataString(streamId)}")).IsLive;
            using var ended = await api.SendAsync(
                HttpMethod.Put,
                "/streams",
                new
                {
                    streamId,
                    status = isLive ? "COMPLETE" : "FAILED",
                    reason = isLive ? "Ended by its owner." : "Cancelled by its owner.",
                }
            );
            return context.Done(isLive ? Text("The stream has ended.") : Text("The stream was cancelled."));
        });
    }

    /// <summary>Requires the antiforgery token of a page, also for forms without fields, which the framework does not check.</summary>
    private static async ValueTask<object?> CheckTokenAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        return await context.RequestServices.GetRequiredService<IAntiforgery>().IsRequestValidAsync(context)
            ? await next(invocation)
            : Results.BadRequest(new { message = context.Say("The page is too old. Reload it and try again."), isStale = true });
    }

    /// <summary>Passes on the account's events, so that the page's script needs no credential.</summary>
    private static async Task EventsAsync(HttpContext context, PlatformApi api)
    {
        using var events = await api.SendAsync(HttpMethod.Get, "/api/v1/events", null, asStream: true);
        context.Response.ContentType = "text/event-stream";
        context.Response.Headers["X-Accel-Buffering"] = "no";
        await events.Content.CopyToAsync(context.Response.Body, context.RequestAborted);
    }
}
