using Lifecycle.Store.Monitoring;
using Lifecycle.Store.Workers;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace VideoPlatform.Management.Monitoring;

/// <param name="State">ok, degraded or down.</param>
/// <param name="ObservedAt">Time of the last check.</param>
/// <param name="Reason">Why workers accept no work.</param>
public sealed record ServiceState(
    string Name,
    string State,
    [property: JsonPropertyName("observedAt")] DateTimeOffset ObservedAt,
    string? Reason = null
);

/// <param name="Status">200: ok, or degraded if all workers are faulty. 503: down if a required component is, or starting.</param>
/// <param name="DataFormat">The format of the stored data, if the database is available. A release with a lower one cannot start.</param>
public sealed record HealthBody(string Status, IReadOnlyList<ServiceState> Services, int? DataFormat = null);

/// <summary>Serves the platform's health at <c>/health</c>. Missing workers are no outage: uploads are still accepted.</summary>
internal static class PlatformHealthRoutes
{
    private static string HealthExample(string status) =>
        $$"""
            {"status":"{{status}}","services":[{"name":"videodb","state":"{{status}}","observedAt":"2025-01-17T10:45:00Z"},
              {"name":"processing-worker","state":"ok","observedAt":"2025-01-17T10:45:00Z"}]}
            """;

    public static void MapHealth(this IEndpointRouteBuilder routes) =>
        routes
            .MapMethods("/health", [HttpMethods.Get, HttpMethods.Head], (PlatformHealthMonitor monitor, HttpResponse response) =>
            {
                response.Headers.CacheControl = "no-store";
                var body = monitor.Current;
                return PlainJson.Answer(
                    body,
                    MonitoringJson.Default.HealthBody,
                    statusCode: body.Status is ComponentState.Ok or ComponentState.Degraded ? Status200OK : Status503ServiceUnavailable
                );
            })
            .Describe("getHealth", "Get the health of the platform and its components")
            .Returns<HealthBody>(200, "The platform is healthy.", HealthExample("ok"))
            .Returns<HealthBody>(503, "A required component is down, or no check has run yet.", HealthExample("down"));
}

/// <summary>Checks Upload.Api's dependencies and the workers.</summary>
public sealed class PlatformHealthMonitor(
    HealthCheckService checks,
    WorkerRegistry workers,
    LifecycleDatabase database,
    PollPace pace,
    TimeProvider time
) : HealthProbe<HealthBody>(checks, workers, pace, time)
{
    private static readonly HealthBody _starting = new("starting", []);

    public HealthBody Current => Last ?? _starting;

    protected override bool IsOk(HealthBody body) => body.Status == ComponentState.Ok;

    protected override async Task<HealthBody> CheckAsync(CancellationToken ct)
    {
        var needed = await NeededAsync(ct);
        List<ServiceState> services = [.. needed.Select(part => new ServiceState(part.Key, part.Value, Time.GetUtcNow()))];
        var isDown = services.Any(service => service.State == ComponentState.Down);
        var (pool, faults) = (await WorkersAsync(ct), isDown ? null : await WorkerFaultsAsync(ct));
        services.Add(new("processing-worker", faults is null ? pool : ComponentState.Degraded, Time.GetUtcNow(), faults));
        return new(
            isDown ? ComponentState.Down
                : faults is null ? ComponentState.Ok
                : pool,
            services,
            isDown ? null : await ReadFormatAsync(ct)
        );
    }

    private async Task<int?> ReadFormatAsync(CancellationToken ct)
    {
        try
        {
            return await database.Source.ScalarAsync<int>("select coalesce(max(format), 4) from used_features", [], ct);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null;
        }
    }
}
