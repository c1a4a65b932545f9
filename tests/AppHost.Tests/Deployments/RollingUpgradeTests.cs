using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace AppHost.Tests.Deployments;

/// <summary>
/// Starts the previous version, and replaces its services one by one with this build's, on the same database and broker. Clients upload,
/// broadcast and play meanwhile. <c>UPGRADE_FROM=COMMIT ./test --soak RollingUpgrade</c> begins with another version.
/// </summary>
public sealed class RollingUpgradeTests : IDisposable
{
    private const string History = "UPLOADING COMPLETING UPLOADED PROCESSING READY";

    /// <summary>
    /// The order of deploy/replace: workers delete objects, and replicas decide who can watch. So both know a new kind of
    /// deletion or visibility before a client can ask for it.
    /// </summary>
    private static readonly (string Project, string Resource)[] _order =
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

    private static readonly TimeSpan _within = TimeSpan.FromMinutes(2);

    private readonly DirectoryInfo _state = Directory.CreateTempSubdirectory("videoplatform-upgrade-");

    public RollingUpgradeTests() => File.SetUnixFileMode(_state.FullName, (UnixFileMode)0b111_001_001); // for the servers' accounts

    public void Dispose() => _state.Delete(recursive: true);

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Services_are_replaced_one_by_one_and_back_again_and_nothing_is_lost()
    {
        using var previous = await PreviousVersion.BuildAsync();
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        await using AppHostProcess platform = new(
            previous.AppHost,
            ["--state", _state.FullName, "--DcpPublisher:RandomizePorts=true", "--Replicas:storage-node=1", "--Restart:MaxDelaySeconds=1"],
            Settings()
        );
        var endpoints = await platform.HealthyAsync();
        using var account = await PlatformAccount.RegisterAsync(new(endpoints["gateway"]));
        await account.PostAsync("/api/v1/webhooks", new { url = receiver.Url(), events = new { video_ready = true } });

        var clip = await Smoke.ClipAsync();
        using ReplacedServices services = new(previous, _state.FullName, endpoints);
        using var broadcast = await Broadcast.StartAsync(account, endpoints["ingest"]);
        await using Traffic traffic = new(account, clip, broadcast);
        await traffic.GoesOnAsync();
        await MigrateAsync(endpoints);
        await traffic.GoesOnAsync();
        foreach (var (project, resource) in _order)
        {
            await services.UpgradeAsync(project, resource);
            await traffic.GoesOnAsync();
        }

        await CheckListAsync(account, traffic.Acknowledged);
        foreach (var (project, resource) in Enumerable.Reverse(_order))
        {
            // The guide says to let jobs finish first, because older workers do not continue a newer one's plan.
            Task DowngradeAsync() => services.DowngradeAsync(project, resource);
            await (project == "Processing.Worker" ? traffic.BetweenUploadsAsync(DowngradeAsync) : DowngradeAsync());
            await traffic.GoesOnAsync();
        }

        await traffic.FinishAsync();
        await CheckHistoryAsync(endpoints, traffic.Acknowledged);
        await CheckWebhooksAsync(receiver, traffic.Acknowledged);
    }

    /// <summary>Runs this build's migrations, as its deployment does before it replaces a service.</summary>
    private async Task MigrateAsync(IReadOnlyDictionary<string, string> endpoints)
    {
        var databases = PlatformDatabase.All.Select(each => ($"ConnectionStrings__{each.Name}", ConnectionStringOf(endpoints, each)));
        var roles = PlatformDatabase.All.SelectMany(each => each.Roles);
        await using ProductProcess migrations = new(
            Repository.ProgramOf("VideoPlatform.Migrations"),
            [],
            [.. databases, .. roles.Select(role => ($"Roles__{role}", SecretOf($"{role.Replace('_', '-')}-database-password")))]
        );
        await migrations.ExitedAsync();
        Assert.True(migrations.ExitCode == 0, migrations.Output);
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
            _within,
            "all videos in the list"
        );

    /// <summary>Each acknowledged video was READY after one pass through all states, whichever versions have moved it.</summary>
    private async Task CheckHistoryAsync(IReadOnlyDictionary<string, string> endpoints, IReadOnlyList<Guid> acknowledged)
    {
        await using var database = NpgsqlDataSource.Create(ConnectionStringOf(endpoints, PlatformDatabase.Videos));
        var histories = await database.ListAsync(
            "select string_agg(state, ' ' order by sequence) from video_history where video_id = any($1) group by video_id",
            [acknowledged.ToArray()],
            row => row.GetString(0),
            Ct
        );
        Assert.Equal(acknowledged.Count, histories.Count);
        Assert.All(histories, history => Assert.Equal(History, history));
    }

    private static Task CheckWebhooksAsync(WebhookReceiver receiver, IReadOnlyList<Guid> acknowledged) =>
        Poll.UntilAsync(
            () =>
                string.Join(
                    ", ",
                    acknowledged.Where(video => !receiver.All.Any(each => each.Text.Contains($"{video}", StringComparison.Ordinal)))
                ),
            untold => untold == "",
            _within,
            "a webhook for each video"
        );

    private string ConnectionStringOf(IReadOnlyDictionary<string, string> endpoints, PlatformDatabase database)
    {
        Uri server = new(endpoints["postgres"]);
        return $"Host={server.Host};Port={server.Port};Username=postgres;Password={SecretOf("postgres-password")};Database={database.Name}";
    }

    private string SecretOf(string name) => File.ReadAllText(Path.Combine(_state.FullName, "secrets", name));

    private static IEnumerable<(string Name, string Value)> Settings() =>
        [
            .. AppHostProcess.FreeDashboardPorts(),
            PreviousVersion.SystemPath,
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
