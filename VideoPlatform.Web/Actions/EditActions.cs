using System.Net;
using Lifecycle.Contracts.Media;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Components;
using VideoPlatform.Web.Edits;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>What a video's Edit tab does.</summary>
internal static class EditActions
{
    public static void MapEditActions(this RouteGroupBuilder own)
    {
        var video = own.MapGroup("/videos/{id:guid}");
        MapPoster(video);
        video.MapPost("/trim", TrimAsync);
        video.MapGet("/trim/cues", ListDividedCuesAsync);
        video.MapPost("/untrim", (HttpContext context, PlatformApi api, Guid id) =>
            StartAsync(context, api, HttpMethod.Delete, $"{id}/trim", new { })
        );
        video.MapPost("/audio-correction", (HttpContext context, PlatformApi api, Guid id) =>
            StartAsync(context, api, HttpMethod.Put, $"{id}/audio-correction", new { })
        );
        video.MapPost("/audio-correction/undo", (HttpContext context, PlatformApi api, Guid id) =>
            StartAsync(context, api, HttpMethod.Delete, $"{id}/audio-correction", new { })
        );
        video.MapPost("/versions/{version:int}/restore", (HttpContext context, PlatformApi api, Guid id, int version) =>
            StartAsync(context, api, HttpMethod.Post, $"{id}/versions/{version}/restore", new { })
        );
        video.MapPost("/versions/{version:int}/delete", async (HttpContext context, PlatformApi api, Guid id, int version) =>
        {
            using var removed = await api.SendAsync(HttpMethod.Delete, $"/api/v1/videos/{id}/versions/{version}", null);
            return context.Done("The version was removed.");
        });
        video.MapPost("/replace", async (PlatformApi api, Guid id, [FromForm] long size, IFormCollection form) => Results.Json(
                await api.SendAsync<IssuedUploadToken>(
                    HttpMethod.Post,
                    "/api/v1/upload-tokens",
                    new
                    {
                        max_bytes = size,
                        replaces = id,
                        remove_older = form.ContainsKey("remove_older"),
                    }
                )
            ));
    }

    private static async Task<IResult> ListDividedCuesAsync(PlatformApi api, Guid id, double start, double? end, string? cuts)
    {
        var query = $"start={start:F3}{(end is null ? "" : $"&end={end:F3}")}{(cuts is null ? "" : $"&cuts={Uri.EscapeDataString(cuts)}")}";
        return Results.Json(await api.GetAsync<DividedCueList>($"/api/v1/videos/{id}/trim/cues?{query}"));
    }

    private static async Task<IResult> TrimAsync(HttpContext context, PlatformApi api, Guid id, IFormCollection form)
    {
        var versions = (await api.GetAsync<VersionList>($"/api/v1/videos/{id}/versions")).Versions;
        var current = versions.FirstOrDefault(version => version.Status == "current");
        var wanted = versions.FirstOrDefault(version => version.Status == "processing") ?? current;
        var changed = FormChanges.Of(form, EditedFields.Trim(current, wanted)).ToDictionary(time => time.Name, time => time.Value);

        // The form shows tenths of a second. A time that the visitor left alone stays exact, and so does the end of the file.
        var endText = changed.GetValueOrDefault("end", Timecode.Write(wanted?.End ?? current?.SourceDuration));
        var isFileEnd = changed.ContainsKey("end") && endText == Timecode.WriteShort(current?.SourceDuration);
        var start = TimeOf(context, changed.GetValueOrDefault("start", Timecode.Write(wanted?.Start))) ?? 0;
        var end = TimeOf(context, isFileEnd ? Timecode.Write(current?.SourceDuration) : endText);
        var body = new
        {
            start,
            end,
            cuts = changed.TryGetValue("cuts", out var cuts) ? CutText.Read($"{cuts}") : null, // the API keeps cuts that are left out
            remove_older = form.ContainsKey("remove_older"),
        };
        return end <= start
            ? context.Fail(context.Say("The end must come after the start."))
            : await StartAsync(context, api, HttpMethod.Put, $"{id}/trim", body);
    }

    private static void MapPoster(RouteGroupBuilder video)
    {
        video.MapPoster(id => $"/api/v1/videos/{Guid.Parse(id)}");
        video.MapPost("/poster/frame", async (HttpContext context, PlatformApi api, Guid id, IFormCollection form) =>
        {
            using var chosen = await api.SendAsync(
                HttpMethod.Post,
                $"/api/v1/videos/{id}/poster",
                new { time = TimeOf(context, form["time"]) }
            );
            return context.Done("The poster was changed.");
        });
    }

    private static async Task<IResult> StartAsync(HttpContext context, PlatformApi api, HttpMethod method, string path, object body)
    {
        var list = await api.SendAsync<VersionList>(method, $"/api/v1/videos/{path}", body);
        return context.Done(
            list.Versions is [{ Status: "processing" }, ..]
                ? Text("The new version is being made.")
                : Text("The video is already like this.")
        );
    }

    private static double? TimeOf(HttpContext context, string? text) =>
        string.IsNullOrWhiteSpace(text)
            ? null
            : TimeText.SecondsOf(text)
                ?? throw new VideoPlatformException(HttpStatusCode.BadRequest, context.Say("Write a time as 1:05.5, or in seconds."));
}
