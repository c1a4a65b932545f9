namespace Storage.Metadata.Http;

public sealed record ValidationIssue(IReadOnlyList<string> Loc, string Msg, string Type)
{
    public static ValidationIssue Missing(params string[] loc) => new(loc, "Field required", "missing");
}

/// <param name="Detail">All errors as text.</param>
/// <param name="Errors">The same errors for programs.</param>
public sealed record ValidationBody(string Detail, IReadOnlyList<ValidationIssue> Errors);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(ValidationBody))]
internal sealed partial class ValidationJson : JsonSerializerContext;

/// <summary>The V-Stack API's answer to invalid parameters: 400 with all errors.</summary>
internal sealed class InvalidResult(IReadOnlyList<ValidationIssue> issues) : IResult, IStatusCodeHttpResult
{
    public int? StatusCode => Status400BadRequest;

    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.Headers.CacheControl = "no-store";
        ValidationBody body = new(string.Join("; ", issues.Select(issue => $"{string.Join('.', issue.Loc)}: {issue.Msg}")), issues);
        return PlainJson.Answer(body, ValidationJson.Default.ValidationBody, statusCode: StatusCode).ExecuteAsync(httpContext);
    }
}
