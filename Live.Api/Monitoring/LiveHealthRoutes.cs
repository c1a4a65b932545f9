using System.Text.Json.Serialization;
using Lifecycle.Store.Monitoring;

namespace Live.Api.Monitoring;

/// <param name="Name">One of postgres, broker, storage, ingest, workers.</param>
/// <param name="State">ok, degraded or down.</param>
/// <param name="ObservedAt">When it was last checked.</param>
public sealed record DependencyState(string Name, string State, string? ObservedAt);

/// <param name="Status">ok, or down if Postgres is down. Without the other services, requests for streams are still accepted and
/// wait.</param>
public sealed record LiveHealthBody(string Status, IReadOnlyList<DependencyState> Services);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(LiveHealthBody))]
internal sealed partial class LiveHealthJson : JsonSerializerContext;

/// <summary>
/// <c>GET /health</c> of the Stream orchestration API. The gateway's /health covers the whole platform, so there this one is
/// <c>/streams/health.json</c>: stream ids contain no dot.
/// </summary>
internal static class LiveHealthRoutes
{
    public static IServiceCollection AddHealth(this IServiceCollection services)
    {
        services.AddSingleton<HealthMonitor>();
        return services.AddHostedService(provider => provider.GetRequiredService<HealthMonitor>());
    }

    public static void MapHealth(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Health", "Health of the service.");
        Map("/health", "GetHealthStatus", "Health of the service and its dependencies");
        Map("/streams/health.json", "GetHealthThroughGateway", "The same through the gateway, where /health covers the whole platform");

        void Map(string path, string id, string summary) =>
            routes
                .MapMethods(path, [HttpMethods.Get, HttpMethods.Head], GetAsync)
                .Describe(id, summary)
                .Returns<LiveHealthBody>(200, "The service works.", Example("ok"))
                .Returns<LiveHealthBody>(503, "Postgres is down.", Example("down"));

        static string Example(string postgres)
        {
            var services = ((string[])["postgres", "broker", "storage", "ingest", "workers"]).Select(name =>
                $$"""{"name":"{{name}}","state":"{{(name == "postgres" ? postgres : "ok")}}","observedAt":"2026-11-21T17:50:00+00:00"}"""
            );
            return $$"""{"status":"{{postgres}}","services":[{{string.Join(',', services)}}]}""";
        }
    }

    private static async Task<IResult> GetAsync(HealthMonitor monitor, HttpResponse response, CancellationToken ct)
    {
        response.Headers.CacheControl = "no-store";
        var body = await monitor.LastAsync(ct);
        return PlainJson.Answer(
            body,
            LiveHealthJson.Default.LiveHealthBody,
            "application/json",
            body.Status == ComponentState.Ok ? Status200OK : Status503ServiceUnavailable
        );
    }
}
