using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing.Patterns;

namespace VideoPlatform.OpenApi;

/// <summary>
/// Turns endpoint metadata into operations. The framework's own discovery would skip routes with a plain <see cref="RequestDelegate"/>
/// (playback) and those for all methods (tus).
/// </summary>
public sealed class DocumentWriter(OpenApiDocument document, Schemas schemas)
{
    public Schemas Schemas => schemas;

    internal async Task AddRoutesAsync(ApiDocument api, IReadOnlyList<RouteEndpoint> routes)
    {
        var tags = routes.SelectMany(route => route.Metadata.OfType<TagDoc>()).Distinct();
        document.Tags = tags.Select(tag => new OpenApiTag { Name = tag.Name, Description = tag.Description }).ToHashSet();
        var described =
            from route in routes.OrderBy(PathOf, StringComparer.Ordinal)
            from doc in route.Metadata.OfType<OperationDoc>()
            from method in doc.Method is { } only ? [only] : route.Metadata.GetRequiredMetadata<IHttpMethodMetadata>().HttpMethods
            let copy = doc with
            {
                Method = method,
            }
            let isTwin = doc.Method is null && HttpMethods.IsHead(method)
            select (route, isTwin ? copy with { Id = $"{doc.Id}Head", Summary = $"{doc.Summary}: the headers alone" } : copy);
        foreach (var (route, doc) in described)
        {
            api.Derive(doc.Reads([.. route.RoutePattern.Parameters.Select(parameter => api.PathParameter(parameter.Name))]), route);
            await AddAsync(document.Paths, PathOf(route), route.Metadata.GetRequiredMetadata<ITagsMetadata>().Tags[0], doc);
        }
    }

    /// <summary>Adds an operation to the document's paths or webhooks.</summary>
    public async Task AddAsync(IDictionary<string, IOpenApiPathItem> items, string name, string tag, OperationDoc doc)
    {
        OpenApiOperation operation = new()
        {
            OperationId = doc.Id,
            Summary = doc.Summary,
            Description = doc.Description,
            Tags = new HashSet<OpenApiTagReference> { new(tag, document) },
            Security = [.. doc.Security.Select(RequirementOf)],
            Parameters = [],
            Responses = [],
        };
        foreach (var parameter in doc.Parameters.OrderBy(parameter => parameter.In != "path"))
        {
            operation.Parameters.Add(await ParameterAsync(parameter));
        }

        if (doc.Request is { } request)
        {
            operation.RequestBody = new OpenApiRequestBody { Required = !doc.IsRequestOptional, Content = await ContentAsync(request) };
        }

        foreach (var response in doc.Responses)
        {
            operation.Responses[response.Status] = await ResponseAsync(doc, response);
        }

        foreach (var problems in doc.Problems.Distinct().OrderBy(problem => problem.Status).GroupBy(problem => $"{problem.Status}"))
        {
            operation.Responses.TryAdd(problems.Key, await ProblemsAsync(doc, [.. problems])); // /health describes its own 503
        }

        items.TryAdd(name, new OpenApiPathItem());
        ((OpenApiPathItem)items[name]).AddOperation(new(doc.Method!), operation);
    }

    private static string PathOf(RouteEndpoint route) =>
        $"/{string.Join('/', route.RoutePattern.PathSegments.Select(segment => TextOf(segment.Parts.Single())))}";

    private static string TextOf(RoutePatternPart part) =>
        part is RoutePatternParameterPart parameter ? $"{{{parameter.Name}}}" : ((RoutePatternLiteralPart)part).Content;

    private async Task<OpenApiParameter> ParameterAsync(ParameterDoc parameter)
    {
        var schema = (OpenApiSchema)await schemas.OfAsync(parameter.Type ?? typeof(string));
        schema.Enum = parameter.Values is { Count: > 0 } values ? [.. values.Select(value => (JsonNode)value)] : null;
        return new()
        {
            Name = parameter.Name,
            In = Enum.Parse<ParameterLocation>(parameter.In, ignoreCase: true),
            Required = parameter.IsRequired || parameter.In == "path",
            Description = parameter.Description,
            Schema = schema,
        };
    }

    private async Task<OpenApiResponse> ResponseAsync(OperationDoc doc, ResponseDoc response) =>
        new()
        {
            Description = response.Description,
            Headers = response.Headers.Count == 0 ? null : response.Headers.ToDictionary(name => name, HeaderOf),
            Content = response.Body is { } body && doc.Method != HttpMethods.Head ? await ContentAsync(body) : null,
        };

    /// <summary>Describes problems with the same status. The response for a single problem is shared among the components.</summary>
    private async Task<IOpenApiResponse> ProblemsAsync(OperationDoc doc, Problem[] problems)
    {
        string[] headers = problems[0].Status switch
        {
            StatusCodes.Status401Unauthorized => [Headers.WwwAuthenticate],
            StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable => [Headers.RetryAfter],
            _ => [],
        };
        var text = string.Join(' ', problems.Select(problem => $"`{problem.Type}`: {problem.Title}"));
        BodyDoc body = new("application/problem+json", typeof(ProblemBody));
        var response = await ResponseAsync(doc, new("", text, body, doc.IsRateLimited ? [.. headers, .. Headers.RateLimits] : headers));
        (response.Content?[body.MediaType] as OpenApiMediaType)?.Examples = problems.ToDictionary(problem => problem.Code, ExampleOf);
        if (problems is not [var only] || response.Content is null)
        {
            return response;
        }

        var id = doc.IsRateLimited ? only.Code : $"{only.Code}-uncounted";
        document.AddComponent(id, response);
        return new OpenApiResponseReference(id, document);
    }

    private async Task<Dictionary<string, IOpenApiMediaType>> ContentAsync(BodyDoc body)
    {
        var schema = body.Type is { } type
            ? await schemas.OfAsync(type)
            : new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" };
        if (body.FileField is { } field)
        {
            schema.Description = "The file.";
            schema = new OpenApiSchema
            {
                Type = JsonSchemaType.Object,
                Required = new HashSet<string> { field },
                Properties = new Dictionary<string, IOpenApiSchema> { [field] = schema },
            };
            foreach (var name in body.TextFields)
            {
                ((OpenApiSchema)schema).Properties![name] = new OpenApiSchema { Type = JsonSchemaType.String };
            }
        }

        var example = body is { MediaType: BodyDoc.Json, Example: { } json } ? JsonNode.Parse(json) : body.Example;
        return new()
        {
            [body.MediaType] = new OpenApiMediaType { Schema = schema, Example = example },
        };
    }

    private IOpenApiExample ExampleOf(Problem problem)
    {
        JsonObject value = new()
        {
            ["type"] = problem.Type,
            ["title"] = problem.Title,
            ["status"] = problem.Status,
        };
        document.AddComponent(problem.Code, new OpenApiExample { Value = value });
        return new OpenApiExampleReference(problem.Code, document);
    }

    private IOpenApiHeader HeaderOf(string name)
    {
        OpenApiSchema text = new() { Type = JsonSchemaType.String };
        document.AddComponent(name, new OpenApiHeader { Description = Headers.All[name], Schema = text });
        return new OpenApiHeaderReference(name, document);
    }

    private OpenApiSecurityRequirement RequirementOf(string? scheme)
    {
        if (scheme is null)
        {
            return [];
        }

        document.AddComponent(scheme, SecuritySchemes.Of(scheme));
        return new() { [new OpenApiSecuritySchemeReference(scheme, document)] = [] };
    }
}
