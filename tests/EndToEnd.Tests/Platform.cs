using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using EndToEnd.Tests;
using EndToEnd.Tests.Streaming;
using EndToEnd.Tests.Tracing;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using VideoPlatform.Data;

[assembly: System.Runtime.Versioning.SupportedOSPlatform("linux")]
[assembly: AssemblyFixture(typeof(Platform))]
[assembly: Trait("Category", "Thorough")] // starting the platform takes longer than most other assemblies do
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)] // tests stop and kill parts of the shared platform

namespace EndToEnd.Tests;

/// <summary>Runs the whole platform from the product's AppHost. Clients go through the gateway.</summary>
public sealed class Platform : IAsyncLifetime
{
    /// <summary>The largest upload. Small, so that a test can exceed it.</summary>
    public const int MaxBytes = 64 << 20;

    public const string FaultsVariable = "FaultPoints__Directory";

    public const string AdminEmail = "admin@example.com";

    public const string AdminPassword = "the first admin's";

    public static IReadOnlyList<string> UploadReplicas { get; } = ["upload-api-1", "upload-api-2"];

    public static IReadOnlyList<string> Workers { get; } = ["processing-worker-1", "processing-worker-2"];

    /// <summary>The delays before a failed task is retried, in seconds.</summary>
    public static IReadOnlyList<double> RetryDelays { get; } = [0.2, 0.4, 0.8, 1.6, 3.2];

    private static readonly TimeSpan _startWithin = TimeSpan.FromMinutes(6);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("videoplatform-e2e-");
    private AppHostRun? _run;
    private TestStore? _store;
    private List<(string Name, string Value)> _addedSettings = [];

    public DistributedApplication Application => _run?.Application ?? throw new InvalidOperationException("The platform is not started.");

    /// <summary>Direct access to the platform's stores, without the API.</summary>
    public TestStore Store => _store ?? throw new InvalidOperationException("The platform is not started.");

    /// <summary>Whether the gateway caches. Applies from its next start.</summary>
    public bool GatewayCaches { get; set; } = true;

    /// <summary>The largest upload in bytes. Applies from the next start of Upload.Api's replicas.</summary>
    public long UploadLimit { get; set; } = MaxBytes;

    public HttpClient Http { get; private set; } = null!;

    /// <summary>A client of the gateway with the configured admin's token.</summary>
    public HttpClient Admin { get; private set; } = null!;

    public TraceReceiver Traces { get; } = new();

    /// <summary>A CDN that the workers purge.</summary>
    public ContentNetwork Cdn { get; } = new();

    /// <summary>The folder in which tests arm fault points (see FaultPoints).</summary>
    public string Faults => _folder.CreateSubdirectory("faults").FullName;

    /// <summary>The names of all running services and servers.</summary>
    public IReadOnlyList<string> Running => _run?.Running ?? [];

    public string StateFolder => _run?.StateFolder ?? throw new InvalidOperationException("The platform is not started.");

    public string Scratch => _folder.CreateSubdirectory("scratch").FullName;

    public async ValueTask InitializeAsync()
    {
        await Traces.StartAsync(Ct);
        await Cdn.StartAsync(Ct);
        // ffmpeg runs as another user and must be able to reach the scratch folder.
        File.SetUnixFileMode(_folder.FullName, (UnixFileMode)0b111_001_001);
        foreach (var (name, value) in Settings())
        {
            Environment.SetEnvironmentVariable(name, value);
        }

        _run = await AppHostRun.CreateAsync(["--Report:Off=false", $"--WithMediaMtx={TestPrograms.HasMediaMtx}"], Configure, Ct);
        await _run.StartAsync(Ct);
        using CancellationTokenSource within = new(_startWithin);
        Http = Application.CreateHttpClient("gateway", "http");
        Cdn.Origin = Http.BaseAddress;
        Admin = await AdminClientAsync(within.Token);
        _store = await TestStore.CreateAsync(
            await _run.ConnectionStringAsync("videodb", within.Token),
            await _run.ConnectionStringAsync("messaging", within.Token),
            await _run.ConnectionStringAsync("storage", within.Token),
            within.Token
        );
    }

    private void Configure(IDistributedApplicationTestingBuilder builder)
    {
        builder
            .CreateResourceBuilder<IResourceWithEnvironment>("gateway")
            .WithEnvironment(context => context.EnvironmentVariables["GATEWAY_CACHE"] = GatewayCaches ? "segments" : "off");
        foreach (var replica in UploadReplicas)
        {
            builder
                .CreateResourceBuilder<ProjectResource>(replica)
                .WithEnvironment(context =>
                    context.EnvironmentVariables["Uploads__MaxBytes"] = UploadLimit.ToString(CultureInfo.InvariantCulture)
                );
        }

        foreach (var service in builder.Resources.OfType<ProjectResource>().ToList())
        {
            // Not in Settings, because Aspire gives every service the dashboard's endpoint.
            builder
                .CreateResourceBuilder(service)
                .WithEnvironment(context => _addedSettings.ForEach(each => context.EnvironmentVariables[each.Name] = each.Value))
                .WithEnvironment("OTEL_EXPORTER_OTLP_ENDPOINT", Traces.Endpoint)
                .WithEnvironment("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf");
        }

        // How soon a video's chunks can be converted.
        builder.CreateResourceBuilder<ProjectResource>("storage-metadata").WithEnvironment("Metadata__SettlingSeconds", "20");
    }

    public async ValueTask DisposeAsync()
    {
        Http?.Dispose();
        Admin?.Dispose();
        if (_store is not null)
        {
            using CancellationTokenSource within = new(_startWithin);
            await Evidence.KeepAsync(this, within.Token);
            await _store.DisposeAsync();
        }

        if (_run is not null)
        {
            await _run.DisposeAsync();
        }

        await Traces.DisposeAsync();
        await Cdn.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    /// <summary>Returns a client of the metadata service with a role's credential: node, writer or operator.</summary>
    public async Task<HttpClient> StoreClientAsync(string role)
    {
        var client = Application.CreateHttpClient("storage-metadata", "http");
        client.DefaultRequestHeaders.Authorization = new("Bearer", await _run!.SecretAsync($"{role}-credential", Ct));
        return client;
    }

    public static MultipartFormDataContent Form(byte[] file, string field = "file")
    {
        ByteArrayContent part = new(file);
        part.Headers.ContentType = new MediaTypeHeaderValue("video/mp4");
        return new() { { part, field, "a.mp4" } };
    }

    public static async Task<Guid> VideoIdAsync(HttpResponseMessage answer) => (await answer.JsonAsync()).GetProperty("videoId").GetGuid();

    /// <summary>Arms a fault point. The next process that reaches it does what <paramref name="action"/> says.</summary>
    public void Arm(FaultPoint point, string action) => FaultFile.Arm(Faults, point.ToString(), action);

    /// <summary>Waits until a process has reached an armed fault point.</summary>
    /// <returns>The process id.</returns>
    public async Task<int> HitAsync(FaultPoint point)
    {
        var hits = await Poll.UntilAsync(
            () => Directory.GetFiles(Faults, $"{point}.*.hit"),
            found => found.Length > 0,
            Library.EndsWithin,
            $"a process at {point}"
        );
        var pid = Path.GetFileName(hits[0]).Split('.')[1];
        if (File.ReadAllText(hits[0]).StartsWith("kill", StringComparison.Ordinal))
        {
            // The hit is recorded just before the signal is sent.
            await Poll.UntilAsync(() => !Directory.Exists($"/proc/{pid}"), Library.EndsWithin, $"the end of the process at {point}");
        }

        File.Delete(hits[0]);
        return int.Parse(pid, CultureInfo.InvariantCulture);
    }

    public Task HealthyAsync(string resource) => Application.HealthyAsync(resource, Ct);

    /// <summary>Waits until all services and servers are healthy.</summary>
    public Task HealthyAsync() => _run!.HealthyAsync(Ct);

    /// <summary>Sends a resource a start, stop or restart command (KnownResourceCommands), or one of the AppHost's own.</summary>
    public async Task<ExecuteCommandResult> CommandAsync(string resource, string command)
    {
        var result = await Application.ResourceCommands.ExecuteCommandAsync(resource, command, Ct);
        Assert.True(result.Success, $"{command} {resource}: {result.Message}");
        return result;
    }

    public async Task RestartAsync(string resource)
    {
        await CommandAsync(resource, KnownResourceCommands.RestartCommand);
        await HealthyAsync(resource);
        Store.Database.Source.Clear(); // the server's restart can break pooled connections
    }

    /// <summary>Restarts Upload.Api and the web client with these settings in addition to the usual ones.</summary>
    public Task RestartAccountServicesAsync(IEnumerable<(string Name, string Value)> settings)
    {
        _addedSettings = [.. settings.Select(each => (each.Name.Replace(":", "__", StringComparison.Ordinal), each.Value))];
        return Task.WhenAll(UploadReplicas.Append("web-1").Select(RestartAsync));
    }

    /// <summary>Kills a resource's process, and waits until its successor is healthy.</summary>
    public async Task KillAsync(string resource)
    {
        var pid = Pid(resource);
        await Signals.SendAsync("KILL", pid);
        // A child process that lives on with the resource's output would delay the restart.
        await Poll.UntilAsync(
            () => Application.ResourceNotifications.TryGetCurrentState(resource, out var now) && now.Pid is { } next && next != pid,
            Timely.Within(5),
            $"the restart of {resource}"
        );
        await HealthyAgainAsync(resource, pid);
    }

    /// <summary>Waits until a resource is healthy in another process than <paramref name="pid"/>.</summary>
    public Task HealthyAgainAsync(string resource, int pid) =>
        Application.ResourceNotifications.WaitForResourceAsync(
            resource,
            now => now.Snapshot.HealthStatus == HealthStatus.Healthy && now.Pid is { } current && current != pid,
            Ct
        );

    public async Task<string> LogAsync(string resource, CancellationToken ct) =>
        string.Concat((await _run!.LogAsync(resource, ct)).Select(line => $"{line}\n"));

    public int Pid(string resource)
    {
        Assert.True(Application.ResourceNotifications.TryGetCurrentState(resource, out var now), resource);
        return now.Pid ?? throw new InvalidOperationException($"{resource} has no process.");
    }

    /// <summary>Logs in as the admin. Retries, because a starting replica creates the account in the background.</summary>
    private async Task<HttpClient> AdminClientAsync(CancellationToken ct)
    {
        var client = Application.CreateHttpClient("gateway", "http");
        client.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            await Poll.UntilAsync(
                async () =>
                {
                    using var answer = await client.PostAsJsonAsync(
                        "/api/v1/auth/login",
                        new { email = AdminEmail, password = AdminPassword },
                        ct
                    );
                    return answer.IsSuccessStatusCode
                        ? (await answer.Content.ReadFromJsonAsync<JsonElement>(ct)).GetProperty("token").GetString()
                        : null;
                },
                token => token is not null,
                _startWithin,
                "the admin's login"
            )
        );
        return client;
    }

    private (string Name, string Value)[] Settings() =>
        [
            ("DOTNET_ENVIRONMENT", "Development"),
            (FaultsVariable, Faults),
            ("Accounts__AdminEmail", AdminEmail),
            ("Accounts__AdminPassword", AdminPassword),
            ("Worker__ScratchPath", Scratch),
            ("Worker__Slots", "1"),
            ("Worker__Preset", "superfast"),
            ("Slides__NewUploads", "false"),
            ("Encoding__Optimize", "off"), // however long the run takes
            ("Encoding__Preset", "veryfast"),
            ("Worker__BusyLiveLeaseSeconds", "5"), // other tests must not delay a takeover
            ("Worker__LivePreset", "superfast"),
            ("Worker__LivePixelsPerSecond", "20000000"), // set, because measuring it would start an extra process
            ("Cors__WriteOrigins__0", "https://example.com"),
            ("Cdn__PurgeUrl", Cdn.PurgeUrl.AbsoluteUri),
            ("Cdn__PurgeToken", ContentNetwork.Token),
            ("Videos__UndoHours", "0"), // tests check that a deletion leaves nothing
            ("Leases__Seconds", "5"), // short, so that the work of a killed process is soon claimed again
            ("monitoring__healthCheckInterval", "5"), // otherwise a worker that an earlier test has restarted is missing for 30 s
            // The limits have their own tests. Here they would only interfere.
            ("ratelimit__requestsPerSecond", "10000"),
            ("ratelimit__burst", "10000"),
            ("ratelimit__loginsPerMinute", "60000"),
            ("ratelimit__loginBurst", "10000"),
            ("ratelimit__registrationBurst", "10000"),
            ("Streams__OwnerShare", "1"),
            ("Streams__VideoSlots", "0"),
            ("Streams__MaxOpenPerOwner", "1000"),
            ("quota__defaultDailyLimit", "10000"),
            ("quota__anonymousDailyLimit", "0"),
            // Receivers run in the test process. Another dispatcher claims the deliveries of a killed one after 17 s.
            ("webhooks__allowPrivateTargets", "true"),
            ("webhooks__timeout", "2"),
            ("webhooks__retryDelaysSeconds__0", "1"),
            // Short timeouts for broadcasters that disappear or never come. Inputs can come from the test process.
            ("Streams__ResumeWithinSeconds", "8"),
            ("Streams__ConfirmationSeconds", "25"),
            ("Streams__AllowedHosts__0", "127.0.0.1"),
            // Half an hour of retries, 300 times faster.
            ("Worker__SnoozeSeconds", "0.2"),
            .. RetryDelays.Select((delay, retry) => ($"Worker__RetryDelaysSeconds__{retry}", delay.ToString(CultureInfo.InvariantCulture))),
        ];
}
