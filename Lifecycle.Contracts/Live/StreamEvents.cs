using System.Text.Json.Serialization;

namespace Lifecycle.Contracts.Live;

/// <summary>
/// The Stream orchestration API's event envelope, in EventBridge's format. Events with the same AMQP <c>message_id</c> are the same event.
/// </summary>
/// <param name="DetailType">The name of the detail's type.</param>
/// <param name="Source">The configured event source.</param>
public sealed record StreamEvent<T>([property: JsonPropertyName("detail-type")] string DetailType, string Source, T Detail);

/// <param name="Protocol">rtmp, rtmps or srt.</param>
/// <param name="Url">The encoder's primary input: the platform's own ingest at /live/{streamId}, or an allowed host.</param>
/// <param name="BackupUrl">The input to use if the primary one sends no media.</param>
public sealed record IngestEndpoint(string Protocol, string Url, string? BackupUrl);

/// <summary>Reports that a live stream was requested.</summary>
/// <param name="StartTime">In whole seconds with an offset, as the specification requires.</param>
/// <param name="Metadata">Without the entitlement, which is a secret.</param>
public sealed record StreamProvisionRequested(
    string StreamId,
    IReadOnlyList<IngestEndpoint> IngestEndpoints,
    string Title,
    string StartTime,
    IReadOnlyDictionary<string, string>? Metadata
)
{
    public const string DetailType = nameof(StreamProvisionRequested);
}

/// <summary>Reports a stream's new status, or a message about its input with the unchanged status.</summary>
/// <param name="Status">The status by its wire name.</param>
public sealed record StreamLifecycleProgressed(string StreamId, string Status, string? Reason, string? OccurredAt)
{
    public const string DetailType = nameof(StreamLifecycleProgressed);
}

/// <summary>
/// Wakes the orchestrator through <c>video.events</c>, inside the platform only. A stream's workflow can continue; the database says why.
/// </summary>
public sealed record StreamWake(string StreamId)
{
    public const string Type = "videoplatform.stream.wake.v1";
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(StreamEvent<StreamProvisionRequested>))]
[JsonSerializable(typeof(StreamEvent<StreamLifecycleProgressed>))]
[JsonSerializable(typeof(StreamWake))]
[JsonSerializable(typeof(InputReport))]
[JsonSerializable(typeof(IReadOnlyList<IngestEndpoint>))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, string>))]
public sealed partial class StreamJson : JsonSerializerContext;
