using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Storage.Node.Log;

namespace Storage.Node.Chunks;

/// <summary>The V-Stack API's chunk operations, and a list of all chunks.</summary>
public static class ChunkRoutes
{
    /// <summary>Matches the whole path, so that an id with a slash is an invalid id and not an unknown route.</summary>
    private const string Route = "/chunk/{**id}";

    /// <summary>Slower clients are disconnected, because each request holds one of a few buffers.</summary>
    private const double MinBytesPerSecond = 8 << 10;

    private static readonly TimeSpan _grace = TimeSpan.FromSeconds(10);

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapGet(Route, static (string? id, HttpContext context, ChunkReading reading) =>
            reading.GetAsync(id ?? "", context, context.RequestAborted)
        );
        routes.MapMethods(Route, [HttpMethods.Head], static (string? id, HttpContext context, ChunkReading reading) =>
            reading.Head(id ?? "", context.Response)
        );
        routes
            .MapPut(Route, static (string? id, HttpContext context, ChunkStoring storing) =>
                storing.PutAsync(id ?? "", context, context.RequestAborted)
            )
            .RequireRole(StoreRole.Node, StoreRole.Writer);
        routes
            .MapDelete(Route, static (string? id, HttpContext context, ChunkStoring storing) =>
                storing.DeleteAsync(id ?? "", context.RequestAborted)
            )
            .RequireRole(StoreRole.Node, StoreRole.Writer);
        routes
            .MapGet("/chunks", static (NodeStore store) => Results.Stream(body => ListAsync(store, body), "text/plain"))
            .RequireRole(StoreRole.Node, StoreRole.Writer);
    }

    internal static DetailResult NotFound() => new(Status404NotFound, "Chunk not found");

    internal static DetailResult Busy(NodeMetrics metrics)
    {
        metrics.Refused();
        return new(Status503ServiceUnavailable, "The node is busy. Try again, or another node.", retryAfterSeconds: 1);
    }

    /// <summary>Writes a line for each chunk, with its checksum, size and id, so that they can be compared with the placements.</summary>
    private static async Task ListAsync(NodeStore store, Stream body)
    {
        await using StreamWriter lines = new(body, leaveOpen: true);
        foreach (var (id, entry) in store.Log.Chunks())
        {
            await lines.WriteAsync($"{entry.ChecksumHex} {entry.Length} {id}\n");
        }
    }

    internal static void Describe(HttpResponse response, Entry entry)
    {
        response.Headers.ETag = entry.ChecksumHex; // without quotes: the V-Stack API's clients compare it verbatim
        response.Headers["X-Chunk-Size"] = $"{entry.Length}";
    }

    internal static void RequireProgress(HttpContext context)
    {
        if (context.Features.Get<IHttpMinRequestBodyDataRateFeature>() is { } request)
        {
            request.MinDataRate = new(MinBytesPerSecond, _grace);
        }

        if (context.Features.Get<IHttpMinResponseDataRateFeature>() is { } response)
        {
            response.MinDataRate = new(MinBytesPerSecond, _grace);
        }
    }
}
