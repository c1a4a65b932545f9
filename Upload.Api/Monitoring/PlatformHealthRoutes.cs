using Lifecycle.Store.Monitoring;
using Lifecycle.Store.Workers;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Upload.Api.Monitoring;

/// <param name="State">ok, degraded or down.</param>
/// <param name="ObservedAt">Time of the last check.</param>
public sealed record ServiceState(string Name, string State, [property: JsonPropertyName("observedAt")] DateTimeOffset ObservedAt);

/// <param name="Status">ok; down if a required component is; starting before the first check. Only ok is a 200.</param>
public sealed record HealthBody(string Status, IReadOnlyList<ServiceState> Services);

/// <summary>Serves the platform's health at <c>/health</c>. Missing workers are no outage: uploads are still accepted.</summary>
public static class PlatformHealthRoutes
{
    public static void MapHealth(this IEndpointRouteBuilder routes) =>
        routes.MapMethods("/health", [HttpMethods.Get, HttpMethods.Head], (PlatformHealthMonitor monitor, HttpResponse response) =>
        {
            response.Headers.CacheControl = "no-store";
            var body = monitor.Current;
            return PlainJson.Answer(
                body,
                MonitoringJson.Default.HealthBody,
                statusCode: body.Status == ComponentState.Ok ? Status200OK : Status503ServiceUnavailable
            );
        });
}

/// <summary>Checks Upload.Api's dependencies and the workers.</summary>
public sealed class PlatformHealthMonitor(HealthCheckService checks, WorkerRegistry workers, PollPace pace, TimeProvider time)
    : HealthProbe<HealthBody>(checks, workers, pace, time)
{
    private static readonly HealthBody _starting = new("starting", []);

    public HealthBody Current => Last ?? _starting;

    protected override bool IsOk(HealthBody body) => body.Status == ComponentState.Ok;

    protected override async Task<HealthBody> CheckAsync(CancellationToken ct)
    {
        var needed = await NeededAsync(ct);
        List<ServiceState> services = [.. needed.Select(part => new ServiceState(part.Key, part.Value, Time.GetUtcNow()))];
        services.Add(new("processing-worker", await WorkersAsync(ct), Time.GetUtcNow()));
        return new(services.Any(service => service.State == ComponentState.Down) ? ComponentState.Down : ComponentState.Ok, services);
    }
}
