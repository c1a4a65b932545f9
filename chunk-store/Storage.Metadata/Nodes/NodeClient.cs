using System.Net;
using System.Net.Http.Json;

namespace Storage.Metadata.Nodes;

/// <summary>A node's answer on <c>/health</c>. Foreign nodes can omit fields.</summary>
internal sealed record NodeHealth(string? Status, double? DiskUsage, long? ChunkCount);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(NodeHealth))]
internal sealed partial class NodeJson : JsonSerializerContext;

/// <summary>
/// HTTP client for nodes. Their addresses come from registrations and commits, so it follows no redirects, uses no proxy, and limits the
/// size of answers. Each call has a timeout.
/// </summary>
internal sealed class NodeClient : IDisposable
{
    private const int MaxAnswerBytes = 8 << 20;

    private static readonly TimeSpan _pingWithin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _askWithin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _storeWithin = TimeSpan.FromSeconds(10);

    private readonly HttpClient _http;

    public NodeClient(IOptions<MetadataOptions> options)
    {
        _http = ChunkHttp.Create(options.Value.NodeCredential);
        _http.MaxResponseContentBufferSize = MaxAnswerBytes;
    }

    /// <summary>Returns the node id that this address reports.</summary>
    public async Task<string?> PingAsync(string url, CancellationToken ct)
    {
        using var answer = await SendAsync(new(HttpMethod.Head, url + "/ping"), _pingWithin, ct);
        return answer.IsSuccessStatusCode && answer.Headers.TryGetValues("X-Node-ID", out var ids) ? ids.FirstOrDefault() : null;
    }

    /// <summary>Returns a node's health. A full node answers 503 (critical), but is alive.</summary>
    /// <returns><see langword="null"/> if the answer is not a usable node's.</returns>
    public async Task<NodeHealth?> HealthAsync(string url, TimeSpan within, CancellationToken ct)
    {
        using var answer = await SendAsync(new(HttpMethod.Get, url + "/health"), within, ct);
        return
            answer.StatusCode is HttpStatusCode.OK or HttpStatusCode.ServiceUnavailable
            && await answer.Content.ReadFromJsonAsync(NodeJson.Default.NodeHealth, ct) is { Status: not null } health
            ? health
            : null;
    }

    /// <returns><see langword="null"/> if the node has no acceptor.</returns>
    public async Task<AcceptorAnswers?> ConsensusAsync(string url, AcceptorBatch batch, CancellationToken ct)
    {
        // Bytes instead of a JSON stream: with a known length, the request is sent in one write.
        using var answer = await SendAsync(
            new(HttpMethod.Post, url + "/consensus")
            {
                Content = new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(batch, ConsensusJson.Default.AcceptorBatch))
                {
                    Headers = { ContentType = new("application/json") },
                },
            },
            _askWithin,
            ct
        );
        if (answer.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed or HttpStatusCode.NotImplemented)
        {
            return null;
        }

        answer.EnsureSuccessStatusCode();
        var answers = JsonSerializer.Deserialize(await answer.Content.ReadAsByteArrayAsync(ct), ConsensusJson.Default.AcceptorAnswers);
        return answers?.Answers?.Count == batch.Requests.Count
            ? answers
            : throw new InvalidDataException("The node did not answer every message.");
    }

    /// <summary>Checks with the V-Stack API's HEAD whether the node has the object with that checksum.</summary>
    public async Task<bool> HasAsync(string url, string objectId, string checksum, CancellationToken ct)
    {
        using var answer = await SendAsync(new(HttpMethod.Head, $"{url}/chunk/{objectId}"), _askWithin, ct);
        return answer.IsSuccessStatusCode && ChunkHttp.ChecksumOf(answer) == checksum;
    }

    /// <summary>Stores an object durably. An existing object is not changed.</summary>
    public async Task PutAsync(string url, string objectId, ReadOnlyMemory<byte> bytes, string checksum, CancellationToken ct)
    {
        using var answer = await SendAsync(ChunkHttp.Put(new($"{url}/chunk/{objectId}"), bytes, checksum), _storeWithin, ct);
        if (answer.StatusCode is not (HttpStatusCode.Created or HttpStatusCode.OK))
        {
            throw new HttpRequestException($"The node answered {(int)answer.StatusCode} to a PUT.", null, answer.StatusCode);
        }
    }

    /// <summary>Deletes an object. Succeeds if it does not exist.</summary>
    public async Task DeleteAsync(string url, string objectId, CancellationToken ct)
    {
        using var answer = await SendAsync(new(HttpMethod.Delete, $"{url}/chunk/{objectId}"), _askWithin, ct);
        if (answer.StatusCode is not (HttpStatusCode.NotFound or HttpStatusCode.Gone))
        {
            answer.EnsureSuccessStatusCode();
        }
    }

    public void Dispose() => _http.Dispose();

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, TimeSpan within, CancellationToken ct)
    {
        using var sent = request;
        using var limited = ct.Within(within);
        return await _http.SendAsync(request, HttpCompletionOption.ResponseContentRead, limited.Token);
    }
}
