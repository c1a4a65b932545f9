using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Outbox;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Uploads;
using Lifecycle.Store.Videos;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Testing;
using VideoPlatform.ServiceDefaults;

namespace Bench;

/// <param name="PeerFiles">A folder that a plain nginx serves as the resource <c>peer</c>. <see langword="null"/> starts no nginx.</param>
/// <param name="UploadSettings">Additional settings of Upload.Api.</param>
/// <param name="AsShipped">Has the default settings, all limits and the dashboard.</param>
/// <param name="ApiReplicas">Number of Upload.Api processes, and of Streaming.Api processes.</param>
public sealed record PlatformOptions(
    string? PeerFiles = null,
    IReadOnlyDictionary<string, string>? UploadSettings = null,
    bool AsShipped = false,
    int ApiReplicas = 2
)
{
    public int Workers { get; init; } = 2;

    /// <summary>Leaves out the chunk store.</summary>
    public bool IsMinimal { get; init; }

    /// <summary>The heights of the renditions. Empty for the product's whole ladder.</summary>
    public IReadOnlyList<int> Ladder { get; init; } = [1080, 720, 480];

    /// <summary>Changes each worker's connection string for the object store.</summary>
    public Func<string, string>? WorkerStorage { get; init; }

    /// <summary>Settings of Upload.Api with which one client can send as fast as it is answered.</summary>
    public static IReadOnlyDictionary<string, string> Unlimited { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["ratelimit__requestsPerSecond"] = "1000000",
            ["ratelimit__burst"] = "1000000",
            ["Uploads__MaxConcurrent"] = "64",
        };
}

public sealed record Account(Guid Id, string ApiKey, string Token);

/// <summary>The product's AppHost with Release builds of the services, on free ports and with temporary state.</summary>
public sealed class Platform : IAsyncDisposable
{
    private readonly AppHostRun _run;
    private WebApplication? _member;

    private Platform(AppHostRun run, int workers) =>
        (_run, Workers) = (run, [.. Enumerable.Range(1, workers).Select(i => $"processing-worker-{i}")]);

    public HttpClient Http { get; private set; } = null!;

    public Uri Gateway => Endpoint("gateway");

    public IReadOnlyList<string> Workers { get; }

    /// <summary>The platform's own processes, without servers.</summary>
    public IEnumerable<string> Services => _run.Running.Except(["postgres", "messaging", "minio", "gateway", "peer"]);

    public static async Task<Platform> StartAsync(PlatformOptions options, Action<Platform> own, CancellationToken ct)
    {
        Platform platform = new(
            await AppHostRun.CreateAsync(
                [
                    $"--Replicas:processing-worker={options.Workers}",
                    .. options.IsMinimal ? (string[])["--Minimal=true"] : [],
                    $"--Replicas:upload-api={options.ApiReplicas}",
                    $"--Replicas:streaming-api={options.ApiReplicas}",
                ],
                builder => Configure(builder, options),
                ct,
                withDashboard: options.AsShipped
            ),
            options.Workers
        );
        own(platform);
        await platform._run.StartAsync(ct);
        platform.Http = new() { BaseAddress = platform.Gateway, Timeout = TimeSpan.FromMinutes(5) };
        return platform;
    }

    private static void Configure(IDistributedApplicationTestingBuilder builder, PlatformOptions options)
    {
        if (options.AsShipped)
        {
            return;
        }

        Dictionary<string, string> worker = new(StringComparer.Ordinal)
        {
            ["Worker__Slots"] = "1",
            ["Worker__Threads"] = "1",
            ["Encoding__Optimize"] = "off",
            ["Slides__NewUploads"] = "false",
        };
        foreach (var (i, height) in options.Ladder.Index())
        {
            worker[$"Worker__Heights__{i}"] = height.ToString(CultureInfo.InvariantCulture);
        }

        Set(builder, "processing-worker", worker);
        foreach (var service in options.WorkerStorage is null ? [] : Replicas(builder, "processing-worker"))
        {
            service.WithEnvironment(async context =>
            {
                const string Name = "ConnectionStrings__storage";
                var direct = await ((IValueProvider)context.EnvironmentVariables[Name]).GetValueAsync(context.CancellationToken);
                context.EnvironmentVariables[Name] = options.WorkerStorage!(direct!);
            });
        }

        Set(
            builder,
            "upload-api",
            new Dictionary<string, string>(StringComparer.Ordinal) { ["Access__OpenUpload"] = "true", ["quota__anonymousDailyLimit"] = "0" }
        );
        Set(builder, "upload-api", options.UploadSettings);
        if (options.PeerFiles is { } files)
        {
            builder
                .AddExecutable(
                    "peer",
                    Path.Combine(builder.AppHostDirectory, "Servers", "nginx"),
                    builder.AppHostDirectory,
                    Path.Combine(AppContext.BaseDirectory, "peer.conf.template")
                )
                .WithHttpEndpoint(env: "HTTP_PORT", isProxied: false)
                .WithHttpHealthCheck("/", statusCode: 403) // the folder has no index
                .WithEnvironment("DATA", Path.Combine(builder.Configuration["State:Folder"]!, "peer"))
                .WithEnvironment("PEER_FILES", files);
        }
    }

    private static void Set(IDistributedApplicationTestingBuilder builder, string prefix, IReadOnlyDictionary<string, string>? settings)
    {
        foreach (var service in Replicas(builder, prefix))
        {
            foreach (var (name, value) in settings ?? new Dictionary<string, string>(StringComparer.Ordinal))
            {
                service.WithEnvironment(name, value);
            }
        }
    }

    private static List<IResourceBuilder<ProjectResource>> Replicas(IDistributedApplicationTestingBuilder builder, string prefix) =>
        [
            .. builder
                .Resources.OfType<ProjectResource>()
                .Where(resource => resource.Name.StartsWith(prefix, StringComparison.Ordinal))
                .Select(builder.CreateResourceBuilder),
        ];

    public Uri Endpoint(string resource, string name = "http") => _run.Application.GetEndpoint(resource, name);

    public Task<string> ConnectionStringAsync(string name, CancellationToken ct) => _run.ConnectionStringAsync(name, ct);

    public int Pid(string replica) =>
        _run.Application.ResourceNotifications.TryGetCurrentState(replica, out var now) && now.Pid is { } pid
            ? pid
            : throw new InvalidOperationException($"There is no {replica}.");

    public Task StopWorkersAsync(CancellationToken ct) => Task.WhenAll(Workers.Select(worker => StopAsync(worker, ct)));

    public Task StopAsync(string resource, CancellationToken ct) =>
        _run.Application.ResourceCommands.ExecuteCommandAsync(resource, KnownResourceCommands.StopCommand, ct);

    /// <summary>Starts a resource again, and waits until its new process is in the given state.</summary>
    public async Task RestartAsync(string resource, string state, CancellationToken ct)
    {
        var notifications = _run.Application.ResourceNotifications;
        var old = Pid(resource);
        await _run.Application.ResourceCommands.ExecuteCommandAsync(resource, KnownResourceCommands.RestartCommand, ct);
        await notifications.WaitForResourceAsync(resource, now => now.Pid > 0 && now.Pid != old && now.Snapshot.State?.Text == state, ct);
    }

    /// <summary>Registers an account and logs in.</summary>
    public Task<Account> AccountAsync(CancellationToken ct) => AccountAsync(Http, ct);

    public static object NewLogin() => new { email = $"{Guid.NewGuid():N}@example.com", password = "correct horse" };

    /// <summary>Uses another client, which can have its own address.</summary>
    public static async Task<Account> AccountAsync(HttpClient http, CancellationToken ct)
    {
        var login = NewLogin();
        using var registered = await http.PostAsJsonAsync("/api/v1/auth/register", login, ct);
        registered.EnsureSuccessStatusCode();
        var account = await registered.Content.ReadFromJsonAsync<JsonElement>(ct);
        using var answer = await http.PostAsJsonAsync("/api/v1/auth/login", login, ct);
        answer.EnsureSuccessStatusCode();
        var tokens = await answer.Content.ReadFromJsonAsync<JsonElement>(ct);
        return new(
            account.GetProperty("id").GetGuid(),
            account.GetProperty("api_key").GetString()!,
            tokens.GetProperty("token").GetString()!
        );
    }

    public Task<Guid> UploadAsync(string path, CancellationToken ct) => UploadAsync(path, idempotencyKey: null, ct);

    public Task<Guid> UploadAsync(string path, string? idempotencyKey, CancellationToken ct) => UploadAsync(Http, path, idempotencyKey, ct);

    public static async Task<Guid> UploadAsync(HttpClient http, string path, string? idempotencyKey, CancellationToken ct)
    {
        await using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0, useAsync: true);
        using StreamContent part = new(file, bufferSize: 1 << 20);
        part.Headers.ContentType = new MediaTypeHeaderValue("video/mp4");
        using MultipartFormDataContent form = new() { { part, "file", "bench.mp4" } };
        if (idempotencyKey is not null)
        {
            form.Headers.Add("Idempotency-Key", idempotencyKey);
        }

        using var answer = await http.PostAsync("/upload", form, ct);
        answer.EnsureSuccessStatusCode();
        using var body = JsonDocument.Parse(await answer.Content.ReadAsStringAsync(ct));
        return body.RootElement.GetProperty("videoId").GetGuid();
    }

    /// <summary>Joins the platform as one more process, with the stores and the relay of its outbox.</summary>
    public async Task<IServiceProvider> JoinAsync(CancellationToken ct)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseSetting("urls", "http://127.0.0.1:0");
        foreach (var name in (string[])["videodb", "messaging", "storage"])
        {
            builder.Configuration[$"ConnectionStrings:{name}"] = await ConnectionStringAsync(name, ct);
        }

        builder
            .AddPostgres("videodb", connections: 8)
            .AddRabbitMQ("messaging")
            .AddS3("storage", bucket => builder.Services.AddSingleton(new Bucket(bucket)));
        builder.Services.AddUploadStore().AddTaskStore().AddEdgeStore().AddChunkUploadStore().AddObjectCleanup().AddOutboxRelay();
        builder.Services.AddVideoStore();
        _member = builder.Build();
        await _member.StartAsync(ct);
        return _member.Services;
    }

    public async ValueTask DisposeAsync()
    {
        Http?.Dispose();
        if (_member is not null)
        {
            await _member.DisposeAsync();
        }

        await _run.DisposeAsync();
    }
}
