using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;

namespace AppHost.Tests.Deployments;

/// <summary>A whole platform with few replicas, and the program behind scripts/backup, restore and verify.</summary>
internal sealed class WholePlatform : IAsyncDisposable
{
    private static readonly (string Name, string Value)[] _settings =
    [
        ("Worker__Slots", "1"), // so that uploads queue up on every machine
        ("Leases__Seconds", "5"),
        ("Streams__ResumeWithinSeconds", "5"),
        ("Worker__LivePixelsPerSecond", "20000000"), // set, because measuring it would take a slot's time
        ("Uploads__MinBytesPerSecond", "1"), // a test can stop in the middle of a body
        ("ratelimit__requestsPerSecond", "10000"),
        ("ratelimit__burst", "10000"),
    ];

    private readonly AppHostRun _run;
    private TestStore? _store;

    private WholePlatform(AppHostRun run) => _run = run;

    public Uri Gateway => _run.Application.GetEndpoint("gateway", "http");

    /// <summary>The address to which streams are pushed, without a stream's name.</summary>
    public string Ingest => $"{_run.Application.GetEndpoint("ingest", "rtmp").AbsoluteUri.TrimEnd('/')}/live";

    /// <summary>Direct access to the platform's stores, without the API.</summary>
    public TestStore Store => _store ?? throw new InvalidOperationException("The platform is not started.");

    /// <param name="settings">Of the AppHost, in addition to the usual ones.</param>
    public static async Task<WholePlatform> StartAsync(params IEnumerable<string> settings)
    {
        WholePlatform platform = new(
            await AppHostRun.CreateAsync(
                ["--Replicas:upload-api=1", "--Replicas:streaming-api=1", "--Replicas:storage-node=3", .. settings],
                Configure,
                Ct
            )
        );
        try
        {
            await platform.InitializeAsync();
            return platform;
        }
        catch
        {
            await platform.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns a secret that the AppHost generated.</summary>
    public Task<string> SecretAsync(string parameter) => _run.SecretAsync(parameter, Ct);

    /// <summary>Starts a command of the backup program for this platform.</summary>
    public async Task<ProductProcess> ToolAsync(params IEnumerable<string> arguments) =>
        new(
            Repository.ProgramOf("VideoPlatform.Backup"),
            arguments,
            ("ConnectionStrings__videodb", await _run.ConnectionStringAsync("videodb", Ct)),
            ("ConnectionStrings__storagedb", await _run.ConnectionStringAsync("storagedb", Ct)),
            ("ConnectionStrings__storage", await _run.ConnectionStringAsync("storage", Ct)),
            ("ChunkStore__Credential", await SecretAsync("writer-credential")),
            ("Accounts__Secret", await SecretAsync("account-secret"))
        );

    /// <summary>Runs a command of the backup program to its end.</summary>
    public async Task<(int ExitCode, string Output)> RunToolAsync(params IEnumerable<string> arguments)
    {
        await using var tool = await ToolAsync(arguments);
        await tool.ExitedAsync();
        return (tool.ExitCode, tool.Output);
    }

    public async ValueTask DisposeAsync()
    {
        if (_store is not null)
        {
            await _store.DisposeAsync();
        }

        await _run.DisposeAsync();
    }

    private async Task InitializeAsync()
    {
        await _run.StartAsync(Ct);
        _store = await TestStore.CreateAsync(
            await _run.ConnectionStringAsync("videodb", Ct),
            await _run.ConnectionStringAsync("messaging", Ct),
            await _run.ConnectionStringAsync("storage", Ct),
            Ct
        );
    }

    private static void Configure(IDistributedApplicationTestingBuilder builder)
    {
        foreach (var service in builder.Resources.OfType<ProjectResource>().ToList())
        {
            foreach (var (name, value) in _settings)
            {
                builder.CreateResourceBuilder(service).WithEnvironment(name, value);
            }
        }
    }
}
