using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace VideoPlatform.Management.OpenApi;

/// <summary>
/// Converts an <see cref="OperationDoc"/> and adds what applies to all routes: credentials, rate limits, bodies, outages.
/// </summary>
internal sealed class OperationWriter(OpenApiDocument document, Schemas schemas)
{
    public const string Bearer = "bearer";
    public const string ApiKey = "api_key";
    public const string UploadToken = "upload_token";
    public const string UploadTokenInAddress = "upload_token_in_address";

    public async Task<OpenApiOperation> WriteAsync(string tag, OperationDoc row, CancellationToken ct)
    {
        OpenApiOperation operation = new()
        {
            OperationId = row.Id,
            Summary = row.Summary,
            Description = row.Description,
            Tags = new HashSet<OpenApiTagReference> { new(tag, document) },
            Security = SecurityOf(row),
            Parameters = [.. Parameters.Of(row.Path).Concat(row.Parameters).Select(ParameterOf)],
            Responses = [],
        };
        if (row.Request is { } request)
        {
            operation.RequestBody = new OpenApiRequestBody { Required = !row.IsRequestOptional, Content = await ContentAsync(request, ct) };
        }

        string[] limits = IsCounted(row) && !row.IsDataPlane ? [Headers.RateLimit, Headers.RateLimitPolicy] : [];
        foreach (var answer in row.Also.Prepend(row.Answer))
        {
            operation.Responses[$"{answer.Status}"] = new OpenApiResponse
            {
                Description = answer.Description,
                Headers = HeadersOf([.. answer.Headers, .. limits]),
                Content = answer.Body is { } body ? await ContentAsync(body, ct) : null,
            };
        }

        foreach (
            var problems in ProblemsOf(row)
                .DistinctBy(problem => problem.Code)
                .GroupBy(problem => problem.Status)
                .OrderBy(group => group.Key)
        )
        {
            // /health describes its own 503.
            operation.Responses.TryAdd($"{problems.Key}", await SharedAsync(row, [.. problems], ct));
        }

        return operation;
    }

    private static bool IsCounted(OperationDoc row) =>
        row.Path.StartsWith("/api/v1/", StringComparison.Ordinal) || row.Path.StartsWith("/files", StringComparison.Ordinal);

    public static IEnumerable<Problem> ProblemsOf(OperationDoc row)
    {
        IEnumerable<Problem> access = row.Access switch
        {
            Access.Open => [],
            Access.Admin => [Problems.Unauthorized, Problems.Forbidden],
            _ => [Problems.Unauthorized],
        };
        IEnumerable<Problem> body = row.Request?.MediaType switch
        {
            null => [],
            "application/json" => [Problems.MalformedBody, Problems.UnsupportedMediaType, Problems.TooLarge],
            _ => [Problems.MalformedBody],
        };
        return
        [
            .. Parameters.UnknownIn(row.Path),
            .. row.Problems,
            .. access,
            .. body,
            .. IsCounted(row) ? [Problems.TooManyRequests] : (IEnumerable<Problem>)[],
            Problems.Unavailable,
        ];
    }

    /// <summary>Puts a response with a single problem among the components, so that it appears only once in the document.</summary>
    private async Task<IOpenApiResponse> SharedAsync(OperationDoc row, IReadOnlyList<Problem> problems, CancellationToken ct)
    {
        if (problems is not [var only] || row.Method == "HEAD")
        {
            return await RefusalAsync(row, problems, ct);
        }

        var id = IsCounted(row) ? only.Code : $"{only.Code}-uncounted";
        document.Components!.Responses ??= new Dictionary<string, IOpenApiResponse>();
        if (!document.Components.Responses.ContainsKey(id))
        {
            document.Components.Responses[id] = await RefusalAsync(row, problems, ct);
        }

        return new OpenApiResponseReference(id, document);
    }

    private async Task<OpenApiResponse> RefusalAsync(OperationDoc row, IReadOnlyList<Problem> problems, CancellationToken ct)
    {
        List<string> headers = problems[0].Status switch
        {
            Status401Unauthorized => [Headers.WwwAuthenticate],
            Status429TooManyRequests => [Headers.RetryAfter],
            Status503ServiceUnavailable => [Headers.RetryAfter],
            _ => [],
        };
        if (IsCounted(row))
        {
            headers.AddRange([Headers.RateLimit, Headers.RateLimitPolicy]);
        }

        OpenApiMediaType media = new()
        {
            Schema = await schemas.OfAsync(typeof(ProblemBody), ct),
            Examples = problems.ToDictionary(
                problem => problem.Code,
                problem => (IOpenApiExample)new OpenApiExampleReference(problem.Code, document)
            ),
        };
        return new()
        {
            Description = string.Join(' ', problems.Select(problem => $"`{problem.Type}`: {problem.Title}")),
            Headers = HeadersOf(headers),
            Content = row.Method == "HEAD" ? null : new Dictionary<string, OpenApiMediaType> { ["application/problem+json"] = media },
        };
    }

    public async Task<Dictionary<string, OpenApiMediaType>> ContentAsync(BodyDoc body, CancellationToken ct)
    {
        OpenApiMediaType media = new()
        {
            Example =
                body.Example is null ? null
                : body.Type is null ? body.Example
                : JsonNode.Parse(body.Example),
        };
        media.Schema = body switch
        {
            { Type: { } type } => await schemas.OfAsync(type, ct),
            { FileField: { } field } => new OpenApiSchema
            {
                Type = JsonSchemaType.Object,
                Required = new HashSet<string> { field },
                Properties = new Dictionary<string, IOpenApiSchema>
                {
                    [field] = new OpenApiSchema
                    {
                        Type = JsonSchemaType.String,
                        Format = "binary",
                        Description = "The file. Other fields of the form are ignored.",
                    },
                },
            },
            { Example: not null } => new OpenApiSchema { Type = JsonSchemaType.String },
            _ => new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" },
        };
        return new() { [body.MediaType] = media };
    }

    private Dictionary<string, IOpenApiHeader>? HeadersOf(List<string> names) =>
        names.Count == 0 ? null : names.ToDictionary(name => name, name => Headers.Reference(name, document));

    /// <summary>Accepts any of the credentials. An empty requirement makes them optional.</summary>
    private List<OpenApiSecurityRequirement> SecurityOf(OperationDoc row)
    {
        List<string> schemes = [Bearer, ApiKey];
        if (row.TakesUploadToken)
        {
            schemes.Add(UploadToken);
            if (row.Path == "/upload")
            {
                schemes.Add(UploadTokenInAddress);
            }
        }

        List<OpenApiSecurityRequirement> either =
        [
            .. schemes.Select(scheme => new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference(scheme, document)] = [] }),
        ];
        return row.Access switch
        {
            Access.Open => [],
            Access.Optional => [new(), .. either],
            _ => either,
        };
    }

    public static IOpenApiParameter ParameterOf(ParameterDoc parameter) =>
        new OpenApiParameter
        {
            Name = parameter.Name,
            In = parameter.In,
            Required = parameter.IsRequired,
            Description = parameter.Description,
            Schema = new OpenApiSchema
            {
                Type = parameter.Type,
                Items = parameter.Type == JsonSchemaType.Array ? new OpenApiSchema { Type = JsonSchemaType.String } : null,
                Format = parameter.Format,
                Enum = parameter.Values.Count == 0 ? null : [.. parameter.Values.Select(value => (JsonNode)value)],
            },
        };
}
