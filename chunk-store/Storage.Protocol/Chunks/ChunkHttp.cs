using System.Text.Json;

namespace Storage.Protocol.Chunks;

/// <summary>HTTP for nodes. They are not trusted, so redirects are not followed and excess data is not read.</summary>
public static class ChunkHttp
{
    /// <param name="credential">The credential that nodes require for writes, or <see langword="null"/> to send none.</param>
    public static HttpClient Create(string? credential = null)
    {
        SocketsHttpHandler sockets = new()
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
            ConnectTimeout = TimeSpan.FromSeconds(2),
            MaxConnectionsPerServer = 64,
            MaxResponseDrainSize = 0, // excess data is not read, not even to keep the connection
            MaxResponseHeadersLength = 16, // KiB
            PooledConnectionIdleTimeout = TimeSpan.FromSeconds(60),
            PooledConnectionLifetime = TimeSpan.FromMinutes(10), // so that DNS changes are noticed
        };
        SocketFailures connections = new(sockets);
        return new(credential is null ? connections : new ChunkCredential(credential, connections))
        {
            Timeout = Timeout.InfiniteTimeSpan, // reader and writer set a timeout for each attempt
        };
    }

    public static HttpRequestMessage Put(Uri address, ReadOnlyMemory<byte> bytes, string checksum) =>
        new(HttpMethod.Put, address)
        {
            Headers = { { "X-Chunk-Checksum", checksum } },
            Content = new ReadOnlyMemoryContent(bytes) { Headers = { ContentType = new("application/octet-stream") } },
        };

    /// <summary>Returns the checksum in a node's ETag. The V-Stack API's ETag has no quotes, so the typed headers reject it.</summary>
    public static string? ChecksumOf(HttpResponseMessage response) =>
        response.Headers.NonValidated.TryGetValues("ETag", out var tags) && Checksum.TryParse(tags.ToString().Trim('"'), out var hex)
            ? hex
            : null;

    /// <summary>Whether a call failed because the service did not answer in time, or gave an invalid answer.</summary>
    /// <param name="ct">The caller's token, whose cancellation is no failure.</param>
    public static bool IsFailure(Exception exception, CancellationToken ct) =>
        exception is HttpRequestException or IOException or JsonException or InvalidDataException
        || (exception is OperationCanceledException && !ct.IsCancellationRequested);
}
