namespace VideoPlatform.Client;

/// <param name="Events">By names such as video_ready.</param>
/// <param name="Secret">Only in the response that creates the webhook.</param>
public sealed record WebhookInfo(
    Guid Id,
    string Url,
    IReadOnlyDictionary<string, bool> Events,
    bool IsActive,
    string? DisabledReason,
    DateTimeOffset CreatedAt,
    string? Secret
);

/// <summary>Fields that are null stay as they are. Without a secret, a new webhook gets a random one.</summary>
public sealed record WebhookEdit(
    string? Url = null,
    IReadOnlyDictionary<string, bool>? Events = null,
    string? Secret = null,
    bool? IsActive = null
);

/// <param name="Status">pending, delivered, failed or superseded.</param>
/// <param name="Payload">Null in lists, like <paramref name="Attempts"/>.</param>
public sealed record DeliveryInfo(
    Guid Id,
    string Event,
    string Status,
    int AttemptCount,
    DateTimeOffset CreatedAt,
    DateTimeOffset? NextAttemptAt,
    int? ResponseStatus,
    string? Error,
    JsonElement? Payload,
    IReadOnlyList<DeliveryAttemptInfo>? Attempts
);

public sealed record DeliveryAttemptInfo(DateTimeOffset At, int? ResponseStatus, int? LatencyMs, string? Error);

public sealed record DeliveryList(IReadOnlyList<DeliveryInfo> Deliveries, string? Next);

/// <param name="Event">Such as video.ready.</param>
public sealed record WebhookNotice(string Event, DateTimeOffset Timestamp, JsonElement Data)
{
    /// <summary>Reads the data, for example as a <see cref="Video"/> or a <see cref="Job"/>. It has only some of their fields.</summary>
    public T DataAs<T>() => Data.Deserialize<T>(WireJson.SnakeCase)!;
}
