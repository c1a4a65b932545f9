using System.Data.Common;
using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using VideoPlatform.Migrations;

[assembly: AssemblyFixture(typeof(Servers))]

namespace Streaming.Tests.Platform;

/// <summary>A test class's own database and bucket, with a replica behind connections that tests can cut.</summary>
public sealed class Stack : IAsyncLifetime
{
    private readonly Servers _servers;
    private readonly Lazy<Task<SeededVideo>> _shared;
    private readonly List<Replica> _replicas = [];
    private string _bucket = "";
    private string _database = "";
    private Uri _broker = null!;
    private DbConnectionStringBuilder _storage = [];

    public Stack(Servers servers)
    {
        _servers = servers;
        _shared = new(() => Library.ReadyAsync());
    }

    public Library Library { get; private set; } = null!;

    public TcpProxy Database { get; private set; } = null!;

    public TcpProxy Broker { get; private set; } = null!;

    public S3Proxy Store { get; private set; } = null!;

    /// <summary>The replica that the tests of a class share.</summary>
    public Replica Replica { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        _bucket = $"t{Guid.NewGuid():N}";
        NpgsqlConnectionStringBuilder database = new(await CreateDatabaseAsync(PlatformDatabase.Videos));
        _broker = new(_servers.RabbitMQ);
        _storage = new() { ConnectionString = _servers.Storage };
        Library = await Library.OpenAsync(database.ConnectionString, _broker, $"{_servers.Storage};Bucket={_bucket}");
        Database = new(database.Host!, database.Port);
        Broker = new(_broker.Host, _broker.Port);
        Store = await S3Proxy.OpenAsync(new((string)_storage["Endpoint"]));
        _database = new NpgsqlConnectionStringBuilder(MigratedDatabase.As(database.ConnectionString, "streaming_api"))
        {
            Host = "127.0.0.1",
            Port = Database.Port,
        }.ConnectionString;
        Replica = await StartReplicaAsync();
    }

    /// <summary>Starts another replica with additional settings, such as <c>Streaming:MemoryBytes=1048576</c>.</summary>
    public async Task<Replica> StartReplicaAsync(params string[] settings)
    {
        UriBuilder broker = new(_broker) { Host = "127.0.0.1", Port = Broker.Port };
        var replica = await Replica.StartAsync(
            _database,
            broker.Uri.ToString(),
            $"Endpoint={Store.Address};AccessKey={_storage["AccessKey"]};SecretKey={_storage["SecretKey"]};Bucket={_bucket}",
            settings
        );
        _replicas.Add(replica);
        return replica;
    }

    /// <summary>Returns the video that all read-only tests of the class share.</summary>
    public Task<SeededVideo> SharedVideoAsync() => _shared.Value;

    public async ValueTask DisposeAsync()
    {
        foreach (var replica in _replicas)
        {
            await replica.DisposeAsync();
        }

        await Library.DisposeAsync();
        await Database.DisposeAsync();
        await Broker.DisposeAsync();
        await Store.DisposeAsync();
    }

    public Task<string> CreateDatabaseAsync(PlatformDatabase kind) => MigratedDatabase.CreateAsync(_servers.Postgres, kind, default);
}

/// <summary>The production app on its own port.</summary>
public sealed class Replica : IAsyncDisposable
{
    private readonly WebApplication _app;

    private Replica(WebApplication app)
    {
        _app = app;
        Address = new(app.Urls.First());
        Client = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = Address, Timeout = TimeSpan.FromSeconds(30) };
    }

    public Uri Address { get; }

    public HttpClient Client { get; }

    /// <summary>The replica's own meters, separate from those of other replicas.</summary>
    public IMeterFactory Meters => _app.Services.GetRequiredService<IMeterFactory>();

    public IServiceProvider Services => _app.Services;

    public SkippingTime Time => (SkippingTime)_app.Services.GetRequiredService<TimeProvider>();

    /// <param name="settings">Further settings, such as <c>Streaming:Videos=2</c>.</param>
    public static async Task<Replica> StartAsync(string database, string broker, string storage, IEnumerable<string> settings)
    {
        var app = Api.StreamingApi.Build(
            [
                "--environment=Development",
                "--urls=http://127.0.0.1:0",
                $"--ConnectionStrings:videodb={database}",
                $"--ConnectionStrings:messaging={broker}",
                $"--ConnectionStrings:storage={storage}",
                "--Logging:LogLevel:Default=Error",
                "--Streaming:PlaylistReadSeconds=20", // a busy machine must not look like a database that does not answer
                .. settings.Select(setting => "--" + setting),
            ],
            new SkippingTime()
        );
        await app.StartAsync();
        return new(app);
    }

    public Task StopAsync() => _app.StopAsync();

    public Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, params (string Name, string Value)[] headers) =>
        Client.SendAsync(method, path, headers);

    public Task<HttpResponseMessage> GetAsync(string path, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Get, path, headers);

    public async Task<HttpStatusCode> StatusAsync(string path)
    {
        using var answer = await GetAsync(path);
        return answer.StatusCode;
    }

    /// <summary>Reads segments and compares them with what was stored.</summary>
    /// <param name="ids">All segments of the video by default.</param>
    public async Task ReadAllAsync(SeededVideo video, IEnumerable<string>? ids = null)
    {
        foreach (var id in ids ?? video.Segments.Keys)
        {
            Assert.Equal(video.Segments[id], await Client.GetByteArrayAsync($"/stream/{video.Id}/segment/{id}"));
        }
    }

    /// <summary>Checks a problem and its headers, which let players of any origin read it.</summary>
    public async Task<HttpResponseMessage> RefusesAsync(HttpStatusCode status, string code, string path)
    {
        var answer = await GetAsync(path);
        await answer.ProblemAsync((int)status, code);
        Assert.Equal("no-store", answer.Headers.CacheControl!.ToString());
        Assert.Equal("*", answer.Header("Access-Control-Allow-Origin"));
        return answer;
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _app.StopAsync();
        await _app.DisposeAsync();
    }
}
