using System.Globalization;
using System.Text.RegularExpressions;
using Live.Api.Orchestration;

namespace Live.Api.Streams;

/// <summary>Validates the body of POST /streams against its schema and the platform's abilities.</summary>
internal sealed partial class StreamRequestReader(IngestUrls urls)
{
    public const int MaxTitle = 140;

    /// <summary>An encoder reads one input at a time and tries the endpoints in order.</summary>
    public const int MaxEndpoints = 8;

    /// <returns>The refusal, or <see langword="null"/>.</returns>
    public MessageResult? Read(JsonElement body, out StreamRequest request)
    {
        ValidationIssues issues = new();
        var hasId = issues.Requires(body, "streamId", out var id);
        var hasTitle = issues.Requires(body, "title", out var title);
        var hasStart = issues.Requires(body, "startTime", out var start);
        issues.Requires(body, "ingestEndpoints", out var endpoints);

        var streamId = hasId ? ReadId(id, issues) : "";
        var name = hasTitle && issues.ReadsText(title, "title", MaxTitle, out var text) ? text : "";
        var startTime = hasStart ? ReadStart(start, issues) : default;
        var inputs = ReadEndpoints(endpoints, streamId, issues);
        var metadata = ReadMetadata(body, issues);
        issues.RefuseOthers(body, "", "streamId", "title", "startTime", "ingestEndpoints", "metadata");

        request = new(streamId, name, startTime, inputs, metadata, []);
        request = request with { Sha256 = CanonicalRequest.HashOf(request) };
        return issues.Refusal;
    }

    /// <summary>Validates a stream id, for PUT too.</summary>
    internal static string ReadId(JsonElement value, ValidationIssues issues)
    {
        var id = value.ValueKind == JsonValueKind.String ? value.GetString() : null;
        if (StreamIds.IsValid(id))
        {
            return id;
        }

        issues.Add(
            id is null ? "streamId must be a string."
            : StreamIds.LooksLikeVideo(id) ? "streamId must not look like a UUID."
            : $"streamId must match {StreamIds.Pattern}."
        );
        return "";
    }

    private static DateTimeOffset ReadStart(JsonElement value, ValidationIssues issues)
    {
        // The pattern is RFC 3339's; the parser alone would accept more.
        if (
            value.ValueKind == JsonValueKind.String
            && value.GetString() is { } text
            && DateTimePattern().IsMatch(text)
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.None, out var start)
        )
        {
            return start.ToUniversalTime();
        }

        issues.Add("startTime must be an RFC 3339 date-time.");
        return default;
    }

    private IngestEndpoint[] ReadEndpoints(JsonElement value, string streamId, ValidationIssues issues)
    {
        if (value.ValueKind == JsonValueKind.Array && value.GetArrayLength() is > 0 and <= MaxEndpoints)
        {
            return
            [
                .. value
                    .EnumerateArray()
                    .Select((item, index) => ReadEndpoint(item, $"ingestEndpoints[{index}]", streamId, issues))
                    .OfType<IngestEndpoint>(),
            ];
        }

        issues.Add(
            value.ValueKind == JsonValueKind.Array && value.GetArrayLength() > 0
                ? $"ingestEndpoints must have at most {MaxEndpoints} entries."
                : "ingestEndpoints must be a non-empty list."
        );
        return [];
    }

    private IngestEndpoint? ReadEndpoint(JsonElement item, string path, string streamId, ValidationIssues issues)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            issues.Add($"{path} must be an object.");
            return null;
        }

        var before = issues.Count;
        var protocol = issues.Requires(item, $"{path}.protocol", out var given) ? ReadProtocol(given, path, issues) : "";
        var kept = issues.Requires(item, $"{path}.url", out var url) ? ReadUrl(url, $"{path}.url", streamId, protocol, issues) : "";
        var backup = item.TryGetProperty("backupUrl", out var second)
            ? ReadUrl(second, $"{path}.backupUrl", streamId, protocol, issues)
            : null;
        issues.RefuseOthers(item, $"{path}.", "protocol", "url", "backupUrl");
        return issues.Count == before ? new(protocol, kept, backup) : null;
    }

    private static string ReadProtocol(JsonElement value, string path, ValidationIssues issues)
    {
        if (value.ValueKind == JsonValueKind.String && IngestUrls.Protocols.Contains(value.GetString()!))
        {
            return value.GetString()!;
        }

        issues.Add($"{path}.protocol must be one of {string.Join(", ", IngestUrls.Protocols)}.");
        return "";
    }

    private string ReadUrl(JsonElement value, string path, string streamId, string protocol, ValidationIssues issues)
    {
        if (value.ValueKind != JsonValueKind.String)
        {
            issues.Add($"{path} must be a string.");
        }
        else if (protocol.Length > 0) // without a valid protocol, the address cannot be checked
        {
            if (urls.Refusal(streamId, protocol, value.GetString()!, out var kept) is not { } refusal)
            {
                return kept;
            }

            issues.Add($"{path} {refusal}");
        }

        return "";
    }

    private static SortedDictionary<string, string> ReadMetadata(JsonElement body, ValidationIssues issues)
    {
        SortedDictionary<string, string> metadata = new(StringComparer.Ordinal);
        if (!body.TryGetProperty("metadata", out var value))
        {
            return metadata;
        }

        if (value.ValueKind != JsonValueKind.Object)
        {
            issues.Add("metadata must be an object.");
            return metadata;
        }

        if (value.GetPropertyCount() > StreamMetadata.MaxEntries)
        {
            issues.Add($"metadata must have at most {StreamMetadata.MaxEntries} entries.");
            return metadata;
        }

        foreach (var member in value.EnumerateObject())
        {
            var path = $"metadata.{ValidationIssues.Shortened(member.Name)}";
            if (member.Name.Length > StreamMetadata.MaxKey || member.Name.Any(char.IsControl))
            {
                issues.Add($"{path} must have a name of at most {StreamMetadata.MaxKey} characters, without control characters.");
            }
            else if (issues.ReadsText(member.Value, path, StreamMetadata.MaxValue, out var text))
            {
                metadata.Add(member.Name, text);
                if (StreamMetadata.IsEntitlement(member.Name.Trim()) && string.IsNullOrWhiteSpace(text))
                {
                    issues.Add($"{path} must not be blank. Omit it to make the stream public.");
                }
            }
        }

        if (metadata.Sum(pair => pair.Key.Length + pair.Value.Length) > StreamMetadata.MaxChars)
        {
            issues.Add($"metadata must have at most {StreamMetadata.MaxChars} characters in total.");
        }

        return metadata;
    }

    [GeneratedRegex(
        @"\A[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt][0-9]{2}:[0-9]{2}:[0-9]{2}(?:\.[0-9]{1,9})?(?:[Zz]|[+-][0-9]{2}:[0-9]{2})\z",
        RegexOptions.None,
        1000
    )]
    private static partial Regex DateTimePattern();
}
