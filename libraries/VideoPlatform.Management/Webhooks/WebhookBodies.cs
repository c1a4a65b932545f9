using Lifecycle.Contracts.Webhooks;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Webhooks;

/// <param name="Events">Events by key, such as <c>job_started</c>. Absent ones are off; in a PATCH they stay unchanged.</param>
/// <param name="Secret">Generated if absent in a new webhook. The response then contains it.</param>
public sealed record WebhookRequest(
    [property: Field(FieldSyntax.Trimmed)] string? Url,
    [property: Field(FieldSyntax.Events)] Dictionary<string, bool>? Events,
    string? Secret,
    bool? IsActive
);

/// <param name="Secret">Only the response that generated the secret contains it.</param>
public sealed record WebhookBody(
    Guid Id,
    string Url,
    IReadOnlyDictionary<string, bool> Events,
    bool IsActive,
    string? DisabledReason,
    DateTimeOffset CreatedAt,
    string? Secret = null
)
{
    public static WebhookBody Of(Webhook webhook, string? secret = null) =>
        new(
            webhook.Id,
            webhook.Url,
            WebhookEvents.Keys.ToDictionary(key => key, key => webhook.Events.GetValueOrDefault(key)),
            webhook.IsActive,
            webhook.DisabledReason,
            webhook.CreatedAt,
            secret
        );
}

public sealed record WebhooksBody(IReadOnlyList<WebhookBody> Webhooks);

/// <param name="Status">pending, delivered, failed or superseded.</param>
/// <param name="AttemptCount">Attempts since the delivery was created or last replayed.</param>
/// <param name="ResponseStatus">HTTP status of the last attempt.</param>
public sealed record DeliveryBody(
    Guid Id,
    Guid WebhookId,
    string Event,
    string Status,
    int AttemptCount,
    DateTimeOffset CreatedAt,
    DateTimeOffset? NextAttemptAt,
    DateTimeOffset? EndedAt,
    int? ResponseStatus,
    string? Error
)
{
    public static DeliveryBody Of(Delivery delivery) =>
        new(
            delivery.Id,
            delivery.WebhookId,
            delivery.Event,
            DeliveryLifecycle.Table.NameOf(delivery.State),
            delivery.Attempts,
            delivery.CreatedAt,
            delivery.NextAttemptAt,
            delivery.EndedAt,
            delivery.Status,
            delivery.Error
        );

    /// <summary>The payload as sent. Lists omit it, as well as the attempts.</summary>
    public JsonElement? Payload { get; init; }

    public IReadOnlyList<AttemptBody>? Attempts { get; init; }
}

public sealed record AttemptBody(DateTimeOffset At, int? ResponseStatus, int? LatencyMs, string? Error)
{
    private const string CutShort = "The sender stopped before it recorded the outcome. The delivery is sent again.";

    public static AttemptBody Of(DeliveryAttempt attempt) =>
        new(
            attempt.At,
            attempt.Status,
            attempt.LatencyMs,
            attempt.Error ?? (attempt.LatencyMs is null && !attempt.IsRunning ? CutShort : null)
        );
}

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record DeliveriesBody(IReadOnlyList<DeliveryBody> Deliveries, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(WebhookRequest))]
[JsonSerializable(typeof(WebhookBody))]
[JsonSerializable(typeof(WebhooksBody))]
[JsonSerializable(typeof(DeliveryBody))]
[JsonSerializable(typeof(DeliveriesBody))]
internal sealed partial class WebhookBodyJson : JsonSerializerContext;
