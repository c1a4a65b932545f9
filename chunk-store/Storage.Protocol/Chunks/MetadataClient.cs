using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Storage.Protocol.Chunks;

/// <summary>
/// Client for the V-Stack API of Storage.Metadata. Throws <see cref="HttpRequestException"/> for error responses, and for answers that do
/// not match the documentation.
/// </summary>
/// <param name="http">Its base address is the service's URL. Its timeout applies to each call.</param>
public sealed class MetadataClient(HttpClient http)
{
    /// <summary>Longer answers are rejected. The manifest of a day of erasure-coded chunks has about 20 MB.</summary>
    private const int MaxAnswerBytes = 32 << 20;

    /// <param name="url">The service's URL, optionally with a path.</param>
    /// <param name="within">Timeout of a call.</param>
    /// <param name="credential">The credential that the service requires for changes. Without it, none is sent.</param>
    /// <param name="handler">Must end in <see cref="Connections"/>, which is also the default.</param>
    public static MetadataClient At(string url, TimeSpan within, string? credential = null, HttpMessageHandler? handler = null)
    {
        HttpClient http = new(handler ?? Connections()) { BaseAddress = new($"{url.TrimEnd('/')}/"), Timeout = within };
        http.DefaultRequestHeaders.Authorization = string.IsNullOrEmpty(credential) ? null : ChunkCredential.HeaderOf(credential);
        return new(http);
    }

    public static HttpMessageHandler Connections() =>
        new SocketFailures(
            new()
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                UseProxy = false,
                ConnectTimeout = TimeSpan.FromSeconds(2),
                PooledConnectionLifetime = TimeSpan.FromMinutes(5), // so that DNS changes are noticed
            }
        );

    /// <returns>The manifest, or <see langword="null"/> if the video does not exist.</returns>
    public async Task<ChunkManifest?> ManifestAsync(Guid videoId, CancellationToken ct)
    {
        using var response = await SendAsync(HttpMethod.Get, $"manifest/{videoId}", null, ct);
        return response.StatusCode == HttpStatusCode.NotFound
            ? null
            : ManifestReading.Of(await ReadAsync(response.EnsureSuccessStatusCode(), MetadataJson.Default.ManifestBody, ct));
    }

    /// <summary>Registers a node, or replaces its registration.</summary>
    public Task RegisterAsync(RegistrationBody body, CancellationToken ct) =>
        ChangeAsync(HttpMethod.Post, "nodes/register", JsonContent.Create(body, MetadataJson.Default.RegistrationBody), ct);

    /// <returns><see langword="false"/> if the service does not know the node.</returns>
    public Task<bool> HeartbeatAsync(string nodeId, HeartbeatBody body, CancellationToken ct) =>
        TryChangeAsync(
            HttpMethod.Post,
            $"nodes/{Uri.EscapeDataString(nodeId)}/heartbeat",
            JsonContent.Create(body, MetadataJson.Default.HeartbeatBody),
            ct
        );

    /// <summary>Lists nodes that accept chunks, the least full first.</summary>
    public async Task<IReadOnlyList<NodeEntry>> HealthyNodesAsync(CancellationToken ct) =>
        [.. (await GetAsync("nodes/healthy", MetadataJson.Default.IReadOnlyListNodeEntry, ct)).OfType<NodeEntry>()];

    /// <summary>Counts one view.</summary>
    public Task ViewAsync(Guid videoId, CancellationToken ct) => ChangeAsync(HttpMethod.Post, $"video/{videoId}/view", null, ct);

    /// <summary>Commits a chunk's placement. Idempotent: the same content succeeds again, other content is a conflict.</summary>
    public async Task<CommitAnswer> CommitAsync(string chunkId, CommitBody body, CancellationToken ct)
    {
        using var response = await SendAsync(
            HttpMethod.Post,
            $"chunk/{Uri.EscapeDataString(chunkId)}/commit",
            JsonContent.Create(body, MetadataJson.Default.CommitBody),
            ct
        );
        return response.StatusCode == HttpStatusCode.Conflict
            ? new(false, [], (await ReadAsync(response, MetadataJson.Default.RefusalBody, ct)).Detail ?? "Conflict", Conflict: true)
            : await ReadAsync(response.EnsureSuccessStatusCode(), MetadataJson.Default.CommitAnswer, ct);
    }

    /// <summary>Creates a video. Idempotent: an existing video is not changed.</summary>
    public Task CreateVideoAsync(Guid videoId, string title, int durationSeconds, CancellationToken ct) =>
        CreateAsync(new(title, durationSeconds, videoId), ct);

    /// <summary>Creates a video that appears in no list. Idempotent.</summary>
    public Task CreateUnlistedAsync(Guid videoId, string title, int durationSeconds, CancellationToken ct) =>
        CreateAsync(new(title, durationSeconds, videoId, NewVideoBody.Unlisted), ct);

    /// <param name="status">uploading, active or deleted.</param>
    public Task SetStatusAsync(Guid videoId, string status, CancellationToken ct) =>
        ChangeAsync(
            HttpMethod.Patch,
            $"video/{videoId}/status",
            JsonContent.Create(new NewStatusBody(status), MetadataJson.Default.NewStatusBody),
            ct
        );

    /// <summary>Deletes a video and its chunks. Succeeds if the video does not exist.</summary>
    public Task DeleteVideoAsync(Guid videoId, CancellationToken ct) => TryChangeAsync(HttpMethod.Delete, $"video/{videoId}", null, ct);

    /// <summary>Lists videos with an unacknowledged deletion, oldest deletion first. The service limits the length of the list.</summary>
    public async Task<IReadOnlyList<string>> DeletionsAsync(CancellationToken ct) =>
        [.. ((await GetAsync("deletions", MetadataJson.Default.DeletionsBody, ct)).VideoIds ?? []).OfType<string>()];

    /// <summary>Acknowledges a deletion permanently. Idempotent.</summary>
    public Task AcknowledgeDeletionAsync(string videoId, CancellationToken ct) =>
        ChangeAsync(HttpMethod.Delete, $"deletions/{Uri.EscapeDataString(videoId)}", null, ct);

    private Task CreateAsync(NewVideoBody body, CancellationToken ct) =>
        ChangeAsync(HttpMethod.Post, "video", JsonContent.Create(body, MetadataJson.Default.NewVideoBody), ct);

    private async Task<T> GetAsync<T>(string path, JsonTypeInfo<T> type, CancellationToken ct)
    {
        using var response = await SendAsync(HttpMethod.Get, path, null, ct);
        return await ReadAsync(response.EnsureSuccessStatusCode(), type, ct);
    }

    private async Task ChangeAsync(HttpMethod method, string path, HttpContent? content, CancellationToken ct)
    {
        using var response = await SendAsync(method, path, content, ct);
        response.EnsureSuccessStatusCode();
    }

    /// <returns><see langword="false"/> for 404.</returns>
    private async Task<bool> TryChangeAsync(HttpMethod method, string path, HttpContent? content, CancellationToken ct)
    {
        using var response = await SendAsync(method, path, content, ct);
        return response.StatusCode != HttpStatusCode.NotFound && response.EnsureSuccessStatusCode().IsSuccessStatusCode;
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, HttpContent? content, CancellationToken ct)
    {
        using HttpRequestMessage request = new(method, new Uri(path, UriKind.Relative)) { Content = content };
        return await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
    }

    private static async Task<T> ReadAsync<T>(HttpResponseMessage response, JsonTypeInfo<T> type, CancellationToken ct)
    {
        await response.Content.LoadIntoBufferAsync(MaxAnswerBytes, ct);
        try
        {
            return await response.Content.ReadFromJsonAsync(type, ct)
                ?? throw new HttpRequestException(HttpRequestError.InvalidResponse, "The metadata service answered null.");
        }
        catch (JsonException exception)
        {
            throw new HttpRequestException(
                HttpRequestError.InvalidResponse,
                "The metadata service's answer is not the documented JSON.",
                exception
            );
        }
    }
}
