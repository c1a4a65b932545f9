using Storage.Metadata.Nodes;

namespace Storage.Metadata;

internal sealed record MetadataHealthBody(string Status, string Service, int HealthyNodes, int TotalNodes, string DatabaseStatus);

internal sealed record RootBody(string Message, string Version);

internal sealed record MetadataStatsBody(long TotalVideos, long TotalChunks, long TotalReplicas, int HealthyNodes, string ServiceVersion);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(MetadataHealthBody))]
[JsonSerializable(typeof(RootBody))]
[JsonSerializable(typeof(MetadataStatsBody))]
internal sealed partial class ServiceJson : JsonSerializerContext;

internal static class ServiceRoutes
{
    private const string Version = "1.0.0";
    private const string Name = "metadata-service";

    private static readonly string[] _reads = [HttpMethods.Get, HttpMethods.Head];

    public static void MapService(this IEndpointRouteBuilder routes)
    {
        routes.MapMethods("/health", _reads, HealthAsync);
        routes.MapMethods("/ping", _reads, Ping);
        routes
            .MapGet("/", static () => PlainJson.Answer(new RootBody("V-Stack Metadata Service", Version), ServiceJson.Default.RootBody))
            .AllowHead() // the gateway's root, for monitors that do not ask for HTML
            .Describe("chunkStoreRoot", "Get the service's name and version", HttpMethods.Get)
            .Returns<RootBody>(200, "The name and version.", """{"message":"V-Stack Metadata Service","version":"1.0.0"}""");
        routes
            .MapGet("/stats", StatsAsync)
            .Describe("chunkStoreStats", "Get totals")
            .Returns<MetadataStatsBody>(200, "Numbers of videos, chunks, replicas and healthy nodes.")
            .WithExample("""{"total_videos":10,"total_chunks":600,"total_replicas":1800,"healthy_nodes":5,"service_version":"1.0.0"}""");
    }

    private static async Task<IResult> HealthAsync(NodeRegistry registry, CancellationToken ct)
    {
        try
        {
            var nodes = await registry.EntriesAsync(ct);
            return PlainJson.Answer(
                new MetadataHealthBody("healthy", Name, nodes.Count(node => node.Status == NodeState.Healthy), nodes.Count, "healthy"),
                ServiceJson.Default.MetadataHealthBody
            );
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return new DetailResult(Status503ServiceUnavailable, "Service unhealthy");
        }
    }

    /// <summary>
    /// Answers like a node, because manifests name this service as a replica of erasure-coded chunks, and clients measure their replicas.
    /// </summary>
    private static void Ping(HttpContext context)
    {
        var headers = context.Response.Headers;
        headers["X-Node-ID"] = Name;
        headers["X-Disk-Usage-Percent"] = "0.00";
        headers["X-Chunk-Count"] = "0";
        headers["X-Response-Time"] = "0.000";
        headers.CacheControl = "no-cache";
    }

    private static async Task<IResult> StatsAsync(NpgsqlDataSource database, NodeRegistry registry, CancellationToken ct)
    {
        var healthy = (await registry.EntriesAsync(ct)).Count(node => node.Status == NodeState.Healthy);
        var stats = await database.FirstAsync(
            """
            select (select count(*) from videos where status <> 'deleted' and not is_unlisted), count(*),
                coalesce(sum((select count(*) from unnest(nodes) node where node <> '')), 0)::bigint
            from chunk_placements
            """,
            [],
            row => new MetadataStatsBody(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), healthy, Version),
            ct
        );
        return PlainJson.Answer(stats!, ServiceJson.Default.MetadataStatsBody);
    }
}
