namespace VideoPlatform.ServiceDefaults;

/// <summary>The body of an error (RFC 9457).</summary>
/// <param name="Detail">What to fix, or else the title: clients of the V-Stack API read only this.</param>
/// <param name="State">The resource's state, if it is the reason.</param>
/// <param name="Allowed">The actions that the state allows, if it is the reason.</param>
/// <param name="Challenge">Continues a login that needs a second factor.</param>
public sealed record ProblemBody(
    string Type,
    string Title,
    int Status,
    string? Detail,
    string? Instance,
    string? State = null,
    IReadOnlyList<string>? Allowed = null,
    string? Challenge = null
);

/// <summary>Answers with a <see cref="Problem"/>, in the error format of the service; never cached.</summary>
public sealed class ProblemResult(
    Problem problem,
    string? detail = null,
    int? retryAfterSeconds = null,
    string? state = null,
    IReadOnlyList<string>? allowed = null,
    string? challenge = null
) : IResult, IStatusCodeHttpResult
{
    public Problem Problem => problem;

    public int? StatusCode => problem.Status;

    public Task ExecuteAsync(HttpContext httpContext) =>
        httpContext.RequestServices.GetService<ErrorFormat>() is { } format
            ? format(problem, detail, retryAfterSeconds, httpContext).ExecuteAsync(httpContext)
            : ErrorAnswer.WriteAsync(
                httpContext,
                problem.Status,
                retryAfterSeconds,
                new ProblemBody(
                    problem.Type,
                    problem.Title,
                    problem.Status,
                    detail ?? problem.Title,
                    httpContext.Request.Path,
                    state,
                    allowed,
                    challenge
                ),
                ErrorJson.Default.ProblemBody,
                "application/problem+json"
            );
}

public static class ProblemExtensions
{
    private const int RetryAfterSeconds = 5;

    /// <param name="retryAfterSeconds">By default 5 for temporary problems, and no Retry-After for others.</param>
    public static ProblemResult ToResult(this Problem problem, string? detail = null, int? retryAfterSeconds = null) =>
        new(problem, detail, retryAfterSeconds ?? (problem.IsTemporary ? RetryAfterSeconds : default(int?)));
}
