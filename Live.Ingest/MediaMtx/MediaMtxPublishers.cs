using System.Text;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.MediaMtx;

/// <param name="Type">Begins with the protocol, as in <c>srtConn</c> and <c>webRTCSession</c>.</param>
internal sealed record MediaMtxClient(string Type, Guid Id);

internal sealed record MediaMtxPath(MediaMtxClient? Source, MediaMtxClient[]? Readers);

internal sealed record MediaMtxPaths(MediaMtxPath[]? Items);

/// <summary>
/// Disconnects publishers through MediaMTX's API. One whose ingest was killed would go on sending, and never connect again.
/// </summary>
internal sealed partial class MediaMtxPublishers(
    IOptions<MediaMtxOptions> options,
    IOptions<IngestOptions> ingest,
    TimeProvider time,
    ILogger<MediaMtxPublishers> logger
) : BackgroundService
{
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            PooledConnectionLifetime = TimeSpan.FromMinutes(1),
            AllowAutoRedirect = false,
            UseProxy = false,
        }
    )
    {
        Timeout = TimeSpan.FromSeconds(5),
        MaxResponseContentBufferSize = 16 << 20,
    };

    private bool _isAvailable = true;

    public Task DisconnectAsync(MediaMtxClient publisher, CancellationToken ct)
    {
        var kind = publisher.Type.StartsWith("srt", StringComparison.Ordinal) ? "srtconns" : "webrtcsessions";
        return CallAsync(HttpMethod.Post, $"{kind}/kick/{publisher.Id}", ct);
    }

    public override void Dispose()
    {
        base.Dispose();
        _http.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (MediaMtxClient[] before = []; options.Value.Host.Length > 0; )
        {
            await Task.Delay(TimeSpan.FromSeconds(options.Value.CheckSeconds), time, stoppingToken);
            var paths = (await CallAsync(HttpMethod.Get, "paths/list?itemsPerPage=10000", stoppingToken))?.Items ?? [];
            MediaMtxClient[] unread = [.. paths.Where(path => path.Readers is []).Select(path => path.Source).OfType<MediaMtxClient>()];
            foreach (var publisher in unread.Intersect(before))
            {
                await DisconnectAsync(publisher, stoppingToken);
            }

            before = unread;
        }
    }

    private async Task<MediaMtxPaths?> CallAsync(HttpMethod method, string route, CancellationToken ct)
    {
        using HttpRequestMessage request = new(method, $"http://{options.Value.Host}:{options.Value.ApiPort}/v3/{route}");
        var account = $"ingest:{IngestCredential.MediaMtx.Of(ingest.Value.Secret)}";
        request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(account)));
        try
        {
            using var response = await _http.SendAsync(request, ct);
            if (method != HttpMethod.Get)
            {
                return null; // usually 404, because the publisher has left by itself
            }

            var paths = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync(MediaMtxJson.Default.MediaMtxPaths, ct);
            _isAvailable = true;
            return paths;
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

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "MediaMTX is unavailable: {Reason}")]
        public static partial void Unavailable(ILogger logger, string reason);
    }
}
