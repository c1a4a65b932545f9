using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Lifecycle.Store.Accounts;
using Live.Api;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Accounts;

namespace Live.Tests;

/// <summary>A response with its raw body.</summary>
internal sealed record Answer(int Status, string Text, string? ContentType, HttpResponseHeaders Headers, HttpContentHeaders ContentHeaders)
{
    public JsonElement Json => JsonElement.Parse(Text);

    public string Message => Json.GetProperty("message").GetString()!;

    public string[] Issues => [.. Json.GetProperty("issues").EnumerateArray().Select(issue => issue.GetString()!)];

    public override string ToString() => $"{Status} {Text}";
}

/// <summary>Live.Api as in production, on Kestrel and a free port. Two hosts over one store are two replicas.</summary>
internal sealed class LiveHost : IAsyncDisposable
{
    public const string Ingest = "rtmp://127.0.0.1:1935/live";

    public const string PlaySecret = "a secret that workers have too, as long as it has to be";

    public const string AllowedHost = "encoder.example.com";

    private readonly WebApplication _app;
    private readonly TestStore _store;

    private LiveHost(WebApplication app, TestStore store) =>
        (_app, _store, Http) = (app, store, new() { BaseAddress = new(app.Urls.Single()), Timeout = TimeSpan.FromSeconds(60) });

    public HttpClient Http { get; }

    public static async Task<LiveHost> StartAsync(TestStore store, params (string Name, string Value)[] settings)
    {
        var app = LiveApi.Build(Arguments(store, settings));
        await app.StartAsync(Ct);
        return new(app, store);
    }

    /// <summary>Returns the arguments of the service. Later settings override earlier ones.</summary>
    public static string[] Arguments(TestStore store, params IEnumerable<(string Name, string Value)> settings)
    {
        (string Name, string Value)[] usual =
        [
            ("environment", "Development"),
            ("urls", "http://127.0.0.1:0"),
            ("Logging:LogLevel:Default", "None"),
            ("Accounts:Secret", "a secret for tests, as long as it has to be"),
            ("Streams:IngestUrl", Ingest),
            ("Streams:PlaySecret", PlaySecret),
            ("Streams:AllowedHosts:0", AllowedHost),
            ("ratelimit:requestsPerSecond", "10000"),
            ("ratelimit:burst", "10000"),
            ("Streams:OwnerShare", "1"),
            ("Streams:VideoSlots", "0"),
            ("Streams:MaxOpenPerOwner", "10000"),
        ];
        return
        [
            // The last of several values counts.
            .. store.SettingsOf("live_api").Concat(usual).Concat(settings).Select(setting => $"--{setting.Name}={setting.Value}"),
        ];
    }

    public T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    public Task<Answer> PostAsync(string body, string? token = null) => SendAsync("POST", "/streams", body, token);

    public Task<Answer> PutAsync(string body, string? token = null) => SendAsync("PUT", "/streams", body, token);

    public Task<Answer> GetAsync(string path, string? token = null) => SendAsync("GET", path, null, token);

    public async Task<string> KeyAsync(string streamId) =>
        $"{(await GetAsync($"/streams/{streamId}")).Json.GetProperty("ingest").GetProperty("pushUrl")}".Split("?key=")[1];

    public async Task<Answer> SendAsync(string method, string path, string? body = null, string? token = null)
    {
        using HttpRequestMessage request = new(new(method), path)
        {
            Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        using var response = await Http.SendAsync(request, Ct);
        return new(
            (int)response.StatusCode,
            await response.Content.ReadAsStringAsync(Ct),
            response.Content.Headers.ContentType?.ToString(),
            response.Headers,
            response.Content.Headers
        );
    }

    /// <summary>Creates an account, as Upload.Api does, and returns its id and a token.</summary>
    public async Task<(Guid Id, string Token)> AccountAsync(Role role = Role.User)
    {
        var user = (await new UserStore(_store.Database).CreateAsync($"{Guid.NewGuid():N}@example.com", "", role, Ct))!;
        return (
            user.Id,
            Get<Credentials>().TokenFor(user, await new LoginStore(_store.Database).BeginAsync(user.Id, "tests", TimeSpan.FromHours(1), Ct))
        );
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _app.DisposeAsync();
    }
}
