using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>Finds, shows, approves and removes a video's slides.</summary>
internal static class SlideActions
{
    public static void MapSlideActions(this RouteGroupBuilder own)
    {
        var slides = own.MapGroup("/videos/{id:guid}/slides");
        slides.MapGet("/{slide:guid}", async (HttpContext context, PlatformApi api, Guid id, Guid slide) =>
        {
            using var picture = await api.SendAsync(HttpMethod.Get, $"/api/v1/videos/{id}/slides/{slide}/picture", null);
            return Results.Bytes(await picture.Content.ReadAsByteArrayAsync(context.RequestAborted), "image/jpeg");
        });
        slides.MapPost("/find", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.FindSlidesAsync(id, context.RequestAborted);
            return context.Done("The slides will be found in idle time.");
        });
        slides.MapPost("/approve", async (HttpContext context, PlatformApi api, Guid id, [FromForm] Guid[] ids) =>
        {
            await api.Client.ApproveSlidesAsync(id, ids, context.RequestAborted);
            return context.Done("Viewers now see the slides.");
        });
        slides.MapPost("/chapters", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.MakeChaptersOfSlidesAsync(id, context.RequestAborted);
            return context.Done("The headings are now the chapters.");
        });
        slides.MapPost("/{slide:guid}/delete", async (HttpContext context, PlatformApi api, Guid id, Guid slide) =>
        {
            await api.Client.DeleteSlideAsync(id, slide, context.RequestAborted);
            return context.Done("Deleted.");
        });
        slides.MapPost("/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.DeleteSlidesAsync(id, context.RequestAborted);
            return context.Done("Deleted.");
        });
    }
}
