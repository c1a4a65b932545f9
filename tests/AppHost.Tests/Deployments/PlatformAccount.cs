using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Testing.Media;

namespace AppHost.Tests.Deployments;

/// <summary>A new account with its client of a platform's gateway.</summary>
internal sealed class PlatformAccount : IDisposable
{
    private readonly string _apiKey;

    public PlatformAccount(Uri gateway, string apiKey)
    {
        _apiKey = apiKey;
        Http = LocalClient.Create(gateway);
        Http.DefaultRequestHeaders.Add("X-API-Key", apiKey);
    }

    public HttpClient Http { get; }

    public static async Task<PlatformAccount> RegisterAsync(Uri gateway)
    {
        using var client = LocalClient.Create(gateway);
        using var registered = await client.PostAsJsonAsync(
            "/api/v1/auth/register",
            new { email = $"{Guid.NewGuid():N}@example.com", password = "correct horse battery staple" },
            Ct
        );
        Assert.Equal(HttpStatusCode.Created, registered.StatusCode);
        return new(gateway, (await registered.JsonAsync()).GetProperty("api_key").GetString()!);
    }

    /// <summary>Returns a client of the same account at another platform.</summary>
    public PlatformAccount At(Uri gateway) => new(gateway, _apiKey);

    /// <summary>Returns a client with a new API key. Unlike the default key, it does not depend on the platform's secret.</summary>
    public async Task<PlatformAccount> WithStoredKeyAsync() =>
        new(Http.BaseAddress!, (await PostAsync("/api/v1/api-keys", new { name = "test" })).GetProperty("key").GetString()!);

    public Task<JsonElement> PostAsync(string path, object body) => Http.PostForJsonAsync(path, body);

    /// <summary>Uploads a video to the chunk store, and waits until its chunks are on the nodes.</summary>
    public async Task<Guid> UploadChunksAsync(byte[] file) => (await Http.UploadChunksAsync(file)).Video;

    /// <summary>Begins an upload of unknown length, which release 1.0.0 would misread. It has to wait until no such service runs.</summary>
    public async Task UseFormat5Async()
    {
        await Poll.UntilAsync(
            async () =>
            {
                using var answer = await Http.SendAsync(
                    HttpMethod.Post,
                    "/files",
                    ("Tus-Resumable", "1.0.0"),
                    ("Upload-Defer-Length", "1")
                );
                return answer.StatusCode;
            },
            status => status == HttpStatusCode.Created,
            Smoke.Within,
            "an upload of unknown length"
        );
        await Poll.UntilAsync(
            () => Http.GetStringAsync("/health", Ct),
            health => health.Contains("\"data_format\":5", StringComparison.Ordinal),
            Smoke.Within,
            "format 5"
        );
    }

    /// <summary>Uploads a video. Throws if the platform does not acknowledge it.</summary>
    public async Task<Guid> UploadAsync(HttpContent file)
    {
        using MultipartFormDataContent form = new() { { file, "file", "a.mp4" } };
        using var answer = await Http.PostAsync("/upload", form, Ct);
        if (answer.StatusCode != HttpStatusCode.Created)
        {
            throw new HttpRequestException(await answer.Content.ReadAsStringAsync(Ct), null, answer.StatusCode);
        }

        return (await answer.JsonAsync()).GetProperty("videoId").GetGuid();
    }

    /// <returns>The video's state, or the answer's status if it has none.</returns>
    public async Task<string> StateAsync(Guid video)
    {
        using var answer = await Http.GetAsync($"/video/{video}/status", Ct);
        return answer.IsSuccessStatusCode
            ? (await answer.JsonAsync()).GetProperty("state").GetString()!
            : ((int)answer.StatusCode).ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Waits until a video is READY, and loads everything that its playlists list.</summary>
    public async Task<HlsVideo> PlayAsync(Guid video, TimeSpan within)
    {
        var ended = await Poll.UntilAsync(() => StateAsync(video), state => state is "READY" or "FAILED", within, $"the end of {video}");
        Assert.True(ended == "READY", await Http.GetStringAsync($"/video/{video}/status", Ct));
        Uri manifest = new(Http.BaseAddress!, $"/stream/{video}/manifest");
        await Poll.UntilAsync(() => StatusAsync(manifest), status => status == HttpStatusCode.OK, within, $"{manifest}");
        return await HlsVideo.OpenAsync(manifest);
    }

    public void Dispose() => Http.Dispose();

    private async Task<HttpStatusCode> StatusAsync(Uri address)
    {
        using var answer = await Http.GetAsync(address, Ct);
        return answer.StatusCode;
    }
}
