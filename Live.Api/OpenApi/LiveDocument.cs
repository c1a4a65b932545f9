using System.Text.Json.Nodes;
using Live.Api.Streams;
using Microsoft.OpenApi;
using static Lifecycle.Contracts.Live.WorkflowState;

namespace Live.Api.OpenApi;

/// <summary>Generates docs/openapi/live-api.json, with the events and the state machine as extensions.</summary>
internal sealed class LiveDocument() : ApiDocument("VideoPlatform: live streams", "1.0.0", JsonNamingPolicy.CamelCase)
{
    protected override string Description =>
        "Provisioning of live streams. An error has a message and a list of issues. In Production, requests need "
        + "`Authorization: Bearer TOKEN` or `X-API-Key`; streams of other accounts are reported as unknown (404). Events go to the "
        + "exchange `stream.events` in the envelope of `x-events`, at least once; repeated deliveries have the same `message_id`.";

    public void Map(IEndpointRouteBuilder routes)
    {
        MapAt("/openapi.json").Describe("GetDocument", "This document").Returns(200, "OpenAPI 3.1.");
        MapAt("/streams/openapi.json").Describe("GetDocumentThroughGateway", "The same through the gateway").Returns(200, "OpenAPI 3.1.");

        RouteHandlerBuilder MapAt(string path) =>
            routes.MapGet(path, async (EndpointDataSource all) => Results.Bytes(await BytesAsync(all), BodyDoc.Json)).WithTags("Health");
    }

    protected override void AddGenerator(IServiceCollection services) => services.AddOpenApi();

    protected override string? SchemaName(string typeName) => LiveSchemas.Names.GetValueOrDefault(typeName);

    protected override ParameterDoc PathParameter(string name) => new(name, "path", $"The {name[..^2]}'s id.");

    protected override void Derive(OperationDoc operation, RouteEndpoint route)
    {
        if (operation.Request is not null)
        {
            operation.Fails(403, "The account is a viewer.", Problems.Forbidden.Title);
            operation.Fails(
                413,
                "The body is too large.",
                "Request body is too large.",
                $"The body has more than {JsonBody.MaxBytes} bytes."
            );
        }

        var needsAccount = route.Metadata.GetMetadata<Microsoft.AspNetCore.Authorization.IAuthorizeData>() is not null;
        if (route.Metadata.GetMetadata<RouteAccess>() is not null || needsAccount)
        {
            operation.Security = [.. needsAccount ? [] : (string?[])[null], SecuritySchemes.Bearer, SecuritySchemes.ApiKey];
            operation.Fails(401, "Authentication is required.", Problems.Unauthorized.Title);
            operation.Fails(503, "Postgres is unavailable; try again after Retry-After seconds.", Problems.Unavailable.Title);
        }
    }

    protected override async Task CompleteAsync(OpenApiDocument document, DocumentWriter writer)
    {
        await writer.Schemas.OfAsync(typeof(StreamProvisionRequested));
        await writer.Schemas.OfAsync(typeof(StreamLifecycleProgressed));
        foreach (var (name, schema) in document.Components!.Schemas!)
        {
            LiveSchemas.Refine(name, (OpenApiSchema)schema);
        }

        document.AddExtension("x-events", new JsonNodeExtension(new JsonArray([.. LiveEventDocs.All.Select(each => each.Write())])));
        document.AddExtension("x-stateMachines", new JsonNodeExtension(new JsonArray(StateMachine())));
    }

    private static JsonObject StateMachine() =>
        new()
        {
            ["name"] = ProvisionWorkflow.Name,
            ["description"] = "Consumes the CreateStreamWorkflow payload and coordinates provisioning.",
            ["startAt"] = ProvisionWorkflow.Table.NameOf(ProvisionWorkflow.Table.Initial(StepOutcome.Started)),
            ["inputSchema"] = new JsonObject { ["$ref"] = "#/components/schemas/CreateStreamWorkflow" },
            ["emits"] = Emitted(),
            ["emits_events"] = Emitted(), // the specification's text uses this name, its document the other
            ["states"] = new JsonArray([.. StateDocs.All.Select(StateOf)]),
        };

    private static JsonArray Emitted() => Texts(StateDocs.All.SelectMany(state => state.Emits).Distinct());

    private static JsonObject StateOf(StateDoc state)
    {
        JsonObject written = new()
        {
            ["name"] = ProvisionWorkflow.Table.NameOf(state.State),
            ["type"] = state.State switch
            {
                WorkflowSucceeded => "Succeed",
                WorkflowFailed => "Fail",
                _ => "Task",
            },
            ["description"] = state.Description,
            ["integration"] = state.Integration.Length == 0 ? null : $"arn:aws:states:::{state.Integration}",
            ["transitions"] = new JsonObject(
                from outcome in ProvisionWorkflow.Table.AllowedIn(state.State)
                let next = ProvisionWorkflow.Table.NameOf(ProvisionWorkflow.Table.Next(state.State, outcome)!.Value)
                select KeyValuePair.Create(outcome.ToString().ToLowerInvariant(), (JsonNode?)next)
            ),
            ["emits"] = Texts(state.Emits),
            ["emits_events"] = Texts(state.Emits),
        };
        if (state.State == AwaitLifecycleConfirmation)
        {
            written["timeoutSeconds"] = (int)ProvisionWorkflow.ConfirmationWithin.TotalSeconds;
        }

        return written;
    }

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode)text)]);
}
