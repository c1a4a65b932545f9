using VideoPlatform.Portability;

namespace Processing.Worker.Pool;

/// <summary>
/// Drains this worker when it receives SIGUSR1: it claims nothing more and finishes what it has. Stopping it afterwards interrupts no task
/// and no broadcast.
/// </summary>
internal sealed partial class DrainSignal(WorkerFitness fitness, PoolSlots slots, ILogger<DrainSignal> logger) : BackgroundService
{
    private volatile bool _isDraining;

    /// <summary>Whether the signal has arrived and work is left.</summary>
    public bool IsDraining => _isDraining;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        TaskCompletionSource received = new(TaskCreationOptions.RunContinuationsAsynchronously);
        using var registration = ProcessControl.OnUserSignal(() => received.TrySetResult());
        await received.Task.WaitAsync(stoppingToken);
        _isDraining = true;
        await fitness.DrainAsync(stoppingToken);
        for (var changed = slots.Changed; !slots.IsIdle; changed = slots.Changed)
        {
            await changed.WaitAsync(stoppingToken);
        }

        _isDraining = false;
        Log.Drained(logger);
        // Keeps the registration: without it, another signal ends the process.
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stoppingToken);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "This worker is drained and can be stopped")]
        public static partial void Drained(ILogger logger);
    }
}
