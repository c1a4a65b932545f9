using System.Text.Json.Nodes;
using Lifecycle.Contracts.Live;
using Live.Api.Orchestration;
using Live.Api.Streams;
using Microsoft.AspNetCore.Routing;

namespace Live.Tests;

/// <summary>Compares the documents with the service.</summary>
public sealed class DocumentTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    private static JsonNode Document => ApiDocuments.Committed("live-api");

    [Fact]
    public async Task The_committed_OpenApi_document_is_the_one_that_is_served() =>
        await ApiDocuments.CheckAsync("docs/openapi/live-api.json", (await live.Host.GetAsync("/openapi.json")).Text);

    /// <summary>The gateway publishes only paths under /streams. No stream can have these names.</summary>
    [Theory]
    [InlineData("/streams/openapi.json", "openapi")]
    [InlineData("/streams/health.json", "status")]
    public async Task Document_and_health_are_reached_through_the_gateway_too(string path, string field)
    {
        var answer = await live.Host.GetAsync(path);
        Assert.Equal(200, answer.Status);
        Assert.NotNull(JsonNode.Parse(answer.Text)![field]);
    }

    [Fact]
    public void Every_route_for_clients_is_described()
    {
        var routes = RouteTable
            .Served(live.Host.Get<EndpointDataSource>().Endpoints)
            .Where(route => route.Method != RouteTable.AnyMethod)
            .Select(route => $"{route.Method} {route.Path}")
            .Where(route => !route.Contains("/ingest/", StringComparison.Ordinal));
        Assert.Equal(
            routes.Order(StringComparer.Ordinal),
            ApiDocuments.Operations(Document).Select(pair => pair.Name).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void Every_route_has_its_row_in_the_table_of_who_may() =>
        RouteTable.Check("Live.Api", live.Host.Get<EndpointDataSource>().Endpoints);

    [Fact]
    public void The_state_machine_is_the_table()
    {
        var machine = Document["x-stateMachines"]![0]!;
        Assert.Equal(
            ("StreamLifecycleOrchestrator", "ValidateProvisionRequest"),
            (machine["name"]!.GetValue<string>(), machine["startAt"]!.GetValue<string>())
        );
        Assert.Equal(
            ["StreamProvisionRequested", "StreamLifecycleProgressed"],
            machine["emits"]!.AsArray().Select(name => name!.GetValue<string>())
        );
        Assert.True(JsonNode.DeepEquals(machine["emits"], machine["emits_events"])); // the specification's name for it
        Assert.Equal("#/components/schemas/CreateStreamWorkflow", machine["inputSchema"]!["$ref"]!.GetValue<string>());
        var states = machine["states"]!.AsArray().Select(state => state!.AsObject()).ToList();
        Assert.Equal(Enum.GetNames<WorkflowState>(), states.Select(state => state["name"]!.GetValue<string>()));
        foreach (var state in states)
        {
            var from = Enum.Parse<WorkflowState>(state["name"]!.GetValue<string>());
            Assert.Equal(
                ProvisionWorkflow
                    .Table.Transitions.Where(move => move.From == from)
                    .Select(move => $"{move.Trigger.ToString().ToLowerInvariant()} {move.To}")
                    .Order(StringComparer.Ordinal),
                state["transitions"]!.AsObject().Select(move => $"{move.Key} {move.Value}").Order(StringComparer.Ordinal)
            );
            Assert.Equal(
                from switch
                {
                    WorkflowState.WorkflowSucceeded => "Succeed",
                    WorkflowState.WorkflowFailed => "Fail",
                    _ => "Task",
                },
                state["type"]!.GetValue<string>()
            );
            Assert.Equal(from == WorkflowState.AwaitLifecycleConfirmation ? 900 : null, state["timeoutSeconds"]?.GetValue<int>());
            Assert.Equal(ProvisionWorkflow.IsOver(from), state["integration"] is null);
            Assert.NotEmpty(state["description"]!.GetValue<string>());
        }

        Assert.Equal(
            [
                "EmitProvisionRequestedEvent StreamProvisionRequested",
                "PublishReadyNotification StreamLifecycleProgressed",
                "HandleProvisionFailure StreamLifecycleProgressed",
            ],
            states.SelectMany(state => state["emits"]!.AsArray().Select(told => $"{state["name"]} {told}"))
        );
    }

    [Fact]
    public void Every_event_s_example_satisfies_its_schema() =>
        ApiDocuments.AssertValid(
            Document,
            Document["x-events"]!.AsArray().Select(each => ($"{each!["name"]}", each["detail"]!, each["example"]!["detail"]))
        );

    /// <summary>The service accepts the documented requests, and its responses satisfy the documented schemas.</summary>
    [Fact]
    public async Task The_examples_of_requests_are_taken_and_the_answers_hold_against_their_schemas()
    {
        var document = Document;
        var example = ExampleOf("post");
        Assert.Equal(202, (await live.Host.PostAsync(example)).Status);
        Assert.Equal(200, (await live.Host.PutAsync(ExampleOf("put"))).Status);
        var id = JsonNode.Parse(example)!["streamId"]!.GetValue<string>();
        await HoldsAsync("Stream", $"/streams/{id}");
        await HoldsAsync("Streams", "/streams?limit=5");
        await HoldsAsync("Health", "/health");
        await HoldsAsync("Error", "/streams/unknown-stream");

        string ExampleOf(string method) => $"{document["paths"]!["/streams"]![method]!["requestBody"]!["content"]![0]!["example"]}";

        async Task HoldsAsync(string name, string path)
        {
            JsonObject schema = new() { ["$ref"] = $"#/components/schemas/{name}" };
            ApiDocuments.AssertValid(document, (path, schema, JsonNode.Parse((await live.Host.GetAsync(path)).Text)));
        }
    }

    [Fact]
    public void The_requests_of_streams_http_are_routes_and_all_of_them()
    {
        var text = File.ReadAllText(Repository.PathOf("docs/http/streams.http"));
        var told = ApiDocuments
            .RequestLine()
            .Matches(text)
            .Select(line => $"{line.Groups["method"].Value} {line.Groups["path"].Value.Replace("{{", "{").Replace("}}", "}")}")
            .Distinct(StringComparer.Ordinal);
        Assert.Equal(
            ApiDocuments
                .Operations(Document)
                .Where(pair =>
                    !pair.Name.StartsWith("HEAD", StringComparison.Ordinal)
                    && $"{pair.Operation["tags"]![0]}" is "Streams" or "Restreams" or "Channels"
                )
                .Select(pair => pair.Name)
                .Order(StringComparer.Ordinal),
            told.Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void The_request_s_schema_has_the_bounds_of_its_reader()
    {
        var schemas = Document["components"]!["schemas"]!;
        var request = schemas["CreateStreamWorkflow"]!["properties"]!;
        Assert.Equal(
            (
                StreamIds.Pattern,
                StreamRequestReader.MaxTitle,
                StreamRequestReader.MaxEndpoints,
                StreamMetadata.MaxEntries,
                StreamUpdateReader.MaxReason
            ),
            (
                request["streamId"]!["pattern"]!.GetValue<string>(),
                request["title"]!["maxLength"]!.GetValue<int>(),
                request["ingestEndpoints"]!["maxItems"]!.GetValue<int>(),
                request["metadata"]!["maxProperties"]!.GetValue<int>(),
                schemas["UpdateStreamStatus"]!["properties"]!["reason"]!["maxLength"]!.GetValue<int>()
            )
        );
        Assert.Equal(
            StreamUpdateReader.Statuses,
            schemas["UpdateStreamStatus"]!["properties"]!["status"]!["enum"]!.AsArray().Select(status => status!.GetValue<string>())
        );
        Assert.Equal(
            IngestUrls.Protocols,
            schemas["IngestEndpoint"]!["properties"]!["protocol"]!["enum"]!.AsArray().Select(name => name!.GetValue<string>())
        );
    }
}
