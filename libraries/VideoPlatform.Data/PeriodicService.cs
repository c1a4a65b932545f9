using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace VideoPlatform.Data;

public interface IRepeatedPass
{
    /// <summary>Runs one pass now, whatever the interval.</summary>
    Task PassAsync(CancellationToken ct);
}

/// <summary>
/// Repeats a small maintenance pass. Exceptions are logged and the next pass runs: an exception that escaped would stop the host. All
/// replicas run the same passes, and row locks prevent conflicts.
/// </summary>
/// <param name="isKept">Whether the next pass keeps the interval although nothing happens on the platform.</param>
public sealed partial class PeriodicService(
    string name,
    TimeSpan every,
    Func<bool> isKept,
    PollPace pace,
    Func<CancellationToken, Task> pass,
    TimeProvider time,
    ILogger<PeriodicService> logger
) : BackgroundService, IRepeatedPass
{
    public Task PassAsync(CancellationToken ct) => pass(ct);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var began = time.GetTimestamp();
        while (true)
        {
            await pace.WaitAsync(began, every, isKept() ? every : pace.Of(every), stoppingToken);
            began = time.GetTimestamp();
            try
            {
                await pass(stoppingToken);
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                Log.Waiting(logger, name, exception.Message);
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                Log.Failed(logger, exception, name);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "{Service} waits for an unavailable store: {Reason}")]
        public static partial void Waiting(ILogger logger, string service, string reason);

        [LoggerMessage(LogLevel.Error, "{Service} failed and will be retried")]
        public static partial void Failed(ILogger logger, Exception exception, string service);
    }
}

public static class PeriodicServices
{
    /// <summary>
    /// Adds a <see cref="PeriodicService"/> for <typeparamref name="T"/>, which must be registered. If a <see cref="PollPace"/> is too, the
    /// interval is longer while nothing happens.
    /// </summary>
    /// <param name="isKept">Asked before each wait: whether the interval is the same while nothing happens. By default it is not.</param>
    public static IServiceCollection AddPeriodicService<T>(
        this IServiceCollection services,
        string name,
        TimeSpan every,
        Func<T, CancellationToken, Task> pass,
        Func<T, bool>? isKept = null
    )
        where T : notnull => services.AddPeriodicService(name, _ => every, pass, isKept ?? (_ => false));

    /// <summary>The same, with an interval from the configuration, which is kept by default.</summary>
    public static IServiceCollection AddPeriodicService<T>(
        this IServiceCollection services,
        string name,
        Func<IServiceProvider, TimeSpan> every,
        Func<T, CancellationToken, Task> pass,
        Func<T, bool>? isKept = null
    )
        where T : notnull =>
        // AddHostedService would register the type only once.
        services.AddSingleton<IHostedService>(provider =>
        {
            var worker = provider.GetRequiredService<T>();
            var time = provider.GetRequiredService<TimeProvider>();
            return new PeriodicService(
                name,
                every(provider),
                () => isKept?.Invoke(worker) ?? true,
                provider.GetService<PollPace>() ?? new(time),
                ct => pass(worker, ct),
                time,
                provider.GetRequiredService<ILogger<PeriodicService>>()
            );
        });
}
