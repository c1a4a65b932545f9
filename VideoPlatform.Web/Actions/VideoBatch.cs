using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary><c>POST /web/videos/batch</c>: changes the selected videos.</summary>
internal static class VideoBatch
{
    /// <summary>The API's limit for one request.</summary>
    private const int MaxIds = 100;

    public static void MapVideoBatch(this RouteGroupBuilder own) => own.MapPost("/videos/batch", ChangeAsync);

    /// <param name="action">delete, restore, playlist, or the new visibility.</param>
    private static async Task<IResult> ChangeAsync(HttpContext context, PlatformApi api, [FromForm] Guid[]? ids, [FromForm] string action)
    {
        ids ??= [];
        if (action == "playlist")
        {
            var form = await context.Request.ReadFormAsync(context.RequestAborted);
            return await PlaylistAdditions.AddAsync(context, api, [.. ids.Distinct()], form);
        }

        List<BatchOutcome> results = [];
        foreach (var some in ids.Distinct().Chunk(MaxIds))
        {
            try
            {
                results.AddRange(
                    action is "delete" or "restore"
                        ? await api.Client.ChangeVideosAsync(some, action: action, ct: context.RequestAborted)
                        : await api.Client.ChangeVideosAsync(some, new(Visibility: action), ct: context.RequestAborted)
                );
            }
            catch (Exception failure) when (results.Count > 0 && failure is VideoPlatformException or HttpRequestException)
            {
                return context.Fail(context.Say("Stopped after {0} of {1} videos. Try again.", results.Count, ids.Length));
            }
        }

        var refused = results.Where(result => result.Status >= StatusCodes.Status400BadRequest).ToList();
        var done = context.Say(
            action switch
            {
                "delete" => Text("{0} deleted.|{0} deleted."),
                "restore" => Text("{0} restored.|{0} restored."),
                "public" => Text("{0} now public.|{0} now public."),
                "unlisted" => Text("{0} now unlisted.|{0} now unlisted."),
                "internal" => Text("{0} now internal.|{0} now internal."),
                _ => Text("{0} now private.|{0} now private."),
            },
            results.Count - refused.Count
        );
        return context.Done(
            refused.Count == 0
                ? done
                : $"{done} {context.Say("{0} refused: {1}|{0} refused: {1}", refused.Count, context.Say(refused[0].Detail ?? ""))}"
        );
    }
}
