using System.Globalization;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Storage.Node.Chunks;
using Storage.Node.Consensus;
using Storage.Node.Health;
using Storage.Node.Log.Files;
using Storage.Node.Log.Upkeep;
using Storage.Node.Registration;

namespace Storage.Node;

/// <summary>Composes the service, for Program, tests and benchmarks.</summary>
public static class StorageNode
{
    /// <summary>The port of the specification's first node.</summary>
    private const string DefaultPort = "8081";

    /// <param name="diskOf">Opens the log's files in a folder. Tests pass a disk that fails on demand.</param>
    public static WebApplication Build(string[] args, Func<string, ILogDisk>? diskOf = null)
    {
        var builder = WebApplication.CreateBuilder(args);

        // 1. Common services, and errors in the specification's format.
        builder.AddServiceDefaults(static _ => false);
        var services = builder.Services;
        services.AddDetailErrors();

        // 2. Settings, validated at start.
        AddOptions(builder);

        // 3. The folder: opened before the first request, closed after the last.
        services.AddSingleton(diskOf ?? (static folder => new FolderDisk(folder)));
        services.AddMetrics().AddSingleton<NodeMetrics>().AddSingleton<NodeStore>();
        services.AddHostedService(provider => provider.GetRequiredService<NodeStore>());
        services.AddHostedService<LogMaintenance>().AddHostedService<NodeRegistration>();
        services.AddHealthChecks().AddCheck<LogHealth>("log");

        // 4. Request handlers and their limits.
        services
            .AddSingleton<ChunkReading>()
            .AddSingleton<ChunkStoring>()
            .AddSingleton<ConsensusRoutes>()
            .AddSingleton<NodeHealthRoutes>()
            .AddSingleton<IMemoryPoolFactory<byte>, TransportMemory>();
        services.AddSingleton(provider => provider.GetOptions<NodeOptions>().Credentials);
        services
            .AddOptions<KestrelServerOptions>()
            .Configure<IOptions<NodeOptions>>((kestrel, options) => kestrel.Limits.MaxConcurrentConnections = options.Value.Connections);

        var app = builder.Build();
        app.UseCorsRules(
            "GET, HEAD, PUT, DELETE",
            "Content-Length, Content-Range, Accept-Ranges, ETag, Location, Retry-After, X-Chunk-Size, X-Superblock-ID, "
                + "X-Node-ID, X-Disk-Usage-Percent, X-Chunk-Count, X-Response-Time"
        );
        app.UseServiceDefaults();

        // 5. Routes.
        ChunkRoutes.Map(app);
        ConsensusRoutes.Map(app);
        NodeHealthRoutes.Map(app);
        app.MapDefaultEndpoints();
        return app;
    }

    private static void AddOptions(WebApplicationBuilder builder)
    {
        var configuration = builder.Configuration;
        builder.Services.AddSingleton<IValidateOptions<NodeOptions>, CredentialRule>();
        builder
            .Services.AddValidatedOptions<NodeOptions>(NodeOptions.Section)
            .Configure(options =>
            {
                options.DataDir = configuration["DATA_DIR"]
                    ?? (options.DataDir is { Length: > 0 } set ? set : configuration["STATE_DIRECTORY"] ?? "");
                options.NodeId = NullIfEmpty(configuration["NODE_ID"]) ?? options.NodeId;
                options.NodeUrl = NullIfEmpty(configuration["NODE_URL"]) ?? options.NodeUrl;
                options.MetadataServiceUrl = NullIfEmpty(configuration["METADATA_SERVICE_URL"]) ?? options.MetadataServiceUrl;
            });

        var port = configuration["PORT"] ?? DefaultPort;
        if (!ushort.TryParse(port, NumberStyles.None, null, out _))
        {
            throw new InvalidOperationException($"PORT is '{port}'. It must be a port number from 1 to 65535, or 0 for any free port.");
        }

        // The framework's own settings for addresses take precedence over the specification's PORT.
        if (string.IsNullOrEmpty(configuration["urls"]) && string.IsNullOrEmpty(configuration["http_ports"]))
        {
            builder.WebHost.UseUrls($"http://{(builder.Environment.IsDevelopment() ? "127.0.0.1" : "*")}:{port}");
        }
    }

    private static string? NullIfEmpty(string? value) => string.IsNullOrEmpty(value) ? null : value;
}
