using System.Text;
using Microsoft.AspNetCore.Http.Features;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Videos;

/// <summary>One change of many videos: either <c>set</c> or <c>action</c>.</summary>
/// <param name="Ids">1 to 100 videos.</param>
/// <param name="Set">A merge patch, as for PATCH of a single video.</param>
/// <param name="Action">delete or restore.</param>
public sealed record BatchRequest(IReadOnlyList<string?>? Ids, JsonElement? Set, [property: Field(FieldSyntax.Keyword)] string? Action);

/// <param name="Status">The HTTP status that a request for this video alone would have got.</param>
/// <param name="Detail">Why the video was not changed; null if it was.</param>
public sealed record BatchResult(string? Id, int Status, string? Detail);

/// <param name="Results">In the order of the ids.</param>
public sealed record BatchBody(IReadOnlyList<BatchResult> Results);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(BatchBody))]
[JsonSerializable(typeof(ProblemBody))]
internal sealed partial class BatchJson : JsonSerializerContext;

/// <summary>
/// <c>POST /api/v1/videos/batch</c>. Runs the route of a single video for each one, so that the rules and answers are the same. Each change
/// is a transaction of its own, and the whole request can be repeated.
/// </summary>
internal static class BatchRoutes
{
    private const int MaxIds = 100;
    private const string Video = "/api/v1/videos/{videoId}";

    public static void MapVideoBatch(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/api/v1/videos/batch", ChangeAsync)
            .RequireAuthorization()
            .Describe("changeVideos", "Change, delete or restore up to 100 videos")
            .Note("Send `set` to change fields as with PATCH, or `action`: `delete` or `restore`.")
            .Note("Each video is changed on its own, so some can succeed while others fail.")
            .Takes<BatchRequest>($$"""{"ids":["{{Example.Video}}"],"set":{"visibility":"public"} }""")
            .Returns<BatchBody>(200, "What became of each video.")
            .WithExample($$"""{"results":[{"id":"{{Example.Video}}","status":404,"detail":"There is no such video."}]}""");

    private static async Task<IResult> ChangeAsync(
        BatchRequest request,
        HttpContext context,
        EndpointDataSource routes,
        CancellationToken ct
    )
    {
        if (request.Ids is not { Count: > 0 and <= MaxIds } ids)
        {
            return Problems.InvalidField.ToResult($"ids must contain 1 to {MaxIds} ids of videos.");
        }

        if (RouteOf(request) is not var (method, path))
        {
            return Problems.InvalidField.ToResult("Send either set, with the fields to change, or action: delete or restore.");
        }

        var route = routes
            .Endpoints.OfType<RouteEndpoint>()
            .First(route =>
                route.RoutePattern.RawText == path
                && route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(method) == true
            );
        var patch = Encoding.UTF8.GetBytes(request.Set?.GetRawText() ?? "");
        List<BatchResult> results = [];
        foreach (var id in ids)
        {
            results.Add(await RunAsync(route, method, id, patch, context, ct));
        }

        return PlainJson.Answer(new BatchBody(results), BatchJson.Default.BatchBody);
    }

    private static (string Method, string Path)? RouteOf(BatchRequest request) =>
        request switch
        {
            { Set: { ValueKind: JsonValueKind.Object }, Action: null } => (HttpMethods.Patch, Video),
            { Set: null, Action: "delete" } => (HttpMethods.Delete, Video),
            { Set: null, Action: "restore" } => (HttpMethods.Post, $"{Video}/restore"),
            _ => null,
        };

    private static async Task<BatchResult> RunAsync(
        RouteEndpoint route,
        string method,
        string? id,
        byte[] body,
        HttpContext batch,
        CancellationToken ct
    )
    {
        using MemoryStream answer = new();
        DefaultHttpContext single = new()
        {
            RequestServices = batch.RequestServices,
            User = batch.User,
            RequestAborted = ct,
        };
        single.SetEndpoint(route);
        single.Features.Set<IHttpRequestBodyDetectionFeature>(new Body(body.Length > 0));
        (single.Request.Method, single.Request.Path) = (method, batch.Request.Path);
        (single.Request.Scheme, single.Request.Host) = (batch.Request.Scheme, batch.Request.Host);
        single.Request.RouteValues["videoId"] = id ?? "";
        (single.Request.Body, single.Request.ContentLength) = (new MemoryStream(body), body.Length);
        single.Request.ContentType = body.Length > 0 ? "application/json" : null;
        single.Response.Body = answer;
        await RequestFields.ApplyAsync(single, route.RequestDelegate!);
        await single.Response.CompleteAsync();
        return new(id, single.Response.StatusCode, single.Response.StatusCode < Status400BadRequest ? null : DetailOf(answer));
    }

    private static string? DetailOf(MemoryStream answer)
    {
        answer.Position = 0;
        var problem = JsonSerializer.Deserialize(answer, BatchJson.Default.ProblemBody);
        return problem?.Detail ?? problem?.Title;
    }

    private sealed record Body(bool CanHaveBody) : IHttpRequestBodyDetectionFeature;
}
