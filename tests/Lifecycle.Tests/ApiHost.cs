using System.Net.Http.Json;
using System.Text.Json;
using Lifecycle.Store.Accounts;
using Lifecycle.Store.Database;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Upload.Api;
using VideoPlatform.Accounts;
using VideoPlatform.Data;
using VideoPlatform.Media.Ffmpeg;

namespace Lifecycle.Tests;

/// <summary>Upload.Api as in production, on Kestrel and a free port. Two hosts over one store are two replicas.</summary>
public sealed class ApiHost : IAsyncDisposable
{
    public const string Password = "correct horse battery staple";

    public const string AdminEmail = "admin@example.com";

    public const string Secret = "a secret for tests, as long as it has to be";

    private static readonly TimeSpan _startWithin = TimeSpan.FromSeconds(60);

    /// <summary>Shared, because each instance starts several processes to detect what the sandbox can do on this machine.</summary>
    private static readonly FfmpegRunner _ffmpeg = new(TimeProvider.System, FfmpegPrograms.OnPath, NullLogger<FfmpegRunner>.Instance);

    private readonly WebApplication _app;

    private ApiHost(WebApplication app)
    {
        _app = app;
        Http = Client();
    }

    /// <summary>Sends requests without credentials.</summary>
    public HttpClient Http { get; }

    public T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    public static Task<ApiHost> StartAsync(TestStore store, params (string Name, string Value)[] settings) =>
        StartAsync(store, null, settings);

    /// <summary>Starts a host. Its limits are generous unless <paramref name="settings"/> override them.</summary>
    /// <param name="configure">Can replace services, see <see cref="UploadApi.Build"/>.</param>
    public static async Task<ApiHost> StartAsync(
        TestStore store,
        Action<WebApplicationBuilder>? configure,
        params (string Name, string Value)[] settings
    )
    {
        (string, string)[] usual =
        [
            ("urls", "http://127.0.0.1:0"),
            ("Accounts:Secret", Secret),
            ("Accounts:AdminEmail", AdminEmail),
            ("Accounts:AdminPassword", Password),
            ("Access:OpenUpload", "true"),
            ("Cors:WriteOrigins:0", "https://example.com"),
            ("Uploads:LookSeconds", "30"),
            ("Imports:MaxConcurrent", "0"), // a random or example URL is never fetched
            ("ratelimit:requestsPerSecond", "10000"),
            ("ratelimit:burst", "10000"),
            ("ratelimit:loginsPerMinute", "60000"),
            ("ratelimit:loginBurst", "10000"),
            ("ratelimit:registrationBurst", "10000"),
            ("quota:dailyBytes", "0"),
            ("quota:anonymousDailyLimit", "0"),
        ];
        IEnumerable<(string Name, string Value)> all = [.. store.SettingsOf("upload_api"), .. usual, .. settings];
        var app = UploadApi.Build(
            [
                .. all.Select(setting => $"--{setting.Name}={setting.Value}"), // the last of several values counts
            ],
            builder =>
            {
                builder.Logging.ClearProviders();
                builder.Services.AddSingleton(store.Get<OutboxSignal>()); // the test's own transactions wake the host's relay too
                builder.Services.AddSingleton(_ffmpeg);
                builder.Services.Configure<PasswordHasherOptions>(hasher => hasher.IterationCount = 1000); // 1% of the default, for speed
                configure?.Invoke(builder);
            }
        );
        try
        {
            using CancellationTokenSource within = new(_startWithin); // not the test's token: it would stop the background services
            await app.StartAsync(within.Token);
            return new(app);
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs every periodic pass now, instead of waiting for its interval.</summary>
    public async Task RunPassesAsync()
    {
        foreach (var service in Get<IEnumerable<IHostedService>>().OfType<IRepeatedPass>())
        {
            await service.PassAsync(Ct);
        }
    }

    /// <summary>Sends the mails, grades and webhooks that are due, instead of waiting for the next poll.</summary>
    public Task RunDueAsync() =>
        Task.WhenAll(
            Get<IEnumerable<IHostedService>>()
                .OfType<IRepeatedPass>()
                .Where(service => service is not PeriodicService)
                .Select(service => service.PassAsync(Ct))
        );

    public HttpClient Client(string? token = null, string? forwardedFor = null)
    {
        HttpClient client = new() { BaseAddress = new(_app.Urls.Single()), Timeout = TimeSpan.FromSeconds(60) };
        if (token is not null)
        {
            client.DefaultRequestHeaders.Authorization = new("Bearer", token);
        }

        if (forwardedFor is not null)
        {
            client.DefaultRequestHeaders.Add("X-Forwarded-For", forwardedFor);
        }

        return client;
    }

    /// <returns>The new account's id and a token.</returns>
    public async Task<(Guid Id, string Token)> RegisterAsync(CancellationToken ct)
    {
        var (_, email, _) = await SignUpAsync(ct);
        return await LoginAsync(email, ct);
    }

    /// <summary>Registers an account and does not log in.</summary>
    public async Task<(Guid Id, string Email, string ApiKey)> SignUpAsync(CancellationToken ct, string password = Password)
    {
        var email = $"{Guid.NewGuid():N}@example.com";
        using var registered = await Http.PostAsJsonAsync("/api/v1/auth/register", new { email, password }, ct);
        Assert.Equal(201, (int)registered.StatusCode);
        var account = await registered.JsonAsync();
        return (account.GetProperty("id").GetGuid(), email, account.GetProperty("api_key").GetString()!);
    }

    /// <summary>Logs in as the configured admin, whose account is created in the background after the start.</summary>
    public Task<(Guid Id, string Token)> AdminAsync(CancellationToken ct) =>
        Poll.UntilAsync(() => LoginAsync(AdminEmail, ct), login => login.Token.Length > 0, TimeSpan.FromSeconds(30), "the admin's login");

    public async Task<(Guid Id, string Token)> LoginAsync(string email, CancellationToken ct)
    {
        using var answer = await Http.PostAsJsonAsync("/api/v1/auth/login", new { email, password = Password }, ct);
        if (!answer.IsSuccessStatusCode)
        {
            return (Guid.Empty, "");
        }

        var body = await answer.Content.ReadFromJsonAsync<JsonElement>(ct);
        return (body.GetProperty("user_id").GetGuid(), body.GetProperty("token").GetString()!);
    }

    /// <summary>Creates an account without a password, for resumable uploads. Its key is valid at every host of the store.</summary>
    public async Task<SessionClient> AccountAsync(CancellationToken ct)
    {
        var user = await Get<UserStore>().CreateAsync($"{Guid.NewGuid():N}@example.com", "", Role.User, ct);
        return new(Http.BaseAddress!, Get<Credentials>().DefaultApiKeyOf(user!), user!.Id);
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _app.StopAsync();
        await _app.DisposeAsync();
    }
}
