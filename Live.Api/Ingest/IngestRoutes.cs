using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Live.Api.Ingest;

/// <summary>
/// The RTMP server's callbacks (Live.Ingest/Sessions/LiveApiCallbacks.cs). The server treats every response but 2xx, and a missing one, as
/// a refusal, so an unavailable store refuses too. The gateway does not publish these routes; a caller who reaches them anyway needs a
/// stream's key to change anything.
/// </summary>
public static class IngestRoutes
{
    public static IServiceCollection AddIngest(this IServiceCollection services) =>
        services.AddSingleton<StreamKeys>().AddSingleton<PlayKeys>().AddSingleton<PublisherWait>().AddSingleton<IngestAuthorization>();

    public static void MapIngest(this IEndpointRouteBuilder routes)
    {
        // A valid form has a few hundred bytes.
        var ingest = routes.MapGroup("/ingest").WithMetadata(new RequestSizeLimitAttribute(8192)).ExcludeFromDescription();
        ingest.MapPost("/publish", static async (HttpRequest request, IngestAuthorization gate, CancellationToken ct) =>
        {
            var refusal = await gate.RefusePublisherAsync(request, ct);
            request.HttpContext.Response.Headers[RefusalHeader.Name] = refusal?.ToString();
            return Answer(refusal is null);
        });
        // Here only 410 refuses, so that an outage ends no broadcast.
        ingest.MapPost("/publish-check", static async (HttpRequest request, IngestAuthorization gate, CancellationToken ct) =>
            TypedResults.StatusCode(await gate.HasFailedAsync(request, ct) ? Status410Gone : Status204NoContent)
        );
        ingest.MapPost("/play", static async (HttpRequest request, IngestAuthorization gate, CancellationToken ct) =>
            Answer(await gate.MayPlayAsync(request, ct))
        );
        ingest.MapPost("/play-done", static async (HttpRequest request, IngestAuthorization gate, CancellationToken ct) =>
        {
            await gate.WorkerHasLeftAsync(request, ct);
            return TypedResults.NoContent();
        });
        ingest.MapPost("/publish-done", static async (HttpRequest request, IngestAuthorization gate, CancellationToken ct) =>
        {
            await gate.BroadcasterHasLeftAsync(request, ct);
            return TypedResults.NoContent();
        });
    }

    private static StatusCodeHttpResult Answer(bool allowed) => TypedResults.StatusCode(allowed ? Status204NoContent : Status403Forbidden);
}
