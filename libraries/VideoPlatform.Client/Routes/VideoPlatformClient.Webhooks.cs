namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<WebhookInfo> CreateWebhookAsync(WebhookEdit webhook, CancellationToken ct = default) =>
        SendAsync<WebhookInfo>(new(Post, "/api/v1/webhooks", webhook), ct);

    public Task<IReadOnlyList<WebhookInfo>> ListWebhooksAsync(CancellationToken ct = default) =>
        ListAsync<WebhookInfo>(new(Get, "/api/v1/webhooks"), "webhooks", ct);

    public Task<WebhookInfo> GetWebhookAsync(Guid webhookId, CancellationToken ct = default) =>
        SendAsync<WebhookInfo>(new(Get, $"/api/v1/webhooks/{webhookId}"), ct);

    public Task<WebhookInfo> UpdateWebhookAsync(Guid webhookId, WebhookEdit edit, CancellationToken ct = default) =>
        SendAsync<WebhookInfo>(new(Patch, $"/api/v1/webhooks/{webhookId}", edit), ct);

    public Task DeleteWebhookAsync(Guid webhookId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/webhooks/{webhookId}"), ct);

    public Task<DeliveryInfo> TestWebhookAsync(Guid webhookId, CancellationToken ct = default) =>
        SendAsync<DeliveryInfo>(new(Post, $"/api/v1/webhooks/{webhookId}/test"), ct);

    public IAsyncEnumerable<DeliveryInfo> ListDeliveriesAsync(Guid webhookId, string? status = null, CancellationToken ct = default) =>
        PagesAsync<DeliveryInfo>(WithQuery($"/api/v1/webhooks/{webhookId}/deliveries", new { status }), "deliveries", ct);

    public Task<DeliveryInfo> GetDeliveryAsync(Guid webhookId, Guid deliveryId, CancellationToken ct = default) =>
        SendAsync<DeliveryInfo>(new(Get, $"/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}"), ct);

    public Task<DeliveryInfo> ReplayDeliveryAsync(Guid webhookId, Guid deliveryId, CancellationToken ct = default) =>
        SendAsync<DeliveryInfo>(new(Post, $"/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/replay"), ct);
}
