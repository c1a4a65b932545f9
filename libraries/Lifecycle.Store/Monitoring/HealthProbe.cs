using Lifecycle.Store.Workers;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Lifecycle.Store.Monitoring;

/// <summary>The states in an answer to <c>GET /health</c>.</summary>
public static class ComponentState
{
    public const string Ok = "ok";

    /// <summary>Unavailable, but the platform still accepts requests.</summary>
    public const string Degraded = "degraded";

    public const string Down = "down";
}

/// <summary>Checks all components in the background, so that a health request is cheap and never hangs.</summary>
public abstract class HealthProbe<TBody>(HealthCheckService checks, WorkerRegistry workers, PollPace pace, TimeProvider time)
    : BackgroundService
    where TBody : class
{
    private static readonly TimeSpan _every = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan _everyWhileQuiet = TimeSpan.FromSeconds(10);

    /// <summary>A service that starts or recovers is reported sooner.</summary>
    private static readonly TimeSpan _everyWhileDown = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource<TBody> _first = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile TBody? _last;

    /// <summary>Null before the first check has finished.</summary>
    public TBody? Last => _last;

    /// <summary>Waits for the first check.</summary>
    public async Task<TBody> LastAsync(CancellationToken ct) => _last ?? await _first.Task.WaitAsync(ct);

    protected TimeProvider Time { get; } = time;

    protected abstract Task<TBody> CheckAsync(CancellationToken ct);

    protected abstract bool IsOk(TBody body);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            var body = await CheckAsync(stoppingToken);
            _last = body;
            _first.TrySetResult(body);
            await (
                IsOk(body)
                    ? pace.WaitAsync(Time.GetTimestamp(), _every, _everyWhileQuiet, stoppingToken)
                    : Task.Delay(_everyWhileDown, Time, stoppingToken)
            );
        }
    }

    /// <summary>Checks what the service needs to be ready. Returns <c>ok</c> or <c>down</c> by the name of the check.</summary>
    protected async Task<IReadOnlyDictionary<string, string>> NeededAsync(CancellationToken ct)
    {
        var report = await checks.CheckHealthAsync(static check => !check.Tags.Contains("live"), ct);
        return report.Entries.ToDictionary(
            entry => entry.Key,
            entry => entry.Value.Status == HealthStatus.Healthy ? ComponentState.Ok : ComponentState.Down
        );
    }

    /// <returns>Why running workers accept no work, or <see langword="null"/> if none reports a fault.</returns>
    protected async Task<string?> WorkerFaultsAsync(CancellationToken ct)
    {
        try
        {
            return await workers.FaultsAsync(ct) is { Count: > 0 } faults
                ? $"A worker accepts no work: {string.Join("; ", faults)}."
                : null;
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null;
        }
    }

    /// <returns><c>ok</c> if a worker is online, otherwise <c>degraded</c>, because work waits.</returns>
    protected async Task<string> WorkersAsync(CancellationToken ct)
    {
        try
        {
            return (await workers.ListAsync(ct)).Any(worker => worker.Status != "OFFLINE") ? ComponentState.Ok : ComponentState.Degraded;
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return ComponentState.Degraded; // the database's own check gives the reason
        }
    }
}
