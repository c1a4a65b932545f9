using Lifecycle.Contracts.Live;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.Restreaming;

/// <summary>Starts the restreams of broadcasts, and exchanges their statuses for their targets with Live.Api.</summary>
internal sealed partial class Restreamer(
    RestreamConnector connector,
    IOptions<RestreamOptions> options,
    IOptions<IngestOptions> ingest,
    TimeProvider time,
    ILogger<Restreamer> logger
) : IDisposable
{
    private readonly HttpClient _http = LiveApiClient.Create(ingest.Value, IngestCredential.Restreams, TimeSpan.FromSeconds(4));
    private bool _isAvailable = true;

    /// <returns><see langword="null"/> without <see cref="IngestOptions.Secret"/>, because Live.Api would name no targets.</returns>
    public RestreamedBroadcast? Start(string streamId) => ingest.Value.Secret.Length > 0 ? new(streamId, this) : null;

    public RestreamPush Push(RestreamOrder order) => new(order, connector, options.Value, time);

    public Task PauseAsync(CancellationToken ct) => Task.Delay(TimeSpan.FromSeconds(options.Value.SyncSeconds), time, ct);

    /// <returns>The broadcast's targets, or <see langword="null"/> if Live.Api is unavailable.</returns>
    public async Task<RestreamOrder[]?> SyncAsync(RestreamCall call, CancellationToken ct)
    {
        try
        {
            var json = RestreamCallJson.Default;
            using var response = await _http.PostAsJsonAsync("restreams", call, json.RestreamCall, ct);
            var orders = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync(json.RestreamOrderArray, ct);
            _isAvailable = true;
            return orders;
        }
        catch (Exception exception) when (exception.IsFailedCall())
        {
            if (!ct.IsCancellationRequested && Interlocked.Exchange(ref _isAvailable, false))
            {
                Log.Unavailable(logger, exception.Message);
            }

            return null;
        }
    }

    public void Dispose() => _http.Dispose();

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Restream targets are unknown, because Live.Api is unavailable or Ingest:Secret wrong: {Reason}")]
        public static partial void Unavailable(ILogger logger, string reason);
    }
}
