using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Npgsql;
using VideoPlatform.Migrations;
using Xunit;

namespace Testing;

/// <summary>
/// Real Postgres, RabbitMQ and S3 from the product's AppHost, on free ports. <c>./test</c> starts them once for all assemblies. An assembly
/// that runs alone starts its own. Each test class creates its own database and bucket (<see cref="CreateStoreAsync"/>).
/// </summary>
public sealed class Servers : IAsyncLifetime
{
    private const string PostgresVariable = "TESTING_POSTGRES";
    private const string RabbitMQVariable = "TESTING_RABBITMQ";
    private const string StorageVariable = "TESTING_STORAGE";
    private const string MemoryStore = " --osd-objectstore=memstore --memstore-device-bytes=8G";

    private static readonly TimeSpan _startWithin = TimeSpan.FromMinutes(3);

    private AppHostRun? _own;

    /// <summary>Whether to run the images that deployments use, instead of processes.</summary>
    public bool AsContainers { get; init; }

    /// <summary>Whether Ceph stores objects in memory. That is much cheaper, but the long tests store too much for it.</summary>
    public bool KeepsObjectsInMemory { get; init; }

    public string Postgres { get; private set; } = "";

    public string RabbitMQ { get; private set; } = "";

    public string Storage { get; private set; } = "";

    /// <summary>The environment with which <c>./test</c> passes its servers to the assemblies.</summary>
    public IReadOnlyList<(string Name, string Value)> Variables =>
        [(PostgresVariable, Postgres), (RabbitMQVariable, RabbitMQ), (StorageVariable, Storage)];

    public async ValueTask InitializeAsync()
    {
        if (Environment.GetEnvironmentVariable(PostgresVariable) is { Length: > 0 } handed)
        {
            Postgres = handed;
            RabbitMQ = Environment.GetEnvironmentVariable(RabbitMQVariable)!;
            Storage = Environment.GetEnvironmentVariable(StorageVariable)!;
            return;
        }

        _own = await AppHostRun.CreateAsync(
            AsContainers ? AppHostRun.WithContainers : [],
            builder =>
            {
                foreach (
                    var resource in builder.Resources.Where(resource => resource is ProjectResource || resource.Name is "gateway").ToList()
                )
                {
                    builder.Resources.Remove(resource);
                }

                if (!AsContainers)
                {
                    // The product leaves Ceph's cache off, because it delays a start after a kill. No test kills this server.
                    builder
                        .CreateResourceBuilder<IResourceWithEnvironment>("minio")
                        .WithEnvironment("CEPH_ARGS", "--rgw-cache-enabled=true" + (KeepsObjectsInMemory ? MemoryStore : ""));
                }

                foreach (var annotations in builder.Resources.Select(resource => resource.Annotations))
                {
                    annotations.OfType<ContainerMountAnnotation>().ToList().ForEach(volume => annotations.Remove(volume));
                }
            },
            CancellationToken.None
        );
        await _own.StartAsync(CancellationToken.None);
        using CancellationTokenSource within = new(_startWithin);
        await _own.Application.HealthyAsync("videodb", within.Token);
        Postgres = await _own.ConnectionStringAsync("videodb", within.Token);
        await DisableDurabilityAsync(within.Token);
        RabbitMQ = await _own.ConnectionStringAsync("messaging", within.Token);
        Storage = await _own.ConnectionStringAsync("storage", within.Token);
    }

    /// <summary>Creates a database with the lifecycle's schema, and a bucket.</summary>
    public async Task<TestStore> CreateStoreAsync(CancellationToken ct) =>
        await TestStore.CreateAsync(
            await MigratedDatabase.CreateAsync(Postgres, PlatformDatabase.Videos, ct),
            RabbitMQ,
            $"{Storage};Bucket=t{Guid.NewGuid():N}",
            ct
        );

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _own, null) is { } own)
        {
            await own.DisposeAsync();
        }
        else if (Postgres.Length > 0)
        {
            await MigratedDatabase.DropAllAsync(Postgres);
        }
    }

    /// <summary>Disables autovacuum, which ran on hundreds of databases every minute, and durability, which tests do not need.</summary>
    private async Task DisableDurabilityAsync(CancellationToken ct)
    {
        await using var source = NpgsqlDataSource.Create(Postgres);
        foreach (
            var statement in (string[])
                [
                    "alter system set autovacuum = off",
                    "alter system set fsync = off",
                    "alter system set full_page_writes = off",
                    "select pg_reload_conf()",
                ]
        )
        {
            await using var command = source.CreateCommand(statement);
            await command.ExecuteNonQueryAsync(ct);
        }
    }
}
