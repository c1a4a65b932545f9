using System.Text.Json.Serialization;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Storage.Node.Chunks;

namespace Storage.Node.Health;

/// <param name="DiskUsage">In percent.</param>
/// <param name="Uptime">In seconds.</param>
public sealed record NodeHealthBody(string Status, double DiskUsage, int ChunkCount, long Uptime, string NodeId);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(NodeHealthBody))]
internal sealed partial class NodeHealthJson : JsonSerializerContext;

/// <summary><c>/ping</c>, which clients call every three seconds, and <c>/health</c>.</summary>
public sealed class NodeHealthRoutes(NodeStore store, TimeProvider time)
{
    private const double WarningPercent = 85;

    private static readonly string[] _reading = [HttpMethods.Get, HttpMethods.Head];

    private readonly long _started = time.GetTimestamp();

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapMethods("/ping", _reading, static (HttpContext context, NodeHealthRoutes health) => health.Ping(context.Response));
        routes.MapMethods("/health", _reading, static (HttpContext context, NodeHealthRoutes health) => health.Health(context.Response));
    }

    private IResult Ping(HttpResponse response)
    {
        var began = time.GetTimestamp();
        var headers = response.Headers;
        headers["X-Node-ID"] = store.Identity.NodeId;
        headers["X-Disk-Usage-Percent"] = $"{store.Log.UsedPercent():0.00}";
        headers["X-Chunk-Count"] = $"{store.Log.ChunkCount}";
        headers.CacheControl = "no-cache";
        headers["X-Response-Time"] = $"{time.GetElapsedTime(began).TotalMilliseconds:0.000}";
        return Results.Ok();
    }

    private IResult Health(HttpResponse response)
    {
        var used = store.Log.UsedPercent();
        var status =
            used > ChunkStoring.MaxDiskPercent ? "critical"
            : used >= WarningPercent ? "warning"
            : "healthy";
        response.Headers.CacheControl = "no-store";
        NodeHealthBody body = new(
            status,
            Math.Round(used, 2),
            store.Log.ChunkCount,
            (long)time.GetElapsedTime(_started).TotalSeconds,
            store.Identity.NodeId
        );
        return PlainJson.Answer(
            body,
            NodeHealthJson.Default.NodeHealthBody,
            statusCode: status == "critical" ? Status503ServiceUnavailable : Status200OK
        );
    }
}

/// <summary>The check of <c>/ready</c>: whether the disk accepted the last write.</summary>
internal sealed class LogHealth(NodeStore store) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(
            store.Log.IsFailing
                ? new HealthCheckResult(context.Registration.FailureStatus, "The disk refused the last write.")
                : HealthCheckResult.Healthy()
        );
}
