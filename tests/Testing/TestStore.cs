using System.Data.Common;
using System.Security.Cryptography;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Database;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Live;
using Lifecycle.Store.Messaging;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Playback;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Uploads;
using Lifecycle.Store.Videos;
using Lifecycle.Store.Workers;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.ServiceDefaults;
using Xunit;

namespace Testing;

/// <summary>The production stores, with the database and the bucket of one test class.</summary>
public sealed class TestStore : IAsyncDisposable
{
    /// <summary>
    /// Connections of an API to the database. Its periodic services would open as many as it may have, and starting one costs the server
    /// as much as hundreds of queries. Workers need all of theirs, because they keep some.
    /// </summary>
    private const string FewConnections = ";Maximum Pool Size=4";

    private readonly ServiceProvider _services;

    private TestStore(ServiceProvider services, IReadOnlyDictionary<string, string?> connectionStrings)
    {
        _services = services;
        ConnectionStrings = connectionStrings;
    }

    /// <summary>In the form of a service's configuration: <c>ConnectionStrings:videodb</c> and so on.</summary>
    public IReadOnlyDictionary<string, string?> ConnectionStrings { get; }

    /// <summary>The connection strings with a service's database permissions.</summary>
    /// <param name="role">The service's role, for example <c>upload_api</c>.</param>
    public IReadOnlyList<(string Name, string Value)> SettingsOf(string role) =>
        [
            .. ConnectionStrings.Select(pair =>
                (
                    pair.Key,
                    pair.Key == "ConnectionStrings:videodb"
                        ? MigratedDatabase.As(pair.Value!, role) + (role == "processing_worker" ? "" : FewConnections)
                        : pair.Value!
                )
            ),
        ];

    /// <summary>The object store's address.</summary>
    public Uri Storage => new((string)StorageSettings["Endpoint"]);

    private DbConnectionStringBuilder StorageSettings => new() { ConnectionString = ConnectionStrings["ConnectionStrings:storage"] };

    /// <summary>Returns the setting of a service that reaches the object store through a proxy on a loopback port.</summary>
    public (string Name, string Value) StorageAt(int port)
    {
        var settings = StorageSettings;
        settings["Endpoint"] = $"http://127.0.0.1:{port}";
        return ("ConnectionStrings:storage", settings.ConnectionString);
    }

    public LifecycleDatabase Database => Get<LifecycleDatabase>();

    /// <summary>Also creates the stores of the management API, which this project does not know.</summary>
    public T Get<T>()
        where T : notnull => ActivatorUtilities.GetServiceOrCreateInstance<T>(_services);

    public static async Task<TestStore> CreateAsync(string postgres, string rabbitmq, string storage, CancellationToken ct)
    {
        Dictionary<string, string?> settings = new(StringComparer.Ordinal)
        {
            ["ConnectionStrings:videodb"] = postgres,
            ["ConnectionStrings:messaging"] = rabbitmq,
            ["ConnectionStrings:storage"] = storage,
        };
        var builder = WebApplication.CreateBuilder();
        builder.Configuration.AddInMemoryCollection(settings);
        builder.Logging.ClearProviders();
        builder
            .AddPostgres("videodb", connections: 20)
            .AddRabbitMQ("messaging")
            .AddS3("storage", bucket => builder.Services.AddSingleton(new Bucket(bucket)));
        builder
            .Services.AddBroker()
            .AddUploadStore()
            .AddChunkUploadStore()
            .AddVideoStore()
            .AddEdgeStore()
            .AddPlaybackStore()
            .AddStreamStore()
            .AddTaskStore()
            .AddObjectCleanup()
            .AddWorkerStore();
        var services = builder.Services.BuildServiceProvider();
        await services.GetRequiredService<ObjectStore>().EnsureBucketAsync(ct);
        return new(services, settings);
    }

    /// <summary>Queries the database directly, without the stores. Parameters are $1, $2, ...</summary>
    public Task<List<T>> QueryAsync<T>(string sql, Func<NpgsqlDataReader, T> map, params object?[] parameters) =>
        Database.Source.ListAsync(sql, parameters, map, Ct);

    public async Task<T> ScalarAsync<T>(string sql, params object?[] parameters) =>
        (await QueryAsync(sql, row => row.GetFieldValue<T>(0), parameters)).Single();

    /// <returns>The number of changed rows.</returns>
    public Task<int> ExecuteAsync(string sql, params object?[] parameters) => Database.Source.ExecuteAsync(sql, parameters, Ct);

    /// <summary>Checks that a video's source is stored unchanged.</summary>
    public async Task SourceIsAsync(Guid video, byte[] content)
    {
        await using var stored = await Get<ObjectStore>().OpenReadAsync(ObjectKeys.Source(video), 0, Ct);
        Assert.NotNull(stored);
        Assert.Equal(SHA256.HashData(content), await SHA256.HashDataAsync(stored, Ct));
    }

    public ValueTask DisposeAsync() => _services.DisposeAsync();
}
