using System.Net;

namespace Live.Ingest.Sessions;

/// <summary>Calls Live.Api's /ingest routes when a client starts and ends. Nothing is asked in between, so Live.Api can restart.</summary>
internal sealed partial class LiveApiCallbacks(IOptions<IngestOptions> options, ILogger<LiveApiCallbacks> logger) : IDisposable
{
    // Each call has its own connection, because a replaced Live.Api has another IP address.
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            PooledConnectionLifetime = TimeSpan.Zero,
            AllowAutoRedirect = false,
            UseProxy = false,
        }
    )
    {
        BaseAddress = new($"http://{options.Value.LiveApi}/ingest/"),
        Timeout = TimeSpan.FromSeconds(options.Value.CallbackTimeoutSeconds),
        MaxResponseContentBufferSize = 64 << 10,
    };

    /// <returns>Whether Live.Api responded with 2xx in time.</returns>
    public Task<bool> AllowsAsync(StreamClaim claim, CancellationToken ct) => PostAsync(claim.Publishes ? "publish" : "play", claim, ct);

    public Task ReportDoneAsync(StreamClaim claim) =>
        PostAsync(claim.Publishes ? "publish-done" : "play-done", claim, CancellationToken.None);

    public void Dispose() => _http.Dispose();

    private async Task<bool> PostAsync(string route, StreamClaim claim, CancellationToken ct)
    {
        using FormUrlEncodedContent form = new([
            new("app", StreamClaim.Application),
            new("call", route.Replace('-', '_')),
            new("name", claim.Name),
            new("key", claim.Key),
        ]);
        if (IPAddress.TryParse(options.Value.AdvertisedHost, out var host))
        {
            form.Headers.Add("Ingest-Address", new IPEndPoint(host, options.Value.Port).ToString());
        }

        try
        {
            using var response = await _http.PostAsync(route, form, ct);
            return response.IsSuccessStatusCode;
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            ct.ThrowIfCancellationRequested();
            Log.Unavailable(logger, route, exception.Message);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Live.Api is unavailable for the callback {Route}: {Reason}")]
        public static partial void Unavailable(ILogger logger, string route, string reason);
    }
}
