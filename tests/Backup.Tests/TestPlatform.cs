using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Uploads;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Npgsql;
using Storage.Metadata;
using Storage.Node;
using Storage.Protocol;
using Storage.Protocol.Chunks;
using VideoPlatform.Backup;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

[assembly: AssemblyFixture(typeof(Servers))]

namespace Backup.Tests;

/// <summary>A platform with its own databases, bucket and chunk store. Its services start when a test needs them.</summary>
internal sealed class TestPlatform : IAsyncDisposable
{
    public const string AccountSecret = "a secret for tests, as long as it has to be";

    private const string Credential = "the credential of everybody";

    private static readonly string[] _usual = ["--urls=http://127.0.0.1:0", "--environment=Development", "--Logging:LogLevel:Default=None"];

    /// <summary>Unlimited capacity.</summary>
    private static readonly ClaimRoom _room = new(int.MaxValue, int.MaxValue, int.MaxValue);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("backup-tests-");
    private readonly Stack<IAsyncDisposable> _running = [];
    private readonly string _chunkDatabase;
    private MetadataClient _metadata = null!;

    private TestPlatform(TestStore store, string chunkDatabase)
    {
        (Store, _chunkDatabase) = (store, chunkDatabase);
        Chunks = NpgsqlDataSource.Create(chunkDatabase);
        File.SetUnixFileMode(_folder.FullName, (UnixFileMode)0b111_101_101); // ffmpeg runs as another user
    }

    public TestStore Store { get; }

    public ObjectStore Objects => Store.Get<ObjectStore>();

    /// <summary>The chunk store's database, as its owner.</summary>
    public NpgsqlDataSource Chunks { get; }

    public IReadOnlyList<NodeAddress> Nodes { get; private set; } = [];

    private string MetadataUrl { get; set; } = "";

    /// <param name="nodes">The number of storage nodes.</param>
    public static async Task<TestPlatform> StartAsync(Servers servers, int nodes = 3)
    {
        TestPlatform platform = new(
            await servers.CreateStoreAsync(Ct),
            await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Chunks, Ct)
        );
        await platform.StartChunkStoreAsync(nodes);
        return platform;
    }

    /// <param name="postgres">Another server, with both databases.</param>
    public static async Task<TestPlatform> StartAsync(Servers servers, string postgres) =>
        new(
            await TestStore.CreateAsync(
                $"{postgres};Database=videodb",
                servers.RabbitMQ,
                $"{servers.Storage};Bucket=t{Guid.NewGuid():N}",
                Ct
            ),
            $"{postgres};Database=storagedb"
        );

    /// <summary>Runs a command of the tool with this platform's settings.</summary>
    public Task<(int ExitCode, string Output)> RunAsync(params string[] arguments) => RunAsync(Settings(), arguments);

    public static async Task<(int ExitCode, string Output)> RunAsync(
        IEnumerable<KeyValuePair<string, string?>> settings,
        params string[] arguments
    )
    {
        await using StringWriter output = new();
        var exitCode = await BackupTool.RunAsync(arguments, new ConfigurationBuilder().AddInMemoryCollection(settings).Build(), output, Ct);
        return (exitCode, output.ToString());
    }

    /// <summary>Runs a command that must succeed.</summary>
    public async Task<string> SucceedAsync(params string[] arguments)
    {
        var (exitCode, output) = await RunAsync(arguments);
        Assert.True(exitCode == 0, $"{string.Join(' ', arguments)}: {exitCode}\n{output}");
        return output;
    }

    /// <param name="storage">Another address of the object store, such as a proxy's.</param>
    public Dictionary<string, string?> Settings(Uri? storage = null) =>
        new(Store.ConnectionStrings, StringComparer.Ordinal)
        {
            ["ConnectionStrings:storagedb"] = _chunkDatabase,
            ["ConnectionStrings:storage"] = storage is null
                ? Store.ConnectionStrings["ConnectionStrings:storage"]
                : Store.StorageAt(storage.Port).Value,
            ["ChunkStore:Credential"] = Credential,
            ["Accounts:Secret"] = AccountSecret,
        };

    /// <summary>Starts Upload.Api.</summary>
    public async Task<Uri> StartUploadsAsync()
    {
        var app = Upload.Api.UploadApi.Build([
            .. _usual,
            .. Store.SettingsOf("upload_api").Select(setting => $"--{setting.Name}={setting.Value}"),
            $"--Accounts:Secret={AccountSecret}",
            "--Access:OpenUpload=true",
            "--Uploads:LookSeconds=0",
            "--ratelimit:requestsPerSecond=10000",
            "--ratelimit:burst=10000",
            "--ratelimit:registrationBurst=10000",
            "--quota:anonymousDailyLimit=0",
        ]);
        await app.StartAsync();
        _running.Push(app);
        return new(app.Urls.Single());
    }

    /// <summary>Starts Streaming.Api.</summary>
    public async Task<Uri> StartStreamingAsync(params string[] settings)
    {
        var app = Streaming.Api.StreamingApi.Build([
            .. _usual,
            .. Store.SettingsOf("streaming_api").Select(setting => $"--{setting.Name}={setting.Value}"),
            $"--ChunkStore:MetadataUrl={MetadataUrl}",
            .. settings,
        ]);
        await app.StartAsync();
        _running.Push(app);
        return new(app.Urls.Single());
    }

    /// <summary>Starts a worker as a process.</summary>
    public ProductProcess StartWorker(params (string Name, string Value)[] more)
    {
        var scratch = _folder.CreateSubdirectory($"scratch-{Guid.NewGuid():N}");
        File.SetUnixFileMode(scratch.FullName, (UnixFileMode)0b111_101_101);
        (string Name, string Value)[] settings =
        [
            .. Store.SettingsOf("processing_worker"),
            ("ASPNETCORE_URLS", "http://127.0.0.1:0"),
            ("DOTNET_ENVIRONMENT", "Development"),
            ("ASPNETCORE_ENVIRONMENT", "Development"),
            ("ChunkStore:MetadataUrl", MetadataUrl),
            ("ChunkStore:Credential", Credential),
            ("Leases:Seconds", "5"),
            ("Worker:ScratchPath", scratch.FullName),
            ("Worker:Slots", "2"),
            ("Worker:Preset", "ultrafast"),
            ("Worker:LivePixelsPerSecond", "40000000"),
            ("Streams:ResumeWithinSeconds", "2"),
            .. more,
        ];
        ProductProcess worker = new(
            Repository.ProgramOf("Processing.Worker"),
            [],
            settings.Select(setting => (setting.Name.Replace(":", "__", StringComparison.Ordinal), setting.Value))
        );
        _running.Push(worker);
        return worker;
    }

    /// <summary>Makes a READY video of two objects, its source and a poster. No other task may be runnable.</summary>
    public async Task<(Guid Id, string Source, string Poster)> ReadyAsync(int bytes = 1000)
    {
        var (uploads, tasks, outcomes) = (Store.Get<UploadStore>(), Store.Get<TaskQueue>(), Store.Get<TaskOutcomes>());
        var id = Guid.CreateVersion7();
        var content = RandomNumberGenerator.GetBytes(bytes);
        var token = await uploads.BeginAsync(id, null, null, "a.mp4", isPartial: false, use: null, Ct);
        await Objects.PutAsync(ObjectKeys.Source(id), new MemoryStream(content), Ct);
        await uploads.BytesSentAsync(id, token, bytes, new(SHA256.HashData(content)), Ct);
        await uploads.VerifiedAsync(id, Ct);

        var plan = (await tasks.ClaimAsync("worker-0", _room, Ct)).Task!;
        await outcomes.CompletePlanAsync(plan, "{}", new([], null), Ct);
        var last = (await tasks.ClaimAsync("worker-0", _room, Ct)).Task!;
        var poster = ObjectKeys.Output(id, 1, last.LeaseToken, "poster.jpg");
        await Objects.PutAsync(poster, new MemoryStream(content), Ct);
        Catalogue catalogue = new()
        {
            Version = 1,
            DurationSeconds = 1,
            Video = [],
            Audio = [],
            Poster = new(poster, bytes, Convert.ToHexStringLower(SHA256.HashData(content)), "image/jpeg"),
        };
        Assert.Equal(
            RunEnd.Committed,
            await outcomes.CompleteFinalAsync(last, new(JsonSerializer.Serialize(catalogue, MediaJson.Default.Catalogue), "{}", "{}"), Ct)
        );
        await Store.ExecuteAsync("delete from sweeps"); // nothing is left over
        return (id, ObjectKeys.Source(id), poster);
    }

    /// <summary>Stores a video of one chunk in the chunk store.</summary>
    /// <returns>The chunk's id.</returns>
    public async Task<string> ChunkAsync(byte[] bytes)
    {
        var video = Guid.CreateVersion7();
        var chunk = ChunkNames.Chunk(video, 0);
        await _metadata.CreateVideoAsync(video, "A video of another client", 10, Ct);
        using var http = ChunkHttp.Create(Credential);
        var holders = await new ChunkWriter(http, TimeProvider.System).WriteAsync(
            chunk,
            bytes,
            [.. Nodes.Select(node => node.Url)],
            copies: 3,
            Ct
        );
        var answer = await _metadata.CommitAsync(chunk, new(holders, Checksum.InJson(Checksum.HexOf(bytes)), bytes.Length, video, 0), Ct);
        Assert.True(answer.Success, answer.Message);
        await _metadata.SetStatusAsync(video, "active", Ct);
        return chunk;
    }

    /// <summary>Reads a chunk as a player does.</summary>
    public async Task<byte[]> ReadChunkAsync(string chunk)
    {
        var manifest = await _metadata.ManifestAsync(Guid.Parse(chunk[..36]), Ct);
        using var http = ChunkHttp.Create();
        return await new ChunkReader(http, TimeProvider.System).ReadAsync(manifest!.Chunks.Single(), Ct);
    }

    /// <summary>Deletes a chunk on one node, behind the chunk store's back.</summary>
    public static async Task DropChunkAsync(NodeAddress node, string chunk)
    {
        using var http = ChunkHttp.Create(Credential);
        using var answer = await http.DeleteAsync($"{node.Url}/chunk/{chunk}", Ct);
        answer.EnsureSuccessStatusCode();
    }

    public string Folder(string name) => Path.Combine(_folder.FullName, name);

    public async ValueTask DisposeAsync()
    {
        while (_running.TryPop(out var service))
        {
            await service.DisposeAsync();
        }

        await Chunks.DisposeAsync();
        await Store.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private async Task StartChunkStoreAsync(int nodes)
    {
        var metadata = StorageMetadata.Build([
            .. _usual,
            $"--ConnectionStrings:storagedb={MigratedDatabase.As(_chunkDatabase, "storage_metadata")}",
            $"--Metadata:NodeCredential={Credential}",
            $"--Metadata:WriterCredential={Credential}",
            "--Metadata:ProbeSeconds=0.25",
            "--Metadata:RepairSeconds=0.25",
            "--Metadata:AuditedPerLook=0", // the audit would replace copies while a test removes them
            "--Metadata:Conversions=false",
        ]);
        await metadata.StartAsync();
        _running.Push(metadata);
        MetadataUrl = metadata.Urls.Single();
        _metadata = MetadataClient.At(MetadataUrl, TimeSpan.FromSeconds(15), Credential);
        for (var i = 1; i <= nodes; i++)
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"node-{i}-{Guid.NewGuid():N}");
            var node = StorageNode.Build([
                .. _usual,
                $"--DATA_DIR={Folder(name)}",
                $"--NODE_ID={name}",
                $"--METADATA_SERVICE_URL={MetadataUrl}",
                $"--Node:Credential={Credential}",
                "--Node:HeartbeatSeconds=0.5",
            ]);
            await node.StartAsync();
            _running.Push(node);
            Nodes = [.. Nodes, new(name, node.Urls.Single())];
        }

        await Poll.UntilAsync(
            () => Chunks.ScalarAsync<long>("select count(*) from nodes where is_native", [], Ct),
            known => known == nodes,
            TimeSpan.FromSeconds(60),
            "known nodes"
        );
    }
}
