using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Components.Retention;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of the trash, and the text of the question before a deletion.</summary>
internal static class TrashActions
{
    public static void MapTrashActions(this RouteGroupBuilder own)
    {
        own.MapPost("/trash/{id}/restore", async (HttpContext context, PlatformApi api, string id, [FromForm] string? to) =>
        {
            await api.Client.RestoreFromTrashAsync(id, context.RequestAborted);
            return context.Done("Restored.", to is null ? null : ActionResults.LocalOr(to, "/trash"));
        });
        own.MapPost("/trash/{id}/purge", async (HttpContext context, PlatformApi api, string id) =>
        {
            await api.Client.DeleteFromTrashAsync(id, context.RequestAborted);
            return context.Done("Deleted for good.");
        });
        own.MapPost("/deletion-preview/{kind}", PreviewAsync);
    }

    private static async Task<IResult> PreviewAsync(HttpContext context, PlatformApi api, string kind, string? id, IFormCollection form)
    {
        List<DeletionPreviewInfo> parts = [];
        foreach (var ids in form["ids"].Append(id).OfType<string>().Chunk(100))
        {
            parts.Add(await api.Client.PreviewDeletionAsync(kind, ids, context.RequestAborted));
        }

        return Results.Json(new { message = string.Join(' ', Losses.Of(parts).Concat(parts.Take(1).Select(Losses.Undo))) });
    }
}
