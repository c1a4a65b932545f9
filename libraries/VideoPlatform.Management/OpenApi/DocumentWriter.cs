using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace VideoPlatform.Management.OpenApi;

/// <summary>
/// Builds the OpenAPI document from the features' tables. Nothing is inferred from the handlers: they return any result and read headers
/// themselves, so their signatures say little. A test compares the tables with the routes.
/// </summary>
/// <param name="features">All tables, in the order of the document's tags.</param>
internal sealed class DocumentWriter(IReadOnlyList<FeatureDoc> features) : IOpenApiDocumentTransformer
{
    private const string Description =
        "Authenticate with `Authorization: Bearer TOKEN`, from a login, or with `X-API-Key`. Errors are `application/problem+json` "
        + "(RFC 9457): `type` is stable and tells them apart,\n`title` is the same for every error of a type, and `detail` says what to "
        + "fix. Resources of other accounts are answered with 404.\n\n"
        + "Lists are sorted newest first, with `limit` entries per page. Send a page's `next` as `after` to get the following page. "
        + "An `Idempotency-Key` makes creations safe\nto repeat. Requests are limited per account or client address "
        + "(`RateLimit`, `RateLimit-Policy`). Beyond the limit the answer is 429 with `Retry-After`.";

    public async Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        document.Info = new()
        {
            Title = "VideoPlatform",
            Version = "3.0.0", // the Transcoding API's version
            Description = Description,
        };
        document.Servers = [new() { Url = "http://127.0.0.1:8080", Description = "The gateway of ./run" }];
        document.Tags = features.Select(feature => new OpenApiTag { Name = feature.Name, Description = feature.Description }).ToHashSet();
        document.Components = new()
        {
            SecuritySchemes = new Dictionary<string, IOpenApiSecurityScheme>
            {
                [OperationWriter.ApiKey] = new OpenApiSecurityScheme
                {
                    Type = SecuritySchemeType.ApiKey,
                    In = ParameterLocation.Header,
                    Name = "X-API-Key",
                    Description = "An account's API key.",
                },
                [OperationWriter.Bearer] = new OpenApiSecurityScheme
                {
                    Type = SecuritySchemeType.Http,
                    Scheme = "bearer",
                    BearerFormat = "JWT",
                    Description = "The token of a login.",
                },
                [OperationWriter.UploadToken] = new OpenApiSecurityScheme
                {
                    Type = SecuritySchemeType.Http,
                    Scheme = "bearer",
                    Description = "An upload token. It can use only its own upload.",
                },
                [OperationWriter.UploadTokenInAddress] = new OpenApiSecurityScheme
                {
                    Type = SecuritySchemeType.ApiKey,
                    In = ParameterLocation.Query,
                    Name = "token",
                    Description = "An upload token, for HTML forms.",
                },
            },
            Headers = Headers.All.ToDictionary(
                header => header.Key,
                header =>
                    (IOpenApiHeader)
                        new OpenApiHeader
                        {
                            Description = header.Value,
                            Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                        }
            ),
        };
        OperationWriter operations = new(document, new Schemas(document, context));
        document.Paths = [];
        foreach (
            var path in features
                .SelectMany(feature => feature.Operations.Select(row => (feature.Name, Row: row)))
                .GroupBy(pair => pair.Row.Path)
                .OrderBy(group => group.Key, StringComparer.Ordinal)
        )
        {
            OpenApiPathItem item = new();
            foreach (var (tag, row) in path)
            {
                item.AddOperation(new(row.Method), await operations.WriteAsync(tag, row, cancellationToken));
            }

            document.Paths[path.Key] = item;
        }

        await EventWriter.WriteAsync(document, features, operations, cancellationToken);
        document.Components.Schemas = Sorted(document.Components.Schemas!);
        document.Components.Responses = Sorted(document.Components.Responses!);
        document.Components.Examples = Sorted(
            features
                .SelectMany(feature => feature.Operations)
                .SelectMany(OperationWriter.ProblemsOf)
                .Distinct()
                .ToDictionary(problem => problem.Code, ExampleOf)
        );
    }

    private static IOpenApiExample ExampleOf(Problem problem) =>
        new OpenApiExample
        {
            Value = new JsonObject
            {
                ["type"] = problem.Type,
                ["title"] = problem.Title,
                ["status"] = problem.Status,
            },
        };

    private static Dictionary<string, T> Sorted<T>(IDictionary<string, T> items) =>
        items.OrderBy(pair => pair.Key, StringComparer.Ordinal).ToDictionary();
}
