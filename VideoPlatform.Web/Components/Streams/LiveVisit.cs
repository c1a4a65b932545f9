using Lifecycle.Contracts.Live;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Components.Streams;

/// <summary>What a viewer's page shows of a stream or a channel.</summary>
/// <param name="Shared">Present if the channel is shared with the visitor's account.</param>
internal sealed record LiveVisit(LiveStatus Status, SharedChannel? Shared)
{
    public static async Task<LiveVisit> ReadAsync(PlatformApi api, HttpContext context, string id)
    {
        var shared =
            context.User.Identity?.IsAuthenticated == true && ChannelIds.IsValid(id)
                ? await api.FindIfAvailableAsync<SharedChannel>($"/api/v1/public/channels/{id}")
                : null;
        var query = shared is null ? $"{context.Request.QueryOf("entitlement", "token")}" : $"?token={shared.Token}";
        return new(await api.GetAsync<LiveStatus>($"/stream/{Uri.EscapeDataString(id)}/status{query}"), shared);
    }
}
