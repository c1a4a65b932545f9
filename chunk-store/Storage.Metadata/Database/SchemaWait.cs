namespace Storage.Metadata.Database;

/// <summary>Delays the start of the service until the schema is migrated.</summary>
internal sealed class SchemaWait(SchemaMigrations migrations, TimeProvider time, ILogger<SchemaWait> logger) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) =>
        StoreWaits.UntilMigratedAsync(migrations, time, logger, cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
