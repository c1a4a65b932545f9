using System.Net;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using OpenTelemetry.Metrics;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Serves <c>/metrics</c> to Prometheus. It is a server of its own, so no request to the service's port can reach it.</summary>
internal sealed class MetricsListener : IHostedService, IAsyncDisposable
{
    private const int MaxConnections = 32;

    private readonly WebApplication _server;

    public MetricsListener(MeterProvider meters, IOptions<MetricsOptions> options)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton(meters).AddSingleton<IHostLifetime, WithoutSignals>();
        builder.WebHost.UseKestrelCore();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxConcurrentConnections = MaxConnections;
            if (IPAddress.TryParse(options.Value.Address, out var address))
            {
                kestrel.Listen(address, options.Value.Port!.Value);
            }
            else
            {
                kestrel.ListenAnyIP(options.Value.Port!.Value);
            }
        });
        _server = builder.Build();
        _server.UseOpenTelemetryPrometheusScrapingEndpoint();
    }

    public Task StartAsync(CancellationToken cancellationToken) => _server.StartAsync(cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => _server.StopAsync(cancellationToken);

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>Leaves SIGTERM to the service.</summary>
    private sealed class WithoutSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
