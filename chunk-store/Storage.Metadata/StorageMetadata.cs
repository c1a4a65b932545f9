using Storage.Metadata.Chunks;
using Storage.Metadata.Database;
using Storage.Metadata.Nodes;
using Storage.Metadata.Redundancy;
using Storage.Metadata.Repair;
using Storage.Metadata.Videos;

namespace Storage.Metadata;

/// <summary>Builds the service, for Program, tests and benchmarks.</summary>
public static class StorageMetadata
{
    /// <summary>Per process. Concurrent commits wait for the disk of Postgres in parallel.</summary>
    private const int DatabaseConnections = 48;

    private static readonly TimeSpan _orphansEvery = TimeSpan.FromMinutes(10);

    public static WebApplication Build(string[] args)
    {
        var builder = WebApplication.CreateBuilder(args);

        // 1. Defaults of every service, errors in the V-Stack API's format, and the database.
        builder.AddServiceDefaults(Outages.IsOutage).AddPostgres("storagedb", DatabaseConnections);
        var services = builder.Services;
        services.AddDetailErrors();
        services.AddSingleton<FaultPoints>().AddSchemaWait(typeof(StorageMetadata).Assembly);

        // 2. Settings, validated at startup.
        services.AddSingleton<IValidateOptions<MetadataOptions>, MetadataOptionsRules>();
        services.AddValidatedOptions<MetadataOptions>(MetadataOptions.Section);
        services.AddSingleton(provider => provider.GetOptions<MetadataOptions>().Credentials);

        // 3. Nodes and their health.
        services
            .AddSingleton<NodeRegistry>()
            .AddSingleton<NodeHeartbeats>()
            .AddSingleton<NodeDirectory>()
            .AddSingleton<NodeClient>()
            .AddSingleton<NodeProber>()
            .AddSingleton<NodeAddresses>();
        services.AddPeriodicService<NodeProber>("node probes", Every(settings => settings.ProbeSeconds), (prober, ct) =>
            prober.PassAsync(ct)
        );

        // 4. Videos and their chunks: consensus decides, Postgres records.
        services
            .AddSingleton<StoredVideoStore>()
            .AddSingleton<VideoDeletion>()
            .AddSingleton<Deletions>()
            .AddSingleton<ViewCounts>()
            .AddSingleton<Manifests>();
        services
            .AddSingleton<DecisionStore>()
            .AddSingleton<PlacementStore>()
            .AddSingleton<AcceptorPeers>()
            .AddSingleton<AcceptorGroups>()
            .AddSingleton<ObjectChecks>();
        services
            .AddSingleton<ChunkHolders>()
            .AddSingleton<ChunkCommits>()
            .AddSingleton<Reconciliation>()
            .AddSingleton<ConsensusStates>()
            .AddSingleton<ChunkReads>();
        AddJob<Reconciliation>(services, "reconciliation", intervals: 2, (reconciliation, ct) => reconciliation.PassAsync(ct));
        services.AddPeriodicService<VideoDeletion>("removal of strays", _orphansEvery, (deletion, ct) => deletion.DeleteOrphansAsync(ct));

        // 5. Copies: repair, audit, conversion and removal.
        services
            .AddSingleton<LeaderLock>()
            .AddSingleton<RemovalQueue>()
            .AddSingleton<ChunkCopies>()
            .AddSingleton<Repairs>()
            .AddSingleton<Audit>();
        services.AddSingleton<RedundancyStore>().AddSingleton<Conversions>();
        AddJob<Repairs>(services, "repair", intervals: 1, (repairs, ct) => repairs.PassAsync(ct));
        AddJob<Audit>(services, "audit", intervals: 1, (audit, ct) => audit.PassAsync(ct));
        AddJob<Conversions>(services, "conversion", intervals: 3, (conversions, ct) => conversions.PassAsync(ct));
        AddJob<RemovalQueue>(services, "removal", intervals: 2, (removals, ct) => removals.PassAsync(ct));

        var app = builder.Build();
        app.UseCorsRules("GET, HEAD, POST, PATCH, DELETE", "*");
        app.UseServiceDefaults();

        // 6. Routes.
        var routes = app.Tagged(
            "Chunk store",
            "Videos that are stored as chunks on storage nodes: where the chunks are, and how redundantly they are stored."
        );
        routes.MapService();
        routes.MapVideos();
        routes.MapDeletions();
        routes.MapChunks();
        routes.MapNodes();
        routes.MapRedundancy();
        app.MapDefaultEndpoints();
        return app;
    }

    /// <summary>Adds a job that repeats after a multiple of <see cref="MetadataOptions.RepairSeconds"/>.</summary>
    private static void AddJob<T>(IServiceCollection services, string name, int intervals, Func<T, CancellationToken, Task> pass)
        where T : notnull => services.AddPeriodicService(name, Every(settings => intervals * settings.RepairSeconds), pass);

    private static Func<IServiceProvider, TimeSpan> Every(Func<MetadataOptions, double> seconds) =>
        provider => TimeSpan.FromSeconds(seconds(provider.GetOptions<MetadataOptions>()));
}
