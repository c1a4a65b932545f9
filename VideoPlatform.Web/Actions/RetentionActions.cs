using VideoPlatform.Web.Api;
using VideoPlatform.Web.Components;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms for the archive, the retention rules and holds.</summary>
internal static class RetentionActions
{
    public static void MapRetentionActions(this RouteGroupBuilder own)
    {
        var video = own.MapGroup("/videos/{id:guid}");
        Map("/archive", (client, id, ct) => client.ArchiveVideoAsync(id, ct), Marked.Text("It will be archived when the server has time."));
        Map("/unarchive", (client, id, ct) => client.UnarchiveVideoAsync(id, ct), Marked.Text("The full quality is being prepared."));
        Map("/keep", (client, id, ct) => client.KeepVideoAsync(id, ct), Marked.Text("No rule will archive or delete this video."));
        Map("/stop-keeping", (client, id, ct) => client.StopKeepingVideoAsync(id, ct), Marked.Text("Saved."));
        Map("/release", (client, id, ct) => client.ReleaseHoldAsync(id, ct), Marked.Text("The hold has ended."));
        video.MapPost("/hold", HoldAsync);
        own.MapPost("/retention", (HttpContext context, PlatformApi api) =>
            context.SaveAsync<RetentionRulesInfo>(api, "/api/v1/retention", EditedFields.Retention)
        );
        own.MapPost("/retention/preview", PreviewAsync);

        void Map(string action, Func<VideoPlatformClient, Guid, CancellationToken, Task> run, string message) =>
            video.MapPost(action, async (HttpContext context, PlatformApi api, Guid id) =>
            {
                await run(api.Client, id, context.RequestAborted);
                return context.Done(message);
            });
    }

    private static async Task<IResult> HoldAsync(HttpContext context, PlatformApi api, Guid id, IFormCollection form)
    {
        var path = $"/api/v1/holds/{id}";
        var stored = EditedFields.Hold(await api.FindAsync<HoldInfo>(path));
        var fields = FormChanges.Of(form, stored).UnionBy(stored, field => field.Key);
        using var held = await api.SendAsync(HttpMethod.Put, path, fields.ToDictionary(field => field.Key, field => field.Value));
        return context.Done("Saved.");
    }

    private static async Task<IResult> PreviewAsync(HttpContext context, PlatformApi api, IFormCollection form)
    {
        var preview = await api.Client.PreviewRetentionAsync(MonthsOf("archive"), MonthsOf("trash"), context.RequestAborted);
        string?[] sentences =
        [
            context.Say(
                "{0} video would be archived, which frees about {1}.|{0} videos would be archived, which frees about {1}.",
                preview.ArchiveVideos,
                Format.Bytes(preview.ArchiveBytes)
            ),
            context.Say(
                "{0} video would be deleted, which frees {1}.|{0} videos would be deleted, which frees {1}.",
                preview.TrashVideos,
                Format.Bytes(preview.TrashBytes)
            ),
            preview.ArchiveVideos + preview.TrashVideos > 0 ? context.Say("Their owners are warned 30 days before.") : null,
            form.ContainsKey("lms")
                ? context.Say("{0} account would be deleted.|{0} accounts would be deleted.", preview.LmsAccounts)
                : null,
        ];
        return Results.Json(new { message = string.Join(' ', sentences.OfType<string>()) });

        int MonthsOf(string name) => int.TryParse(form[name], out var months) ? months : 0;
    }
}
