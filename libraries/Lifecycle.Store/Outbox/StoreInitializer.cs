using Lifecycle.Store.Objects;
using Microsoft.Extensions.Hosting;

namespace Lifecycle.Store.Outbox;

/// <summary>Waits for the schema and creates the bucket before the service accepts work.</summary>
internal sealed class StoreInitializer(
    LifecycleDatabase database,
    ObjectStore objects,
    TimeProvider time,
    ILoggerFactory logs,
    ILogger<StoreInitializer> logger
) : IHostedService
{
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        SchemaMigrations migrations = new(database.Source, logs.CreateLogger<SchemaMigrations>(), typeof(LifecycleDatabase).Assembly);
        await StoreWaits.UntilMigratedAsync(migrations, time, logger, cancellationToken);
        await StoreWaits.UntilDoneAsync(
            "bucket",
            async ct =>
            {
                await objects.EnsureBucketAsync(ct);
                return null;
            },
            time,
            logger,
            cancellationToken
        );
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
