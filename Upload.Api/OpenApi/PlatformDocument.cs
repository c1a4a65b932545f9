using System.Text;
using System.Text.Json.Nodes;

namespace Upload.Api.OpenApi;

/// <summary>Merges this service's OpenAPI document with those of the other services, from docs/openapi, into one for the gateway.</summary>
internal static class PlatformDocument
{
    private static readonly string[] _others = ["streaming-api.json", "live-api.json", "storage-metadata.json"];

    /// <summary>Members that are merged. All others come from this service's document.</summary>
    private static readonly string[] _tables = ["paths", "components", "x-events", "x-stateMachines"];

    private static readonly JsonSerializerOptions _written = new() { Encoder = JsonEscaping.Encoder };

    /// <param name="own">This service's document.</param>
    /// <exception cref="InvalidOperationException">Two services describe the same item differently.</exception>
    public static byte[] Of(byte[] own)
    {
        var whole = JsonNode.Parse(own)!.AsObject();
        var tags = whole["tags"]!.AsArray();
        foreach (var name in _others)
        {
            using var stream = typeof(PlatformDocument).Assembly.GetManifestResourceStream(name)
                ?? throw new InvalidOperationException($"{name} is not embedded.");
            var part = JsonNode.Parse(stream)!.AsObject();
            foreach (var path in (string[])["/health", "/openapi.json"])
            {
                part["paths"]!.AsObject().Remove(path); // every service has these; the gateway serves those of this one
            }

            foreach (var tag in part["tags"]!.AsArray().Where(tag => !tags.Any(known => JsonNode.DeepEquals(known!["name"], tag!["name"]))))
            {
                tags.Add(tag!.DeepClone());
            }

            foreach (var table in _tables.Where(part.ContainsKey))
            {
                Merge(whole, table, part[table]!);
            }
        }

        return [.. Encoding.UTF8.GetBytes(whole.ToJsonString(_written)), (byte)'\n'];
    }

    private static void Merge(JsonObject into, string name, JsonNode value)
    {
        if (into[name] is not { } known)
        {
            into[name] = value.DeepClone();
        }
        else if (known is JsonObject table && value is JsonObject more && !JsonNode.DeepEquals(known, value))
        {
            foreach (var (key, each) in more)
            {
                Merge(table, key, each!);
            }
        }
        else if (!JsonNode.DeepEquals(known, value) && name != "description")
        {
            throw new InvalidOperationException($"Two services describe {name}.");
        }
    }
}
