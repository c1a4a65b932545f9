using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Storage.Metadata;
using Storage.Protocol;
using VideoPlatform.Migrations;

namespace Storage.Tests.Metadata;

internal sealed record Answer(int Status, JsonElement Body, HttpResponseHeaders Headers)
{
    public JsonElement this[string name] => Body.GetProperty(name);

    public override string ToString() => $"{Status} {Body}";
}

/// <summary>The real service on Kestrel with its own database, and nodes for it. Several hosts on one database are its replicas.</summary>
internal sealed class MetadataHost : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly List<TestNode> _nodes = [];

    private MetadataHost(WebApplication app, string database)
    {
        (_app, Database) = (app, database);
        Http = new(FailedConnections.Of(new())) { BaseAddress = new(app.Urls.Single()), Timeout = TimeSpan.FromSeconds(60) };
        Source = NpgsqlDataSource.Create(database);
    }

    public HttpClient Http { get; }

    public NpgsqlDataSource Source { get; }

    /// <summary>The connection string.</summary>
    public string Database { get; }

    /// <summary>Settings with intervals short enough for tests. Later settings override them.</summary>
    public static IReadOnlyList<(string Name, string Value)> Usual { get; } =
    [
        ("urls", "http://127.0.0.1:0"),
        ("environment", "Development"),
        ("Logging:LogLevel:Default", "None"),
        ("Metadata:ProbeSeconds", "0.25"),
        ("Metadata:RepairSeconds", "0.25"),
        ("Metadata:RemovalGraceSeconds", "0"),
        ("Metadata:Conversions", "false"),
    ];

    /// <summary>For tests in which nodes die. In other tests, a busy machine must not look like a dead node.</summary>
    public static (string Name, string Value)[] QuickDeath { get; } =
    [("Metadata:DegradedAfterSeconds", "2"), ("Metadata:DownAfterSeconds", "4")];

    public static Task<string> CreateDatabaseAsync(Servers servers, CancellationToken ct) =>
        MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Chunks, ct);

    public static async Task<MetadataHost> StartAsync(
        Servers servers,
        CancellationToken ct,
        params (string Name, string Value)[] settings
    ) => await StartAsync(await CreateDatabaseAsync(servers, ct), ct, settings);

    public static async Task<MetadataHost> StartAsync(string database, CancellationToken ct, params (string Name, string Value)[] settings)
    {
        var app = StorageMetadata.Build(Arguments(database, settings));
        await app.StartAsync(ct);
        return new(app, database);
    }

    public static string[] Arguments(string database, params IEnumerable<(string Name, string Value)> settings) =>
        [
            .. Usual
                .Append(("ConnectionStrings:storagedb", MigratedDatabase.As(database, "storage_metadata")))
                .Concat(settings)
                .Select(setting => $"--{setting.Item1}={setting.Item2}"), // the last of several values counts
        ];

    public T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    public Task<Answer> GetAsync(string path) => SendAsync(HttpMethod.Get, path);

    public Task<Answer> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    public async Task<Answer> SendAsync(HttpMethod method, string path, object? body = null, string? credential = null)
    {
        using HttpRequestMessage request = new(method, path);
        request.Content = body switch
        {
            null => null,
            string text => new StringContent(text, Encoding.UTF8, "application/json"),
            _ => JsonContent.Create(body),
        };
        request.Headers.Authorization = credential is null ? null : new("Bearer", credential);
        using var response = await Http.SendAsync(request);
        var bytes = await response.Content.ReadAsByteArrayAsync();
        return new((int)response.StatusCode, bytes.Length > 0 ? JsonSerializer.Deserialize<JsonElement>(bytes) : default, response.Headers);
    }

    /// <summary>Starts nodes and registers them with the service.</summary>
    public async Task<TestNode[]> AddNodesAsync(int count, bool isNative = true, string prefix = "node", string? credential = null)
    {
        List<TestNode> added = [];
        for (var i = 1; i <= count; i++)
        {
            var node = await new TestNode($"{prefix}-{i}", isNative, credential).StartAsync();
            var registered = await SendAsync(
                HttpMethod.Post,
                "/nodes/register",
                new { node_url = node.Url, node_id = node.Id },
                credential
            );
            Assert.Equal(200, registered.Status);
            added.Add(node);
        }

        _nodes.AddRange(added);
        return [.. added];
    }

    public async Task<string> CreateVideoAsync()
    {
        var created = await PostAsync("/video", new { title = "A video", duration_sec = 600 });
        Assert.Equal(200, created.Status);
        return created["video_id"].GetString()!;
    }

    /// <summary>Makes the body of a commit request.</summary>
    public static object Commit(string videoId, byte[] bytes, IEnumerable<string> urls, int sequence = 0) =>
        new
        {
            node_urls = urls.ToArray(),
            checksum = Checksum.InJson(Checksum.HexOf(bytes)),
            size_bytes = bytes.Length,
            video_id = videoId,
            sequence_num = sequence,
            redundancy_mode = "replication",
            fragments_metadata = (object?)null,
        };

    /// <summary>Repeats a commit, as clients do, while too few nodes answer in time.</summary>
    public Task<Answer> CommitAsync(string chunk, object commit) =>
        Poll.UntilAsync(
            () => PostAsync($"/chunk/{chunk}/commit", commit),
            answer =>
                answer.Status != 200
                || answer["success"].GetBoolean()
                || !answer["message"].GetString()!.StartsWith("Failed to reach consensus", StringComparison.Ordinal),
            Timely.Within(20),
            "the commit"
        );

    /// <summary>Stores a chunk on these nodes and commits it.</summary>
    public async Task<string> StoreAsync(string videoId, byte[] bytes, TestNode[] nodes, int sequence = 0)
    {
        var chunk = ChunkNames.Chunk(Guid.Parse(videoId), sequence);
        foreach (var node in nodes)
        {
            node.Chunks[chunk] = bytes;
        }

        var committed = await CommitAsync(chunk, Commit(videoId, bytes, nodes.Select(node => node.Url), sequence));
        Assert.True(committed.Status == 200 && committed["success"].GetBoolean(), committed.ToString());
        return chunk;
    }

    public async Task<List<T>> QueryAsync<T>(string sql, Func<NpgsqlDataReader, T> map)
    {
        await using var command = Source.CreateCommand(sql);
        await using var reader = await command.ExecuteReaderAsync();
        List<T> rows = [];
        while (await reader.ReadAsync())
        {
            rows.Add(map(reader));
        }

        return rows;
    }

    public async Task ExecuteAsync(string sql)
    {
        await using var command = Source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>Waits until a chunk is stored in this mode.</summary>
    public Task UntilStoredAsync(string chunk, string mode) =>
        Poll.UntilAsync(
            async () => (await QueryAsync($"select mode from chunk_placements where chunk_id = '{chunk}'", row => row.GetString(0)))[0],
            seen => seen == mode,
            TimeSpan.FromMinutes(1),
            mode
        );

    /// <summary>Returns every row of every table that a commit can change, as text.</summary>
    public async Task<string> DumpAsync()
    {
        StringBuilder dump = new();
        foreach (
            var table in (string[])
                ["videos", "views", "redundancy_overrides", "chunk_groups", "chunk_decisions", "chunk_placements", "removals"]
        )
        {
            // Audits update this column at any time.
            foreach (
                var row in await QueryAsync($"select (to_jsonb(t) - 'audited_at')::text from {table} t order by 1", row => row.GetString(0))
            )
            {
                dump.Append(table).Append(' ').AppendLine(row);
            }
        }

        return dump.ToString();
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _app.DisposeAsync();
        await Source.DisposeAsync();
        foreach (var node in _nodes)
        {
            await node.DisposeAsync();
        }
    }
}
