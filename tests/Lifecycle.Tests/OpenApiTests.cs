using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Lifecycle.Contracts.Webhooks;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Options;
using Microsoft.OpenApi;
using Upload.Api;
using VideoPlatform.Accounts;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.OpenApi;
using VideoPlatform.Management.Webhooks;

namespace Lifecycle.Tests;

/// <summary>Compares the API's document with the service.</summary>
public sealed class OpenApiTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private static readonly string[] _notTold = ["/alive", "/ready"];

    private ApiHost _host = null!;

    private static IEnumerable<OperationDoc> Rows => UploadApi.Docs.SelectMany(feature => feature.Operations);

    public async ValueTask InitializeAsync() => _host = await shared.HostAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task The_committed_document_is_the_one_that_is_served() =>
        await ApiDocuments.CheckAsync("docs/openapi/upload-api.json", await _host.Http.GetStringAsync("/api/v1/openapi.json", Ct));

    /// <summary>docs/security.md lists every route that the gateway publishes.</summary>
    [Fact]
    public async Task The_gateway_s_document_has_all_that_it_publishes()
    {
        static string Plain(string path) => string.Join('/', path.Split('/').Select(part => part.StartsWith('{') ? "{}" : part));
        var document = JsonNode.Parse(await _host.Http.GetStringAsync("/openapi.json", Ct))!;
        var told = document["paths"]!
            .AsObject()
            .SelectMany(path => path.Value!.AsObject().Select(operation => (operation.Key.ToUpperInvariant(), Plain(path.Key))))
            .ToHashSet();
        var published = RouteTable
            .Read()
            .Where(row =>
                row.Published == "yes" && row.Method != RouteTable.AnyMethod && !row.Path.StartsWith("/docs", StringComparison.Ordinal)
            )
            .Select(row => (row.Method, Plain(row.Path)));
        Assert.Empty(published.Except(told));
        Assert.All((string[])["Playback", "Chunk store", "Streams", "Jobs"], tag =>
            Assert.Contains(document["tags"]!.AsArray(), known => known!["name"]!.GetValue<string>() == tag)
        );
        var text = document.ToJsonString();
        Assert.All(
            System.Text.RegularExpressions.Regex.Matches(text, "\"#/components/([a-zA-Z]+)/([^\"]+)\"", default, TimeSpan.FromSeconds(5)),
            reference =>
                Assert.True(document["components"]![reference.Groups[1].Value]?[reference.Groups[2].Value] is not null, reference.Value)
        );
    }

    [Fact]
    public async Task Every_operation_has_a_summary_and_a_success_and_its_JSON_bodies_have_examples()
    {
        var document = await DocumentAsync();
        Assert.StartsWith("3.1.", document["openapi"]!.GetValue<string>(), StringComparison.Ordinal);
        foreach (var (name, operation) in Operations(document, "paths").Concat(Operations(document, "webhooks")))
        {
            Assert.False(string.IsNullOrEmpty(operation["summary"]?.GetValue<string>()), $"{name} has no summary");
            Assert.Contains(operation["responses"]!.AsObject(), answer => answer.Key[0] == '2');
            foreach (var (type, media) in Bodies(operation).Where(body => body.Type.EndsWith("json", StringComparison.Ordinal)))
            {
                Assert.True(
                    media["example"] is not null || media["examples"] is JsonObject { Count: > 0 },
                    $"{name} has {type} without an example"
                );
            }
        }

        var ids = Operations(document, "paths").Select(pair => pair.Operation["operationId"]!.GetValue<string>()).ToList();
        Assert.Equal(ids.Distinct(StringComparer.Ordinal), ids);
    }

    [Fact]
    public void Every_route_has_its_row_and_every_row_its_route()
    {
        var routes = Routes()
            .Where(route => route.Method != RouteTable.AnyMethod)
            .Select(route => $"{route.Method} {route.Path}")
            .Where(route => !route.Contains(" /files", StringComparison.Ordinal));
        Assert.Equal(
            routes.Order(StringComparer.Ordinal),
            Rows.Select(row => $"{row.Method} {row.Path}")
                .Where(row => !row.Contains(" /files", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
        );

        // tus has one endpoint for all methods, so only its paths are compared.
        Assert.Equal(
            ["/files", "/files/{fileId}"],
            Routes()
                .Where(route => route.Method == RouteTable.AnyMethod)
                .Select(route => route.Path)
                .Except(_notTold, StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            ["/files", "/files/{fileId}"],
            Rows.Select(row => row.Path).Where(path => path.StartsWith("/files", StringComparison.Ordinal)).Distinct(StringComparer.Ordinal)
        );
    }

    /// <summary>A row's query parameters and access are those of its handler.</summary>
    [Fact]
    public void A_row_has_the_parameters_and_the_access_of_its_handler()
    {
        var handlers = _host
            .Get<IApiDescriptionGroupCollectionProvider>()
            .ApiDescriptionGroups.Items.SelectMany(group => group.Items)
            .ToDictionary(api => $"{api.HttpMethod} /{api.RelativePath!.TrimEnd('/')}", StringComparer.Ordinal);
        Assert.True(handlers.Count > 40);
        foreach (var (method, path, endpoint) in Routes().Where(route => route.Method != RouteTable.AnyMethod))
        {
            var name = $"{method} {path}";
            var row = Rows.Single(row => $"{row.Method} {row.Path}" == name);
            Assert.Equal(
                handlers[name]
                    .ParameterDescriptions.Where(parameter => parameter.Source == BindingSource.Query)
                    .Select(parameter => parameter.Name)
                    .Order(StringComparer.Ordinal),
                row.Parameters.Where(parameter => parameter.In == ParameterLocation.Query)
                    .Select(parameter => parameter.Name)
                    .Order(StringComparer.Ordinal)
            );
            var needed =
                endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null
                && endpoint.Metadata.GetOrderedMetadata<IAuthorizeData>().Count
                    + endpoint.Metadata.GetOrderedMetadata<AuthorizationPolicy>().Count
                    > 0;
            Assert.True(row.Access is Access.Account or Access.Admin == needed, $"{name}: {row.Access}");
            Assert.Equal(
                row.Access == Access.Admin,
                endpoint.Metadata.GetOrderedMetadata<AuthorizationPolicy>().Any(policy => policy.Requirements.Count > 1)
            );
            Assert.Equal(row.IsDataPlane, endpoint.Metadata.GetMetadata<DataPlaneAttribute>() is not null);
        }
    }

    [Fact]
    public void Every_webhook_event_has_an_example_and_a_row_in_the_lifecycle()
    {
        var events = typeof(WebhookEvents).GetFields().Select(field => (string)field.GetValue(null)!).ToList();
        var lifecycle = File.ReadAllText(Repository.PathOf("docs/lifecycle.md"));

        Assert.Equal(events.Order(), WebhookEventDocs.All.Select(sent => sent.Name).Order());
        Assert.All(events, name => Assert.Contains($"`{name}`", lifecycle, StringComparison.Ordinal));
    }

    /// <summary>Each example deserializes into its type without unknown members, and satisfies its schema.</summary>
    [Fact]
    public async Task Every_example_is_one_of_its_type_and_of_its_schema()
    {
        JsonSerializerOptions strict = new(_host.Get<IOptions<JsonOptions>>().Value.SerializerOptions)
        {
            UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
            PropertyNameCaseInsensitive = false,
        };
        var bodies = Rows.SelectMany(row => row.Also.Prepend(row.Answer).Select(answer => answer.Body).Append(row.Request))
            .Concat(WebhookEventDocs.All.Select(sent => sent.Body))
            .OfType<BodyDoc>()
            .Where(body => body.Type is not null)
            .ToList();
        Assert.True(bodies.Count > 50);
        Assert.All(bodies, body => Assert.NotNull(JsonSerializer.Deserialize(body.Example!, body.Type!, strict)));

        var document = await DocumentAsync();
        var checkedOnes = 0;
        foreach (var (name, operation) in Operations(document, "paths").Concat(Operations(document, "webhooks")))
        {
            foreach (var (_, media) in Bodies(operation).Where(body => body.Type == "application/json"))
            {
                JsonSchemaCheck.Check(document, media["schema"]!, media["example"], name);
                checkedOnes++;
            }
        }

        Assert.True(checkedOnes > 50);
        foreach (var (code, example) in document["components"]!["examples"]!.AsObject())
        {
            JsonSchemaCheck.Check(document, document["components"]!["schemas"]!["ProblemBody"]!, example!["value"], code);
        }
    }

    private async Task<JsonNode> DocumentAsync() => JsonNode.Parse(await _host.Http.GetStringAsync("/api/v1/openapi.json", Ct))!;

    private static IEnumerable<(string Name, JsonObject Operation)> Operations(JsonNode document, string section) =>
        document[section]!
            .AsObject()
            .SelectMany(path => path.Value!.AsObject().Select(operation => ($"{operation.Key} {path.Key}", operation.Value!.AsObject())));

    private static IEnumerable<(string Type, JsonNode Media)> Bodies(JsonObject operation) =>
        operation["responses"]!
            .AsObject()
            .Select(answer => answer.Value!["content"])
            .Append(operation["requestBody"]?["content"])
            .OfType<JsonObject>()
            .SelectMany(content => content.Select(media => (media.Key, media.Value!)));

    /// <summary>All routes but those of the page that shows the document.</summary>
    private IEnumerable<(string Method, string Path, RouteEndpoint Endpoint)> Routes() =>
        RouteTable
            .Served(_host.Get<EndpointDataSource>().Endpoints)
            .Where(route => !route.Path.StartsWith("/docs", StringComparison.Ordinal));
}
