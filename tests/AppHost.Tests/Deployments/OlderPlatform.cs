using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace AppHost.Tests.Deployments;

/// <summary>A running platform of an earlier version, whose services can be replaced by this build's.</summary>
internal sealed class OlderPlatform : IAsyncDisposable
{
    private const string History = "UPLOADING COMPLETING UPLOADED PROCESSING READY";

    private readonly DirectoryInfo _state = Directory.CreateTempSubdirectory("videoplatform-upgrade-");
    private readonly PreviousVersion _version;
    private readonly AppHostProcess _process;

    public OlderPlatform(PreviousVersion version, params IEnumerable<(string Name, string Value)> settings)
    {
        File.SetUnixFileMode(_state.FullName, (UnixFileMode)0b111_001_001); // for the servers' accounts
        _version = version;
        _process = new(
            version.AppHost,
            ["--state", _state.FullName, "--DcpPublisher:RandomizePorts=true", "--Replicas:storage-node=1", "--Restart:MaxDelaySeconds=1"],
            Settings().Concat(settings)
        );
    }

    /// <summary>
    /// The order of deploy/replace: workers delete objects, and replicas decide who can watch. So both know a new kind of
    /// deletion or visibility before a client can ask for it.
    /// </summary>
    public static (string Project, string Resource)[] Order { get; } =
    [
        ("Storage.Metadata", "storage-metadata"),
        ("Storage.Node", "storage-node-1"),
        ("Processing.Worker", "processing-worker-1"),
        ("Processing.Worker", "processing-worker-2"),
        ("Streaming.Api", "streaming-api-1"),
        ("Streaming.Api", "streaming-api-2"),
        ("Live.Api", "live-api"),
        ("Upload.Api", "upload-api-1"),
        ("Upload.Api", "upload-api-2"),
    ];

    public IReadOnlyDictionary<string, string> Endpoints { get; private set; } = null!;

    public ReplacedServices Services { get; private set; } = null!;

    public NpgsqlDataSource Database { get; private set; } = null!;

    /// <summary>Waits for the platform, and registers an account whose webhook reports ready videos.</summary>
    public async Task<PlatformAccount> RegisterAsync(WebhookReceiver receiver)
    {
        Endpoints = await _process.HealthyAsync();
        Services = new(_version, _state.FullName, Endpoints);
        Database = NpgsqlDataSource.Create($"{ConnectionStringOf(PlatformDatabase.Videos)};Pooling=false");
        var account = await PlatformAccount.RegisterAsync(new(Endpoints["gateway"]));
        await account.PostAsync("/api/v1/webhooks", new { url = receiver.Url(), events = new { video_ready = true } });
        return account;
    }

    /// <param name="program">The earlier version's. Default: this build's.</param>
    public ProductProcess StartMigrations(string? program = null) =>
        new(
            program ?? Repository.ProgramOf("VideoPlatform.Migrations"),
            [],
            [
                .. program is null ? [] : _version.Programs,
                .. PlatformDatabase.All.Select(each => ($"ConnectionStrings__{each.Name}", ConnectionStringOf(each))),
                .. PlatformDatabase
                    .All.SelectMany(each => each.Roles)
                    .Select(role => ($"Roles__{role}", SecretOf($"{role.Replace('_', '-')}-database-password"))),
            ]
        );

    /// <summary>Runs a command of the earlier version's backup tool, on a folder in the state folder.</summary>
    public async Task<string> RunToolAsync(string command, params string[] options)
    {
        string[] platform = ["--state", _state.FullName, "--endpoints", _process.EndpointsFile];
        await using ProductProcess tool = new(
            _version.BackupTool!,
            [command, $"{_state.FullName}/backups", .. options, .. platform],
            _version.Programs
        );
        await tool.ExitedAsync();
        return tool.Output;
    }

    /// <summary>Checks that each video was READY after one pass through all states, is listed, and was reported.</summary>
    public async Task CheckAsync(PlatformAccount account, WebhookReceiver receiver, IReadOnlyList<Guid> acknowledged)
    {
        var histories = await Database.ListAsync(
            "select string_agg(state, ' ' order by sequence) from video_history where video_id = any($1) group by video_id",
            [acknowledged.ToArray()],
            row => row.GetString(0),
            Ct
        );
        Assert.Equal(acknowledged.Count, histories.Count);
        Assert.All(histories, history => Assert.Equal(History, history));
        await CheckListAsync(account, acknowledged);
        await CheckWebhooksAsync(receiver, acknowledged);
    }

    public async ValueTask DisposeAsync()
    {
        Services?.Dispose();
        await (Database?.DisposeAsync() ?? default);
        await _process.DisposeAsync();
        _state.Delete(recursive: true);
    }

    /// <summary>Lists sorted by title come from an index that the previous version may not keep.</summary>
    private static Task CheckListAsync(PlatformAccount account, IReadOnlyList<Guid> acknowledged) =>
        Poll.UntilAsync(
            async () =>
            {
                HashSet<Guid> listed = [];
                for (var after = ""; after is not null; )
                {
                    using var answer = await account.Http.GetAsync($"/api/v1/videos?sort=title&limit=100{after}", Ct);
                    var page = await answer.JsonAsync();
                    listed.UnionWith(page.GetProperty("videos").EnumerateArray().Select(video => video.GetProperty("id").GetGuid()));
                    after =
                        page.TryGetProperty("next", out var next) && next.GetString() is { } last
                            ? $"&after={Uri.EscapeDataString(last)}"
                            : null;
                }

                return string.Join(", ", acknowledged.Except(listed));
            },
            missing => missing == "",
            Smoke.Within,
            "all videos in the list"
        );

    private static Task CheckWebhooksAsync(WebhookReceiver receiver, IReadOnlyList<Guid> acknowledged) =>
        Poll.UntilAsync(
            () =>
                string.Join(
                    ", ",
                    acknowledged.Where(video => !receiver.All.Any(each => each.Text.Contains($"{video}", StringComparison.Ordinal)))
                ),
            untold => untold == "",
            Smoke.Within,
            "a webhook for each video"
        );

    private string ConnectionStringOf(PlatformDatabase database)
    {
        Uri server = new(Endpoints["postgres"]);
        return $"Host={server.Host};Port={server.Port};Username=postgres;Password={SecretOf("postgres-password")};Database={database.Name}";
    }

    private string SecretOf(string name) => File.ReadAllText(Path.Combine(_state.FullName, "secrets", name));

    private IEnumerable<(string Name, string Value)> Settings() =>
        [
            .. AppHostProcess.FreeDashboardPorts(),
            .. _version.Programs,
            ("GATEWAY_CACHE", "off"), // every segment comes from a replica
            ("Gateway__RequestsPerSecond", "100000"),
            ("Worker__LivePixelsPerSecond", "20000000"), // set, because measuring it would take a slot's time
            ("webhooks__allowPrivateTargets", "true"),
            ("webhooks__retryDelaysSeconds__0", "1"),
            ("ratelimit__requestsPerSecond", "10000"),
            ("ratelimit__burst", "10000"),
            ("quota__defaultDailyLimit", "10000"),
        ];
}
