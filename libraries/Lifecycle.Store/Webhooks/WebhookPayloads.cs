using System.Buffers;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Lifecycle.Store.Webhooks;

/// <param name="Progress">0 to 100.</param>
/// <param name="Error">Only for a failed job.</param>
public sealed record JobEventData(
    Guid Id,
    Guid VideoId,
    string Status,
    int Priority,
    double Progress,
    DateTime CreatedAt,
    DateTime? StartedAt,
    DateTime? FinishedAt,
    JobErrorData? Error
);

public sealed record JobErrorData(string Category, string Reason);

/// <param name="Size">The source's size in bytes.</param>
/// <param name="Status">pending, processing, ready, failed or deleted.</param>
/// <param name="Reason">Only for a failed video.</param>
public sealed record VideoEventData(
    Guid Id,
    string? Filename,
    long? Size,
    string Status,
    string? Reason,
    string Title,
    JsonObject Metadata
);

/// <param name="TotalSize">The announced size in bytes.</param>
/// <param name="UploadedBytes">The bytes that had arrived.</param>
public sealed record UploadEventData(Guid Id, string? Filename, long TotalSize, long UploadedBytes);

public sealed record ImportEventData(Guid Id, string Host, string? Filename, string Reason);

/// <param name="Status">READY, COMPLETE or FAILED.</param>
/// <param name="Reason">The reason for a failure, or the one that was given with another status.</param>
/// <param name="VideoId">The video that the recording becomes.</param>
public sealed record StreamEventData(string Id, string Title, string Status, string? Reason, Guid VideoId);

/// <param name="Id">The disabled webhook. Its URL is omitted, because it may contain a secret that the other receivers must not
/// see.</param>
public sealed record WebhookDisabledData(Guid Id, string Reason);

public sealed record PlaylistEventData(Guid Id, string Title, string Visibility);

public sealed record WebhookTestData(Guid WebhookId);

/// <param name="Limit">Videos allowed per day.</param>
/// <param name="ResetsAt">When the next day begins.</param>
public sealed record QuotaExceededData(int Limit, DateTimeOffset ResetsAt);

/// <param name="Severity">warning or critical.</param>
/// <param name="Code">A stable name for the kind of alert.</param>
/// <param name="Subject">The id of the affected live stream.</param>
public sealed record SystemAlertData(string Severity, string Code, string Message, string Subject);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(JobEventData))]
[JsonSerializable(typeof(VideoEventData))]
[JsonSerializable(typeof(UploadEventData))]
[JsonSerializable(typeof(ImportEventData))]
[JsonSerializable(typeof(StreamEventData))]
[JsonSerializable(typeof(WebhookDisabledData))]
[JsonSerializable(typeof(PlaylistEventData))]
[JsonSerializable(typeof(WebhookTestData))]
[JsonSerializable(typeof(QuotaExceededData))]
[JsonSerializable(typeof(SystemAlertData))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, bool>))]
internal sealed partial class WebhookJson : JsonSerializerContext;

/// <summary>
/// Builds a delivery's body in the Transcoding API's format:
/// <c>{"event":"job.completed","timestamp":"2025-01-17T10:30:00Z","data":{...}}</c>.
/// </summary>
internal static class WebhookPayload
{
    /// <summary>Escapes only what JSON requires, like the API's responses.</summary>
    private static readonly JsonWriterOptions _plain = new() { Encoder = JsonEscaping.Encoder };

    public static byte[] Of<T>(string name, DateTime at, T data, JsonTypeInfo<T> json)
    {
        ArrayBufferWriter<byte> bytes = new(512);
        using Utf8JsonWriter writer = new(bytes, _plain);
        writer.WriteStartObject();
        writer.WriteString("event", name);
        writer.WriteString("timestamp", at.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'"));
        writer.WritePropertyName("data");
        JsonSerializer.Serialize(writer, data, json);
        writer.WriteEndObject();
        writer.Flush();
        return bytes.WrittenSpan.ToArray();
    }
}
