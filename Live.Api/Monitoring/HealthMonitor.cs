using System.Net.Sockets;
using Lifecycle.Store.Monitoring;
using Lifecycle.Store.Workers;
using Live.Api.Orchestration;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Live.Api.Monitoring;

/// <summary>Checks the services that Live.Api depends on.</summary>
internal sealed class HealthMonitor(
    HealthCheckService checks,
    WorkerRegistry workers,
    WakeListener broker,
    IOptions<StreamOptions> options,
    PollPace pace,
    TimeProvider time
) : HealthProbe<LiveHealthBody>(checks, workers, pace, time)
{
    /// <summary>An ingest on the same network answers immediately or not at all.</summary>
    private static readonly TimeSpan _connectWithin = TimeSpan.FromSeconds(1);

    protected override bool IsOk(LiveHealthBody body) => body.Status == ComponentState.Ok;

    protected override async Task<LiveHealthBody> CheckAsync(CancellationToken ct)
    {
        var needed = await NeededAsync(ct);
        var postgres = needed.GetValueOrDefault("videodb", ComponentState.Down);
        List<DependencyState> services =
        [
            Seen("postgres", postgres),
            Seen("broker", broker.IsListening ? ComponentState.Ok : ComponentState.Degraded), // without it, services poll
            Seen("storage", needed.GetValueOrDefault("storage", ComponentState.Down)),
        ];
        if (options.Value.InnerIngestUrl is { Length: > 0 } ingest)
        {
            services.Add(Seen("ingest", await ConnectsAsync(new(ingest), ct) ? ComponentState.Ok : ComponentState.Down));
        }

        services.Add(Seen("workers", await WorkersAsync(ct)));
        return new(postgres, services);
    }

    private DependencyState Seen(string name, string state) => new(name, state, StreamTransitions.Timestamp(Time.GetUtcNow().UtcDateTime));

    private static async Task<bool> ConnectsAsync(Uri ingest, CancellationToken ct)
    {
        using var within = ct.Within(_connectWithin);
        try
        {
            using TcpClient client = new();
            await client.ConnectAsync(ingest.Host, IngestUrls.PortOf(ingest), within.Token);
            return true;
        }
        catch (Exception exception) when (exception is SocketException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            return false;
        }
    }
}
