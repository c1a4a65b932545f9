using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace VideoPlatform.Data;

public static partial class StoreWaits
{
    private static readonly TimeSpan _between = TimeSpan.FromMilliseconds(200);

    /// <summary>Starts no later hosted service, and no server, before the step "migrations" has applied all of this build's.</summary>
    public static IServiceCollection AddSchemaWait(this IServiceCollection services, Assembly scripts) =>
        services.AddHostedService(provider => new SchemaWait(
            ActivatorUtilities.CreateInstance<SchemaMigrations>(provider, scripts),
            provider
        ));

    /// <summary>Repeats <paramref name="work"/> until it is done, even while its store is unavailable.</summary>
    /// <param name="work">Returns why it is not done yet, or null.</param>
    public static async Task UntilDoneAsync(
        string what,
        Func<CancellationToken, Task<string?>> work,
        TimeProvider time,
        ILogger logger,
        CancellationToken ct
    )
    {
        for (var told = ""; ; )
        {
            string? reason;
            try
            {
                reason = await work(ct);
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                reason = exception.Message;
            }

            if (reason is null)
            {
                return;
            }

            if (reason != told)
            {
                Log.Waiting(logger, what, told = reason);
            }

            await Task.Delay(_between, time, ct);
        }
    }

    private sealed class SchemaWait(SchemaMigrations migrations, IServiceProvider services) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) =>
            UntilDoneAsync(
                "schema",
                async ct => await migrations.FindMissingAsync(ct) is { } missing ? $"migration {missing} has not been applied" : null,
                services.GetRequiredService<TimeProvider>(),
                services.GetRequiredService<ILogger<SchemaMigrations>>(),
                cancellationToken
            );

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Waiting for the {What}: {Reason}")]
        public static partial void Waiting(ILogger logger, string what, string reason);
    }
}
