using VideoPlatform.ServiceDefaults;

namespace Live.Ingest;

/// <summary>Creates clients for Live.Api's /ingest routes.</summary>
internal static class LiveApiClient
{
    /// <summary>Each call has its own connection, because a replaced Live.Api has another IP address.</summary>
    public static HttpClient Create(IngestOptions options, IngestCredential credential, TimeSpan timeout) =>
        new(
            new SocketsHttpHandler
            {
                PooledConnectionLifetime = TimeSpan.Zero,
                AllowAutoRedirect = false,
                UseProxy = false,
            }
        )
        {
            BaseAddress = new($"http://{options.LiveApi}/ingest/"),
            DefaultRequestHeaders = { { IngestCredential.Header, credential.Of(options.Secret) } },
            Timeout = timeout,
            MaxResponseContentBufferSize = 64 << 10,
        };
}
