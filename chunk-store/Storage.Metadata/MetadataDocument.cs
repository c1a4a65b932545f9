using Microsoft.OpenApi;

namespace Storage.Metadata;

/// <summary>Generates docs/openapi/storage-metadata.json.</summary>
public sealed class MetadataDocument() : ApiDocument("Chunk store", "1.0.0", JsonNamingPolicy.SnakeCaseLower)
{
    internal const string VideoId = "550e8400-e29b-41d4-a716-446655440000";

    protected override string Description =>
        """The V-Stack API's metadata service: the routes that the gateway publishes. Errors are `{"detail": "..."}`.""";

    protected override bool OmitsNulls => false;

    protected override string? SchemaName(string typeName) => typeName == nameof(DetailBody) ? "Detail" : null;

    protected override ParameterDoc PathParameter(string name) =>
        new(name, "path", name == "chunkId" ? "For example `VIDEO-chunk-000`." : $"The {name[..^"Id".Length]}'s id.");

    protected override void Derive(OperationDoc operation, RouteEndpoint route)
    {
        if (route.Metadata.GetMetadata<RequiredRoles>() is { } required)
        {
            operation.Security = [.. required.Roles.Select(role => role.ToString().ToLowerInvariant())];
            operation.Returns<DetailBody>(401, "The credential is missing or belongs to another role");
        }
    }

    /// <summary>The types are those of the platform's own client. Other clients can send fewer members, and ids of any form.</summary>
    protected override Task CompleteAsync(OpenApiDocument document, DocumentWriter writer)
    {
        string[] required = ["detail", "title", "duration_sec", "disk_usage_percent", "chunk_count"];
        foreach (var schema in document.Components!.Schemas!.Values)
        {
            schema.Required!.IntersectWith(required);
            foreach (var id in schema.Properties!.Values.OfType<OpenApiSchema>().Where(member => member.Format == "uuid"))
            {
                id.Format = null;
            }
        }

        return Task.CompletedTask;
    }
}
