using Live.Api.Streams;

namespace Live.Api.Channels;

/// <summary>Validates a <see cref="ChannelRequest"/>, and applies it to a channel's settings.</summary>
internal static class ChannelFields
{
    /// <summary>A broadcast's title also has its date.</summary>
    public const int MaxTitle = 100;
    public const int MaxReconnectSeconds = 1800;
    public const int MaxSlots = 4;

    public static string[] Visibilities { get; } = ["public", "unlisted", "private"];

    public static string[] Latencies { get; } = ["normal", "low"];

    /// <returns>The changed settings. They are meaningless if there are issues.</returns>
    public static ChannelSettings Apply(JsonElement body, ChannelSettings settings, ValidationIssues issues)
    {
        foreach (var member in body.EnumerateObject())
        {
            Field field = new(ValidationIssues.Shortened(member.Name), member.Value, issues);
            settings = member.Name switch
            {
                "title" => settings with { Title = issues.ReadsText(member.Value, "title", MaxTitle, out var text) ? text.Trim() : "?" },
                "visibility" => settings with { Visibility = VisibilityNames.Of(field.OneOf(Visibilities)) },
                "latency" => settings with { Latency = field.OneOf(Latencies) },
                "reconnectSeconds" => settings with { ReconnectSeconds = field.Count(MaxReconnectSeconds) },
                "slots" => settings with { Slots = field.Count(MaxSlots) },
                "passthrough" => settings with { Passthrough = field.Flag() },
                "rehearsal" => settings with { Rehearsal = field.Flag() },
                "playlistId" => settings with { PlaylistId = field.Id() },
                "nextStartAt" => settings with { NextStartAt = field.Time() },
                "timeZone" => settings with { TimeZone = field.Text() },
                "privateRecordings" => settings with { PrivateRecordings = field.Flag() },
                _ => field.Refuse("is not expected.", settings),
            };
        }

        if (settings.Title.Length == 0)
        {
            issues.Add("title is required.");
        }

        return settings;
    }

    private sealed class Field(string name, JsonElement value, ValidationIssues issues)
    {
        private bool IsText => value.ValueKind == JsonValueKind.String;

        public string OneOf(string[] words) =>
            Array.Find(words, word => IsText && value.ValueEquals(word)) ?? Refuse($"must be one of {string.Join(", ", words)}.", "");

        public int Count(int max) =>
            value.ValueKind == JsonValueKind.Number && value.TryGetInt32(out var count) && count >= 1 && count <= max
                ? count
                : Refuse($"must be a whole number from 1 to {max}.", 0);

        public bool Flag() =>
            value.ValueKind is JsonValueKind.True or JsonValueKind.False ? value.GetBoolean() : Refuse("must be true or false.", false);

        public string? Text() =>
            value.ValueKind != JsonValueKind.Null && issues.ReadsText(value, name, MaxTitle, out var text) ? text : null;

        public Guid? Id() =>
            value.ValueKind == JsonValueKind.Null ? null
            : IsText && value.TryGetGuid(out var id) ? id
            : Refuse<Guid?>("must be a UUID, or null.", null);

        public DateTime? Time() =>
            value.ValueKind == JsonValueKind.Null ? null
            : IsText && value.TryGetDateTime(out var time) && time is { Kind: not DateTimeKind.Unspecified, Year: >= 2000 and < 3000 }
                ? time.ToUniversalTime()
            : Refuse<DateTime?>("must be a time such as 2026-11-21T18:00:00Z, or null.", null);

        public T Refuse<T>(string issue, T instead)
        {
            issues.Add($"{name} {issue}");
            return instead;
        }
    }
}
