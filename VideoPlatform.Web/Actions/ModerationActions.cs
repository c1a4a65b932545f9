using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Components;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>What the forms for reports, takedowns, transfers and storage quotas do.</summary>
internal static class ModerationActions
{
    public static void MapModerationActions(this RouteGroupBuilder own)
    {
        own.MapPost("/videos/{id:guid}/report", ReportAsync).AllowAnonymous();
        own.MapPost("/reports/{id:guid}/dismiss", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var dismissed = await api.SendAsync(HttpMethod.Delete, $"/api/v1/reports/{id}", null);
            return context.Done("Dismissed.");
        });
        own.MapPost("/{of:regex(^(videos|streams)$)}/{id}/takedown", TakeDownAsync);
        own.MapPost("/users/{id:guid}/transfer", TransferAsync);
        own.MapPost("/users/{id:guid}/storage-quota", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            var account = (await api.GetAsync<UsageInfo>($"/api/v1/usage?owner={id}")).Accounts.FirstOrDefault(each => each.Id == id);
            var stored = EditedFields.Quota(account is { HasOwnQuota: true } ? account.Quota : null);
            return await context.SaveAsync(api, HttpMethod.Put, $"/api/v1/users/{id}/storage-quota", stored);
        });
        own.MapPost("/default-storage-quota", async (HttpContext context, PlatformApi api) =>
        {
            var stored = EditedFields.Quota((await api.GetAsync<UsageInfo>("/api/v1/usage?limit=1")).DefaultQuota);
            return await context.SaveAsync(api, HttpMethod.Put, "/api/v1/usage/default-quota", stored);
        });
    }

    private static async Task<IResult> ReportAsync(HttpContext context, PlatformApi api, Guid id, [FromForm] string? reason)
    {
        var token = context.Request.QueryOf("token");
        using var sent = await api.SendAsync(HttpMethod.Post, $"/api/v1/videos/{id}/reports{token}", new { reason });
        return context.Done("Sent.", $"/watch/{id}/report{token.Add("sent", "1")}");
    }

    private static async Task<IResult> TakeDownAsync(HttpContext context, PlatformApi api, string of, string id, [FromForm] string? reason)
    {
        using var taken = await api.SendAsync(HttpMethod.Post, $"/api/v1/{of}/{Uri.EscapeDataString(id)}/takedown", new { reason });
        // The video's own page changes as a whole; lists refresh in place.
        var page = $"/videos/{id}";
        return context.Done(
            "Taken down.",
            context.Request.Headers.Referer.ToString().Contains(page, StringComparison.Ordinal) ? page : null
        );
    }

    private static async Task<IResult> TransferAsync(HttpContext context, PlatformApi api, Guid id, [FromForm] string? to)
    {
        var moved = await api.SendAsync<TransferInfo>(HttpMethod.Post, $"/api/v1/users/{id}/transfer", new { to });
        return context.Done(
            moved.Complete
                ? context.Say("Videos transferred: {0}. Courses: {1}. Channels: {2}.", moved.Transferred, moved.Playlists, moved.Channels)
                : context.Say("Videos transferred: {0}. Transfer again for the rest.", moved.Transferred)
        );
    }
}
