using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Reads a platform's JSON. A member of another type counts as absent.</summary>
public static class LtiValues
{
    public const int MaxIdChars = 255;
    public const int MaxUrlChars = 1000;

    public static JsonElement Parse(ReadOnlySpan<byte> json)
    {
        try
        {
            var value = JsonElement.Parse(json.StartsWith("\uFEFF"u8) ? json[3..] : json);
            JsonStrings.RequireReadable(value);
            return value;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            throw new LtiException("The learning platform has not sent JSON.");
        }
    }

    public static JsonElement At(this JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;

    /// <summary>Also reads a number, as which a platform can send an id.</summary>
    public static string? TextAt(this JsonElement parent, string name) =>
        parent.At(name) is { ValueKind: JsonValueKind.String or JsonValueKind.Number } value ? value.ToString() : null;

    public static double? NumberAt(this JsonElement parent, string name) =>
        double.TryParse(parent.TextAt(name), NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value
            : null;

    public static string[] ListAt(this JsonElement parent, string name) =>
        parent.At(name) is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray().Select(each => each.ToString())]
        : parent.TextAt(name) is { } single ? [single]
        : [];

    public static bool IsId([NotNullWhen(true)] string? text) => text is { Length: > 0 and <= MaxIdChars } && text.IsText();

    /// <summary>A subdomain counts: Blackboard's issuer is blackboard.com, and its services are at developer.blackboard.com.</summary>
    public static bool IsInDomain(Uri address, Uri issuer) =>
        $".{address.Authority}".EndsWith($".{issuer.Authority}", StringComparison.Ordinal);

    /// <summary>LTI requires TLS. A platform on this machine can do without.</summary>
    public static bool IsUrl([NotNullWhen(true)] string? text, int maxChars = MaxUrlChars) =>
        text?.Length <= maxChars
        && text.IsPrintableAscii()
        && Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { UserInfo: "" } and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true });
}
