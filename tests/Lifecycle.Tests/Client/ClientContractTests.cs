using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.WebUtilities;
using VideoPlatform.Client;

namespace Lifecycle.Tests.Client;

/// <summary>Calls the client's methods with every argument set, and responds with the examples of the OpenAPI documents.</summary>
public sealed class ClientContractTests
{
    /// <summary>Signing in and share links are for browsers. The rest has an equivalent with a method.</summary>
    private const string Omitted =
        "^HEAD |/auth/(close|email|join|link|logins|offer/join|password|share-link|sso)|/public/shared|[.]json$"
        + "|/auth/lti/|/lti/session|/queue/stats|/videos/upload|/output/|^PUT /api/v1/webhooks";

    private readonly List<(string Name, JsonObject Operation)> _operations =
    [
        .. ((string[])["upload-api", "live-api", "streaming-api"]).SelectMany(name =>
            ApiDocuments.Operations(ApiDocuments.Committed(name))
        ),
    ];
    private readonly HashSet<string> _called = [];
    private readonly HashSet<string> _faults = [];

    /// <summary>A type can serve several routes, so one of them must have each field.</summary>
    private readonly Dictionary<string, bool> _isDocumented = [];
    private (JsonNode? Schema, JsonSerializerOptions Spelling) _last;

    [Fact]
    public async Task The_client_and_the_documents_have_the_same_routes_parameters_and_fields()
    {
        using TemporaryFile file = new(1);
        using HttpClient http = new(new Interceptor((request, _) => RespondAsync(request)));
        VideoPlatformClient client = new(http, new() { Endpoint = new("http://127.0.0.1"), ParallelParts = 1 });
        // tus answers in headers, which have no examples. ClientTests runs UploadStreamAsync against the service.
        var methods = typeof(VideoPlatformClient)
            .GetMethods()
            .Where(method => Regex.IsMatch(method.Name, "^(?!Send|WaitFor|UploadStream).*Async$"));
        foreach (var (method, text) in methods.SelectMany(_ => (string[])["talk", "course", "ch_1"], (method, text) => (method, text)))
        {
            var result = method.Invoke(
                client,
                [.. method.GetParameters().Select(each => each.Name == "path" ? file.Path : Sample(each.ParameterType, text))]
            );
            await (result as Task ?? ((IAsyncEnumerable<object>)result!).AnyAsync(Ct).AsTask());
            if (method.ReturnType.GenericTypeArguments is [var type] && _last.Schema is { } schema)
            {
                type = result is Task ? type : typeof(IReadOnlyList<>).MakeGenericType(type);
                var lists = Resolve(schema)["properties"]!.AsObject().Select(each => each.Value!).Where(each => each["items"] is not null);
                CompareResult(method.Name, type, type.IsGenericType ? lists.First() : schema);
            }
        }

        _faults.UnionWith(_isDocumented.Where(field => !field.Value).Select(field => $"{field.Key} is in no response"));
        _faults.UnionWith(
            from name in _operations.Select(each => each.Name).Except(_called)
            where Regex.IsMatch(name, " /(api/v1|streams)") && !Regex.IsMatch(name, Omitted)
            select $"{name} has no method"
        );
        Assert.True(_faults.Count == 0, string.Join('\n', _faults));
    }

    private static bool Fits(string[] route, string[] request) =>
        route.Length == request.Length && route.Zip(request).All(pair => pair.First == pair.Second || pair.First.StartsWith('{'));

    private static object Sample(Type type, string text)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        object[] known =
        [
            text,
            new Uri("http://127.0.0.1"),
            text switch
            {
                "talk" => ContentKind.Video,
                "course" => ContentKind.Playlist,
                _ => ContentKind.Channel,
            },
            Stream.Null,
            new byte[1],
            new JsonObject(),
            new Progress<TransferProgress>(),
            new Dictionary<string, string>(),
            new Dictionary<string, bool>(),
            new[] { text },
            new Guid[1],
            new PlayedSpan[] { new(0, 1) },
            new CutInfo[] { new(0, 1) },
            new ChapterInfo[] { new(0, text) },
            new LiveEndpoint[] { new(text, BackupUrl: text) },
        ];
        return known.FirstOrDefault(type.IsInstanceOfType)
            ?? Activator.CreateInstance(
                type,
                type.IsValueType ? [] : type.GetConstructors()[0].GetParameters().Select(each => Sample(each.ParameterType, text)).ToArray()
            )!;
    }

    private static JsonNode Resolve(JsonNode node) =>
        (string?)node["$ref"] is { } path ? path.Split('/').Skip(1).Aggregate(node.Root, (parent, name) => parent[name]!)
        : node["oneOf"] is JsonArray choices ? Resolve(choices.First(each => $"{each!["type"]}" != "null")!)
        : node;

    private void Expect(bool holds, string fault)
    {
        if (!holds)
        {
            _faults.Add(fault);
        }
    }

    private void ExpectType(string name, JsonNode schema, string type) =>
        Expect(
            schema["type"] is not { } types || $"{types}".Contains(type) || (type == "number" && $"{types}".Contains("integer")),
            $"{name} is no {type}"
        );

    private async Task<HttpResponseMessage> RespondAsync(HttpRequestMessage request)
    {
        var path = request.RequestUri!.AbsolutePath;
        var (name, operation) = _operations.Find(each => Fits(each.Name.Split('/'), $"{request.Method} {path}".Split('/')));
        Assert.True(operation is not null, $"{request.Method} {path} is in no document");
        _called.Add(name);
        var sent = QueryHelpers.ParseQuery(request.RequestUri.Query).Keys.Concat(request.Headers.Select(header => header.Key));
        var parameters = (operation["parameters"]?.AsArray() ?? []).Select(each => $"{Resolve(each!)["name"]}");
        _faults.UnionWith(sent.Except(parameters).Select(each => $"{name} has no parameter {each}"));
        if (request.Content?.Headers.ContentType?.MediaType is { } media)
        {
            CompareBody(
                name,
                JsonNode.Parse(await request.Content.ReadAsStringAsync(Ct))!,
                operation["requestBody"]?["content"]![media]?["schema"]
            );
        }

        var success = Resolve(operation["responses"]!.AsObject().First(each => each.Key[0] == '2').Value!)["content"]?["application/json"];
        _last = (success?["schema"], WireJson.For(path));
        var example = (success?["example"] ?? success?["examples"]?[0]?["value"])?.DeepClone();
        if (path.EndsWith("/initiate", StringComparison.Ordinal))
        {
            example!["total_parts"] = 1;
        }

        return new(HttpStatusCode.OK) { Content = new StringContent($"{example}") };
    }

    private void CompareBody(string name, JsonNode value, JsonNode? schema)
    {
        if (schema is null)
        {
            _faults.Add($"{name} is not accepted");
            return;
        }

        schema = Resolve(schema);
        var (kind, isFreeForm) = (value.GetValueKind(), schema.AsObject().Count == 0);
        ExpectType(name, schema, kind is JsonValueKind.True or JsonValueKind.False ? "boolean" : $"{kind}".ToLowerInvariant());
        foreach (var required in schema["required"]?.AsArray() ?? [])
        {
            Expect(value[$"{required}"] is not null, $"{name} needs {required}");
        }

        foreach (var (key, field) in value as JsonObject ?? [])
        {
            CompareBody($"{name}.{key}", field!, isFreeForm ? schema : schema["properties"]?[key]);
        }

        foreach (var item in value as JsonArray ?? [])
        {
            CompareBody(name, item!, isFreeForm ? schema : schema["items"]);
        }
    }

    private void CompareResult(string name, Type type, JsonNode schema)
    {
        (type, schema) = (Nullable.GetUnderlyingType(type) ?? type, Resolve(schema));
        var kind = type.Name switch
        {
            "Int32" or "Int64" => "integer",
            "Double" => "number",
            "Boolean" => "boolean",
            "String" or "Guid" or "DateOnly" or "DateTimeOffset" => "string",
            "IReadOnlyList`1" => "array",
            _ => "object",
        };
        ExpectType(name, schema, kind);
        Expect(type != typeof(int) || $"{schema["format"]}" != "int64", $"{name} needs 64 bits");
        if (kind == "array")
        {
            CompareResult(name, type.GenericTypeArguments[0], schema["items"]!);
        }

        foreach (var property in _last.Spelling.GetTypeInfo(type).Properties.Where(each => each.Set is not null))
        {
            var (field, documented) = ($"{type.Name}.{property.Name}", schema["properties"]?[property.Name]);
            _isDocumented[field] = _isDocumented.GetValueOrDefault(field) || documented is not null;
            if (documented is not null)
            {
                CompareResult(field, property.PropertyType, documented);
            }
        }
    }
}
