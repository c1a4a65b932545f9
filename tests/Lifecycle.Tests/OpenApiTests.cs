using System.Text.Json.Nodes;
using Lifecycle.Contracts.Webhooks;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using VideoPlatform.Management.Webhooks;
using VideoPlatform.OpenApi;
using static Testing.ApiDocuments;

namespace Lifecycle.Tests;

/// <summary>Compares the API's document with the service.</summary>
public sealed class OpenApiTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private static readonly string[] _notTold = ["/alive", "/ready"];

    private ApiHost _host = null!;

    public async ValueTask InitializeAsync() => _host = await shared.HostAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task The_committed_document_is_the_one_that_is_served() =>
        await CheckAsync("docs/openapi/upload-api.json", await _host.Http.GetStringAsync("/api/v1/openapi.json", Ct));

    /// <summary>docs/administering/routes.tsv lists every route that the gateway publishes.</summary>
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
    public void Every_route_is_described() =>
        Assert.Equal(
            _notTold,
            Routes().Where(route => route.Endpoint.Metadata.GetMetadata<OperationDoc>() is null).Select(route => route.Path).Order()
        );

    [Fact]
    public void A_description_has_the_query_parameters_of_its_handler()
    {
        using var explorer = new ServiceCollection()
            .AddLogging()
            .AddSingleton(_host.Get<EndpointDataSource>())
            .AddSingleton(_host.Get<IHostEnvironment>())
            .AddRouting()
            .AddEndpointsApiExplorer()
            .BuildServiceProvider();
        var handlers = explorer
            .GetRequiredService<IApiDescriptionGroupCollectionProvider>()
            .ApiDescriptionGroups.Items.SelectMany(group => group.Items)
            .ToDictionary(api => $"{api.HttpMethod} /{api.RelativePath!.TrimEnd('/')}", StringComparer.Ordinal);
        Assert.True(handlers.Count > 40);
        foreach (var (method, path, endpoint) in Routes().Where(route => route.Method != RouteTable.AnyMethod))
        {
            var name = $"{method} {path}";
            var row = endpoint.Metadata.GetRequiredMetadata<OperationDoc>();
            Assert.Equal(
                handlers[name]
                    .ParameterDescriptions.Where(parameter => parameter.Source == BindingSource.Query)
                    .Select(parameter => parameter.Name)
                    .Union(row.Parameters.Select(parameter => parameter.Name).Where(name => name == "token")) // PlaybackAccess reads it
                    .Order(StringComparer.Ordinal),
                row.Parameters.Where(parameter => parameter.In == "query").Select(parameter => parameter.Name).Order(StringComparer.Ordinal)
            );
        }
    }

    [Fact]
    public void Every_webhook_event_has_an_example_and_a_row_in_the_lifecycle()
    {
        var events = typeof(WebhookEvents).GetFields().Select(field => (string)field.GetValue(null)!).ToList();
        var lifecycle = File.ReadAllText(Repository.PathOf("docs/developing/lifecycle.md"));

        Assert.Equal(events.Order(), WebhookEventDocs.All.Select(sent => sent.Name).Order());
        Assert.All(events, name => Assert.Contains($"`{name}`", lifecycle, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Every_example_of_a_problem_satisfies_the_schema()
    {
        var document = await DocumentAsync();
        var schema = document["components"]!["schemas"]!["ProblemBody"]!;
        AssertValid(document, document["components"]!["examples"]!.AsObject().Select(each => (each.Key, schema, each.Value!["value"])));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"videoId":"no UUID"}""")]
    [InlineData("""{"videoId":"01947210-5d20-7a8f-a1c4-6e9b30d2f584","unknown":1}""")]
    public void A_wrong_example_is_found(string example)
    {
        JsonObject schema = new() { ["$ref"] = "#/components/schemas/UploadAccepted" };
        Assert.Throws<Xunit.Sdk.TrueException>(() => AssertValid(Committed("upload-api"), ("upload", schema, JsonNode.Parse(example))));
    }

    [Fact]
    public async Task Comments_of_both_projects_reach_the_document()
    {
        var schemas = (await DocumentAsync())["components"]!["schemas"]!;
        Assert.All((string[])["SessionBody", "HealthBody"], name =>
            Assert.NotNull(schemas[name]!["properties"]!["status"]!["description"])
        );
    }

    private async Task<JsonNode> DocumentAsync() => JsonNode.Parse(await _host.Http.GetStringAsync("/api/v1/openapi.json", Ct))!;

    /// <summary>All routes but those of the page that shows the document.</summary>
    private IEnumerable<(string Method, string Path, RouteEndpoint Endpoint)> Routes() =>
        RouteTable
            .Served(_host.Get<EndpointDataSource>().Endpoints)
            .Where(route => !route.Path.StartsWith("/docs", StringComparison.Ordinal));
}
