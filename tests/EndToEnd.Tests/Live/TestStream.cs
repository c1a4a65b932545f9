using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Aspire.Hosting.Testing;

namespace EndToEnd.Tests.Live;

/// <summary>An account's live stream, accessed through the gateway.</summary>
internal sealed class TestStream(Platform platform, Account owner, string id)
{
    /// <summary>Covers Streams:ResumeWithinSeconds, as configured here, and the processing of the last pictures.</summary>
    private static readonly TimeSpan _completeWithin = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan _startsWithin = TimeSpan.FromSeconds(20);

    public string Id => id;

    public Uri Manifest => platform.ManifestOf(id);

    /// <summary>Returns the platform's own ingest URL for a stream, as a request contains it.</summary>
    public static string IngestUrl(Platform platform, string id) =>
        $"{platform.Application.GetEndpoint("ingest", "rtmp").AbsoluteUri.TrimEnd('/')}/live/{id}";

    /// <summary>Requests a stream and waits until its encoder has a slot.</summary>
    public static async Task<TestStream> ProvisionedAsync(Platform platform, Account owner, string? url = null, object? metadata = null)
    {
        TestStream stream = new(platform, owner, NewId());
        await stream.RequestAsync(url ?? IngestUrl(platform, stream.Id), metadata);
        await stream.WorkflowAsync("AwaitLifecycleConfirmation", _startsWithin);
        return stream;
    }

    public static string NewId() => $"live-{Guid.NewGuid():N}"[..20];

    public async Task RequestAsync(string url, object? metadata = null)
    {
        using var answer = await PostAsync(owner.Http, id, url, metadata);
        Assert.True(answer.StatusCode == HttpStatusCode.Accepted, $"{answer.StatusCode} {await answer.Content.ReadAsStringAsync(Ct)}");
    }

    public static Task<HttpResponseMessage> PostAsync(HttpClient http, string id, string url, object? metadata = null) =>
        http.PostAsJsonAsync(
            "/streams",
            new
            {
                streamId = id,
                title = $"Broadcast {id}",
                startTime = StartTime,
                ingestEndpoints = new[] { new { protocol = url.Split(':')[0], url } },
                metadata = metadata ?? new { },
            },
            Ct
        );

    public Task<JsonElement> GetAsync() => owner.GetAsync($"/streams/{id}");

    public async Task<string> PushUrlAsync() => (await GetAsync()).GetProperty("ingest").GetProperty("pushUrl").GetString()!;

    public Task<JsonElement> WorkflowAsync(string state, TimeSpan within) =>
        Poll.UntilAsync(
            () => GetAsync(),
            stream => stream.GetProperty("workflow").GetProperty("state").GetString() == state,
            within,
            $"{id} in {state}"
        );

    public Task<JsonElement> StatusAsync(string status, TimeSpan within) =>
        Poll.UntilAsync(
            () => GetAsync(),
            stream => stream.GetProperty("status").GetString() is { } now && (now == status || (status == "READY" && now == "LIVE")),
            within,
            $"{id} {status}"
        );

    /// <returns>The address of the recording's manifest, once the video is READY.</returns>
    public async Task<Uri> RecordedAsync()
    {
        await StatusAsync("COMPLETE", _completeWithin);
        var video = (await GetAsync()).GetProperty("videoId").GetGuid();
        Assert.Equal("READY", await platform.EndStateAsync(video, viewer: owner.Http));
        return platform.ManifestOf(video);
    }

    /// <summary>The same for all requests, so that a repeated request is identical.</summary>
    private static string StartTime { get; } =
        TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ssK", System.Globalization.CultureInfo.InvariantCulture);
}
