using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Json.Schema;
using Xunit;

namespace Testing;

/// <summary>Compares the documents of the APIs with the services.</summary>
public static partial class ApiDocuments
{
    private const string Renew = "UPDATE_OPENAPI";

    /// <summary>Checks a generated OpenAPI document, and that it is the committed one. <c>UPDATE_OPENAPI=1</c> writes it first.</summary>
    /// <param name="committed">Its path in the repository.</param>
    public static async Task CheckAsync(string committed, string served)
    {
        var path = Repository.PathOf(committed);
        if (Environment.GetEnvironmentVariable(Renew) == "1")
        {
            await File.WriteAllTextAsync(path, served, Ct);
        }

        Assert.True(
            await File.ReadAllTextAsync(path, Ct) == served,
            $"{committed} is not what the service serves. Renew it: run this test with {Renew}=1, and read the difference."
        );
        var document = JsonNode.Parse(served)!;
        var operations = Operations(document).Concat(Operations(document, "webhooks")).ToList();
        Assert.Equal("/", (string?)document["servers"]![0]!["url"]);
        Assert.Distinct(operations.Select(pair => (string?)pair.Operation["operationId"]));
        Assert.All(operations, pair => Assert.NotEmpty((string)pair.Operation["summary"]!));
        Assert.All(operations, pair => Assert.NotNull(pair.Operation["security"]));
        AssertValid(
            document,
            from pair in operations
            from body in Bodies(pair.Operation)
            where body.Media["example"] is not null
            select (pair.Name, body.Media["schema"]!, body.Media["example"])
        );
    }

    /// <summary>Reads a document of docs/openapi.</summary>
    public static JsonNode Committed(string name) => JsonNode.Parse(File.ReadAllText(Repository.PathOf($"docs/openapi/{name}.json")))!;

    /// <summary>Lists operations, with names such as <c>GET /health</c>.</summary>
    public static IEnumerable<(string Name, JsonObject Operation)> Operations(JsonNode document, string section = "paths") =>
        from path in document[section]?.AsObject() ?? []
        from operation in path.Value!.AsObject()
        select ($"{operation.Key.ToUpperInvariant()} {path.Key}", operation.Value!.AsObject());

    public static IEnumerable<(string Type, JsonNode Media)> Bodies(JsonObject operation) =>
        operation["responses"]!
            .AsObject()
            .Select(answer => answer.Value!["content"])
            .Append(operation["requestBody"]?["content"])
            .OfType<JsonObject>()
            .SelectMany(content => content.Select(media => (media.Key, media.Value!)));

    /// <summary>Validates values with JsonSchema.Net, including formats. A member that its schema does not list is an error too.</summary>
    public static void AssertValid(JsonNode document, params IEnumerable<(string Name, JsonNode Schema, JsonNode? Value)> cases)
    {
        var definitions = document["components"]!["schemas"]!.DeepClone().AsObject();
        foreach (var (_, definition) in definitions)
        {
            definition!["additionalProperties"] = false;
        }

        // One schema for all cases, because building one takes longer than using it.
        JsonObject schemas = [],
            values = [];
        foreach (var (name, schema, value) in cases)
        {
            var key = $"{values.Count}-{string.Concat(name.Select(letter => char.IsLetter(letter) ? letter : '-'))}";
            (schemas[key], values[key]) = (schema.DeepClone(), value?.DeepClone());
        }

        Assert.NotEmpty(values);
        var all = $$"""{"$schema":"https://json-schema.org/draft/2020-12/schema","$defs":{{definitions}},"properties":{{schemas}} }""";
        var result = JsonSchema
            .FromText(all.Replace("#/components/schemas/", "#/$defs/", StringComparison.Ordinal))
            .Evaluate(
                JsonSerializer.SerializeToElement(values),
                new() { OutputFormat = OutputFormat.List, RequireFormatValidation = true }
            );
        var errors = result.Details?.SelectMany(part => part.Errors?.Select(error => $"{part.InstanceLocation}: {error.Value}") ?? []);
        Assert.True(result.IsValid, string.Join('\n', errors ?? []));
    }

    /// <summary>Matches the requests in a <c>.http</c> file, with the groups method and path.</summary>
    [GeneratedRegex(
        @"^(?<method>[A-Z]+) \{\{host\}\}(?<path>/[^\s?]*)(\?\S*)?$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        1000
    )]
    public static partial Regex RequestLine();
}
