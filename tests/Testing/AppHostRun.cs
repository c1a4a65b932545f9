using System.Globalization;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using VideoPlatform.AppHost.Running;

namespace Testing;

/// <summary>
/// Runs the product's AppHost with Aspire's testing API: on free ports, without the dashboard, with servers as processes and temporary
/// state.
/// </summary>
public sealed class AppHostRun : IAsyncDisposable
{
    private const int ReportedLines = 12;

    private static readonly TimeSpan _startWithin = TimeSpan.FromMinutes(6);

    private static readonly string[] _dashboardAddresses =
    [
        "ASPNETCORE_URLS",
        "ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL",
        "ASPIRE_RESOURCE_SERVICE_ENDPOINT_URL",
    ];

    private readonly PortBlock _ports = PortBlock.Reserve();

    /// <summary>Closed to other users and with a space in its name, as a home folder can be.</summary>
    private readonly DirectoryInfo _state = Directory.CreateTempSubdirectory("videoplatform test-");
    private DistributedApplication? _application;

    private AppHostRun() { }

    /// <summary>The settings with which the servers run as containers of Podman.</summary>
    public static IReadOnlyList<string> WithContainers { get; } = ["--Containers=true", "--DcpPublisher:ContainerRuntime=podman"];

    public DistributedApplication Application => _application ?? throw new InvalidOperationException("The AppHost is not built.");

    /// <summary>Data and secrets of the run.</summary>
    public string StateFolder => _state.FullName;

    /// <summary>The services and servers that have an endpoint. Excludes Aspire's own helpers, which never start.</summary>
    public IReadOnlyList<string> Running { get; private set; } = [];

    /// <param name="settings">Command-line settings, for example <c>--Replicas:streaming-api=3</c>.</param>
    /// <param name="change">Changes the model before it is built.</param>
    /// <param name="withDashboard">Starts the dashboard too. Without it, nothing receives the services' telemetry.</param>
    public static async Task<AppHostRun> CreateAsync(
        IEnumerable<string> settings,
        Action<IDistributedApplicationTestingBuilder> change,
        CancellationToken ct,
        bool withDashboard = false
    )
    {
        AppHostRun run = new();
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.VideoPlatform_AppHost>(
            [
                $"--State:Folder={run._state.FullName}",
                run._ports.Setting,
                "--Containers=false",
                "--Report:Off=true",
                "--Restart:MaxDelaySeconds=1",
                "--Gateway:RequestsPerSecond=100000",
                "--Logging:LogLevel:Default=Warning",
                "--Logging:LogLevel:VideoPlatform.AppHost.Resources=None",
                .. withDashboard ? _dashboardAddresses.Select(name => $"--{name}=http://127.0.0.1:{FreePorts.Tcp()}") : [],
                .. settings,
            ],
            (options, _) => options.DisableDashboard = !withDashboard,
            ct
        );
        builder.Services.ConfigureHttpClientDefaults(http => http.AddHttpMessageHandler(() => new FailedConnections()));
        change(builder);
        run.Running =
        [
            .. builder
                .Resources.Where(resource => resource.Annotations.OfType<EndpointAnnotation>().Any())
                .Select(resource => resource.Name),
        ];
        run._application = await builder.BuildAsync(ct);
        return run;
    }

    /// <summary>Returns a secret that the AppHost generated.</summary>
    public async Task<string> SecretAsync(string parameter, CancellationToken ct) =>
        await Application
            .Services.GetRequiredService<DistributedApplicationModel>()
            .Resources.OfType<ParameterResource>()
            .Single(resource => resource.Name == parameter)
            .GetValueAsync(ct)
        ?? throw new InvalidOperationException($"{parameter} has no value.");

    /// <param name="name">videodb, messaging or storage.</param>
    public async Task<string> ConnectionStringAsync(string name, CancellationToken ct) =>
        await Application.GetConnectionStringAsync(name, ct) ?? throw new InvalidOperationException($"{name} has no connection string.");

    /// <summary>Starts everything, and waits until it is healthy.</summary>
    /// <exception cref="TimeoutException">Names each resource that is not healthy, with its state and the end of its log.</exception>
    /// <exception cref="DistributedApplicationException">A resource cannot start. Has its last lines.</exception>
    public async Task StartAsync(CancellationToken ct)
    {
        using var within = CancellationTokenSource.CreateLinkedTokenSource(ct);
        within.CancelAfter(_startWithin);
        async Task BecomeHealthyAsync()
        {
            await Application.StartAsync(within.Token);
            await HealthyAsync(within.Token);
        }

        try
        {
            var failure = Application.Services.GetRequiredService<StartFailure>().Reason;
            var healthy = BecomeHealthyAsync();
            if (await Task.WhenAny(healthy, failure) == failure)
            {
                await within.CancelAsync();
                await healthy.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                throw new DistributedApplicationException(await failure);
            }

            await healthy;
        }
        catch (OperationCanceledException exception) when (!ct.IsCancellationRequested)
        {
            throw new TimeoutException($"The platform is not healthy after {_startWithin}.\n{await DescribeUnhealthyAsync(ct)}", exception);
        }
    }

    /// <summary>Describes the resources that are not healthy. Those that only wait for others come last, without a log.</summary>
    public async Task<string> DescribeUnhealthyAsync(CancellationToken ct)
    {
        List<string> lines = [];
        List<string> waiting = [];
        foreach (var resource in Application.Services.GetRequiredService<DistributedApplicationModel>().Resources)
        {
            if (
                !Application.ResourceNotifications.TryGetCurrentState(resource.Name, out var now)
                || now.Snapshot is { HealthStatus: HealthStatus.Healthy } or { IsHidden: true }
            )
            {
                continue;
            }

            if (now.Snapshot.State?.Text == KnownResourceStates.Waiting)
            {
                waiting.Add(resource.Name);
                continue;
            }

            var checks = now.Snapshot.HealthReports.Select(report => $"{report.Name} is {report.Status}. {report.Description}");
            lines.Add($"{resource.Name}: {now.Snapshot.State?.Text}. {string.Join(' ', checks)}");
            // Lines begin with their time. Unsorted, the orchestrator's own come last, and after many restarts they would hide the rest.
            var log = await LogAsync(resource.Name, ct);
            lines.AddRange(log.Order(StringComparer.Ordinal).TakeLast(ReportedLines).Select(line => $"  {line}"));
        }

        return string.Join('\n', [.. lines, $"Waiting: {string.Join(", ", waiting)}"]);
    }

    /// <summary>Returns the lines that a resource has written.</summary>
    public async Task<IReadOnlyList<string>> LogAsync(string resource, CancellationToken ct)
    {
        // The orchestrator's name of a resource has a suffix.
        var id = Application.ResourceNotifications.TryGetCurrentState(resource, out var now) ? now.ResourceId : resource;
        List<string> log = [];
        await foreach (var lines in Application.Services.GetRequiredService<ResourceLoggerService>().GetAllAsync(id).WithCancellation(ct))
        {
            log.AddRange(lines.Select(line => line.Content));
        }

        return log;
    }

    public Task HealthyAsync(CancellationToken ct) => Task.WhenAll(Running.Select(resource => Application.HealthyAsync(resource, ct)));

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
        {
            await _application.StopAsync();
            await _application.DisposeAsync();
        }

        _state.Delete(recursive: true);
        _ports.Dispose();
    }
}

public static class AppHostModel
{
    extension(ResourceEvent now)
    {
        /// <summary><see langword="null"/> if the resource is not a process or is not running.</summary>
        public int? Pid =>
            now.Snapshot.Properties.FirstOrDefault(property => property.Name == "executable.pid")?.Value is { } pid
                ? Convert.ToInt32(pid, CultureInfo.InvariantCulture)
                : null;
    }

    /// <summary>
    /// Waits until a resource is healthy, also through restarts. Checks that its process is alive, because Aspire still reports a killed
    /// one as healthy.
    /// </summary>
    public static async Task HealthyAsync(this DistributedApplication application, string resource, CancellationToken ct)
    {
        await application.ResourceNotifications.WaitForResourceHealthyAsync(resource, WaitBehavior.WaitOnResourceUnavailable, ct);
        await application.ResourceNotifications.WaitForResourceAsync(
            resource,
            now => now.Snapshot.HealthStatus == HealthStatus.Healthy && (now.Pid is not { } pid || IsAlive(pid)),
            ct
        );
    }

    private static bool IsAlive(int pid)
    {
        try
        {
            return !File.ReadAllText($"/proc/{pid}/stat").Contains(") Z ", StringComparison.Ordinal);
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Removes every other resource from the model, including parameters.</summary>
    public static void KeepOnly(this IDistributedApplicationTestingBuilder builder, params IReadOnlyList<string> names)
    {
        foreach (var resource in builder.Resources.Where(resource => !names.Contains(resource.Name)).ToList())
        {
            builder.Resources.Remove(resource);
        }
    }
}
