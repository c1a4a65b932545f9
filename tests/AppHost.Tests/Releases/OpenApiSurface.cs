using System.Text.Json.Nodes;

namespace AppHost.Tests.Releases;

/// <summary>
/// Reads parameters, statuses, headers and fields from an OpenAPI document. A field is <c>path:type</c>, an allowed value is
/// <c>path=value</c>, and <c>path?</c> says that a request can leave it out.
/// </summary>
internal sealed class OpenApiSurface(string api, JsonNode document)
{
    /// <summary>Ends schemas that contain themselves.</summary>
    private const int MaxDepth = 12;

    private static readonly string[] _combinations = ["allOf", "anyOf", "oneOf"];

    public static IEnumerable<Promise> Of(Checkout version) =>
        version
            .Files.Where(file => Path.GetFileName(Path.GetDirectoryName(file)) == "openapi" && Path.GetExtension(file) == ".json")
            .SelectMany(file => new OpenApiSurface(Path.GetFileNameWithoutExtension(file), JsonNode.Parse(version.Read(file))!).Read());

    private IEnumerable<Promise> Read() =>
        from path in Members(document["paths"]).Concat(Members(document["webhooks"]))
        from operation in Members(path.Value)
        where operation.Value is JsonObject
        let name = $"{api} {operation.Key.ToUpperInvariant()} {Surface.Pattern(@"\{\w+\}").Replace(path.Key, "{}")}"
        from promise in Request(operation.Value!, isWebhook: path.Key[0] != '/')
            .Select(item => new Promise($"request {name}", item))
            .Concat(Responses(name, operation.Value!))
        select promise with
        {
            Item = promise.Item.Replace(' ', '+'),
        };

    private IEnumerable<string> Request(JsonNode operation, bool isWebhook) =>
        Elements(operation["parameters"])
            .Where(parameter => $"{parameter["in"]}" != "path")
            .SelectMany(parameter =>
                Fields(parameter["schema"], $"{parameter["in"]}.{parameter["name"]}", isInput: false)
                    .Concat(isWebhook || (bool?)parameter["required"] == true ? [] : [$"{parameter["in"]}.{parameter["name"]}?"])
            )
            .Concat(Content(operation["requestBody"], isInput: !isWebhook));

    /// <summary>The errors of an API share their fields, so these are listed once.</summary>
    private IEnumerable<Promise> Responses(string name, JsonNode operation) =>
        Members(operation["responses"])
            .SelectMany(response =>
                Content(response.Value, isInput: false)
                    .Concat(Members(Resolve(response.Value)?["headers"]).Select(header => $"header.{header.Key}"))
                    .Select(item => new Promise(response.Key[0] < '4' ? $"response {name}" : $"errors {api}", item))
                    .Append(new($"response {name}", response.Key))
            );

    private IEnumerable<string> Content(JsonNode? body, bool isInput) =>
        Members(Resolve(body)?["content"]).SelectMany(type => Fields(type.Value!["schema"], "", isInput).Append(type.Key));

    private List<string> Fields(JsonNode? reference, string path, bool isInput, int depth = 0)
    {
        if (depth > MaxDepth || Resolve(reference) is not JsonObject schema)
        {
            return [];
        }

        List<string> fields =
        [
            .. Elements(schema["type"]).Where(type => $"{type}" is not "null").Select(type => $"{path}:{type}"),
            .. Elements(schema["enum"] ?? schema["const"]).Select(value => $"{path}={value}"),
            .. Fields(schema["items"] ?? schema["additionalProperties"], $"{path}[]", isInput, depth + 1),
            .. _combinations.SelectMany(kind => Elements(schema[kind])).SelectMany(part => Fields(part, path, isInput, depth + 1)),
        ];
        foreach (var (name, property) in Members(schema["properties"]))
        {
            fields.AddRange(Fields(property, $"{path}.{name}", isInput, depth + 1).DefaultIfEmpty($"{path}.{name}"));
            if (isInput && !Elements(schema["required"]).Any(required => $"{required}" == name))
            {
                fields.Add($"{path}.{name}?");
            }
        }

        return fields;
    }

    private JsonNode? Resolve(JsonNode? node) =>
        (node as JsonObject)?["$ref"] is { } target
            ? $"{target}".Split('/').Skip(1).Aggregate(document, (parent, key) => parent[key]!)
            : node;

    private JsonObject Members(JsonNode? node) => Resolve(node) as JsonObject ?? [];

    private IEnumerable<JsonNode> Elements(JsonNode? node) => (node is JsonArray list ? list.Select(Resolve) : [node]).OfType<JsonNode>();
}
