namespace Live.Api.Streams;

/// <param name="Reason"><see langword="null"/> if there was none, or an empty one.</param>
internal sealed record StreamUpdateRequest(string StreamId, StreamStatus Status, string? Reason);

/// <summary>Validates the body of PUT /streams against its schema.</summary>
internal static class StreamUpdateReader
{
    public const int MaxReason = 280;

    /// <summary>In the specification's order, which is not that of the lifecycle.</summary>
    public static IReadOnlyList<string> Statuses { get; } =
    [
        .. new[] { StreamStatus.Provisioning, StreamStatus.Ready, StreamStatus.Live, StreamStatus.Failed, StreamStatus.Complete }.Select(
            StreamLifecycle.Table.NameOf
        ),
    ];

    /// <returns>The refusal, or <see langword="null"/>.</returns>
    public static MessageResult? Read(JsonElement body, out StreamUpdateRequest request)
    {
        ValidationIssues issues = new();
        var hasId = issues.Requires(body, "streamId", out var id);
        issues.Requires(body, "status", out var given);
        var streamId = hasId ? StreamRequestReader.ReadId(id, issues) : "";
        var status = given.ValueKind == JsonValueKind.String ? StreamLifecycle.Table.Find(given.GetString()!) : null;
        if (status is null)
        {
            issues.Add($"status must be one of {string.Join(", ", Statuses)}.");
        }

        string? reason = null;
        if (body.TryGetProperty("reason", out var why) && issues.ReadsText(why, "reason", MaxReason, out var text) && text.Length > 0)
        {
            reason = text;
        }

        issues.RefuseOthers(body, "", "streamId", "status", "reason");
        request = new(streamId, status ?? default, reason);
        return issues.Refusal;
    }
}
