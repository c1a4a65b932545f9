using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Live.Api.Streams;

namespace Live.Api.Restreaming;

/// <param name="Url">The server and the application, without the key: rtmp or rtmps.</param>
/// <param name="Key">The other service's stream key.</param>
/// <param name="Name">By default the URL's host.</param>
/// <param name="Enabled">By default true.</param>
public sealed record CreateRestream(
    [property: MaxLength(RestreamReader.MaxText)] string Url,
    [property: Length(1, RestreamReader.MaxText)] string Key,
    [property: MaxLength(RestreamReader.MaxName)] string? Name,
    bool? Enabled
);

/// <summary>Absent and empty fields stay as they are.</summary>
public sealed record UpdateRestream(
    [property: MaxLength(RestreamReader.MaxText)] string? Key,
    [property: MaxLength(RestreamReader.MaxName)] string? Name,
    bool? Enabled
);

public sealed record RestreamsBody(IReadOnlyList<RestreamTarget> Restreams);

/// <summary>Validates the bodies. No issue repeats a value, because any of them can be a key.</summary>
internal static class RestreamReader
{
    public const int MaxText = 500;
    public const int MaxName = 100;

    public static MessageResult? Read(JsonElement body, WebhookTargets targets, out CreateRestream request)
    {
        ValidationIssues issues = new();
        var url = issues.Requires(body, "url", out _) ? Text(body, "url", MaxText, issues) : null;
        if (url is not null && IssueOf(url, targets) is { } issue)
        {
            issues.Add(issue);
        }

        issues.Requires(body, "key", out _);
        var (key, name, enabled) = ReadChangeable(body, issues);
        issues.RefuseOthers(body, "", "url", "key", "name", "enabled");
        request = new(url ?? "", key ?? "", name, enabled);
        return issues.Refusal;
    }

    public static MessageResult? Read(JsonElement body, out UpdateRestream request)
    {
        ValidationIssues issues = new();
        request = ReadChangeable(body, issues);
        issues.RefuseOthers(body, "", "key", "name", "enabled");
        return issues.Refusal;
    }

    private static string? IssueOf(string text, WebhookTargets targets) =>
        text.AsSpan().ContainsAnyExceptInRange('!', '~')
        || !Uri.TryCreate(text, UriKind.Absolute, out var url)
        || url
            is not {
                Scheme: "rtmp" or "rtmps",
                Host.Length: > 0 and < 254,
                Port: not 0,
                UserInfo: "",
                Fragment: "",
                AbsolutePath.Length: > 1
            }
            ? "url must be like rtmp://HOST/APPLICATION or rtmps://HOST/APPLICATION."
        : targets.Refuses(url.IdnHost)
            ? "url contains an address that is not public. The platform's operator can allow the host with webhooks:allowedHosts."
        : null;

    private static UpdateRestream ReadChangeable(JsonElement body, ValidationIssues issues)
    {
        var isGiven = body.TryGetProperty("enabled", out var enabled) && enabled.ValueKind != JsonValueKind.Null;
        if (isGiven && enabled.ValueKind is not (JsonValueKind.True or JsonValueKind.False))
        {
            issues.Add("enabled must be true or false.");
        }

        return new(
            Text(body, "key", MaxText, issues),
            Text(body, "name", MaxName, issues),
            isGiven ? enabled.ValueKind == JsonValueKind.True : null
        );
    }

    private static string? Text(JsonElement body, string field, int maxLength, ValidationIssues issues) =>
        body.TryGetProperty(field, out var value)
        && value.ValueKind != JsonValueKind.Null
        && issues.ReadsText(value, field, maxLength, out var text)
        && text.Length > 0
            ? text
            : null;
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RestreamsBody))]
internal sealed partial class RestreamBodyJson : JsonSerializerContext;
