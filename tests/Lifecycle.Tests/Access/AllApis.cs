using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests.Access;

/// <summary>Every service with an API, configured as in a deployment.</summary>
public sealed class AllApis(Servers servers) : IAsyncLifetime
{
    public const string Ingest = "rtmp://127.0.0.1:1935/live";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("apis-");
    private readonly Dictionary<string, WebApplication> _others = new(StringComparer.Ordinal);

    public TestStore Store { get; private set; } = null!;

    public ApiHost Host { get; private set; } = null!;

    /// <summary>The clock of Streaming.Api.</summary>
    public SkippingTime StreamingTime { get; } = new();

    public async ValueTask InitializeAsync()
    {
        Store = await servers.CreateStoreAsync(Ct);
        Host = await ApiHost.StartAsync(Store, ("Access:OpenUpload", "false"));
    }

    /// <summary>Starts the service on the first call.</summary>
    public async Task<(Uri Address, EndpointDataSource Routes)> GetAsync(string service)
    {
        if (service == "Upload.Api")
        {
            return (Host.Http.BaseAddress!, Host.Get<EndpointDataSource>());
        }

        if (!_others.TryGetValue(service, out var app))
        {
            _others[service] = app = await BuildAsync(service);
            await app.StartAsync(CancellationToken.None);
        }

        return (new(app.Urls.Single()), app.Services.GetRequiredService<EndpointDataSource>());
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var app in _others.Values)
        {
            await app.StopAsync();
            await app.DisposeAsync();
        }

        await Host.DisposeAsync();
        await Store.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private async Task<WebApplication> BuildAsync(string service)
    {
        string[] usual =
        [
            "--urls=http://127.0.0.1:0",
            "--environment=Production",
            "--Logging:LogLevel:Default=None",
            $"--STATE_DIRECTORY={_folder.CreateSubdirectory(service)}",
        ];
        string[] As(string role) => [.. usual, .. Store.SettingsOf(role).Select(setting => $"--{setting.Name}={setting.Value}")];
        string[] With(params string[] secrets) => [.. usual, .. secrets.Select(name => $"--{name}={Guid.NewGuid():N}")];
        return service switch
        {
            "Live.Api" => Live.Api.LiveApi.Build([
                .. As("live_api"),
                $"--Accounts:Secret={ApiHost.Secret}",
                $"--Streams:PlaySecret={ApiHost.Secret}",
                $"--Streams:IngestUrl={Ingest}",
                "--ratelimit:burst=10000",
                "--ratelimit:requestsPerSecond=10000",
            ]),
            "Streaming.Api" => Streaming.Api.StreamingApi.Build(As("streaming_api"), StreamingTime),
            "Storage.Node" => Storage.Node.StorageNode.Build([
                .. With("Node:Credential", "Node:WriterCredential"),
                $"--DATA_DIR={_folder.CreateSubdirectory("chunks")}",
            ]),
            _ => Storage.Metadata.StorageMetadata.Build([
                .. With("Metadata:NodeCredential", "Metadata:WriterCredential", "Metadata:OperatorCredential"),
                $"--ConnectionStrings:storagedb={await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Chunks, Ct)}",
            ]),
        };
    }
}
