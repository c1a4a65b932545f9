namespace Smart.Client.Network;

/// <summary>
/// Pings every watched node every few seconds. The nodes come from manifests and, so that an idle client has scores too, from the metadata
/// service.
/// </summary>
public sealed partial class NetworkMonitor(
    WatchedNodes nodes,
    NodeConnections connections,
    MetadataClient metadata,
    IOptions<SmartClientOptions> options,
    TimeProvider time,
    ILogger<NetworkMonitor> logger
) : BackgroundService
{
    /// <summary>Timeout of one ping.</summary>
    private static readonly TimeSpan _pingWithin = TimeSpan.FromSeconds(2);

    private const int ConcurrentPings = 16;

    /// <summary>The interval while the nodes are resting. A node that answers is still healthy at the next ping.</summary>
    private static readonly TimeSpan _restingEvery = TimeSpan.FromSeconds(9);

    private static readonly TimeSpan _listEvery = TimeSpan.FromSeconds(15);

    private readonly ChangeSignal _found = new();

    /// <summary>Watches the manifest's nodes. New ones are pinged immediately.</summary>
    public void Watch(ChunkManifest manifest) =>
        Watch(manifest.Chunks.SelectMany(chunk => chunk.Replicas.Concat(chunk.Fragments.Select(fragment => fragment.NodeUrl))).Distinct());

    public Task PingAllAsync(CancellationToken ct) =>
        Parallel.ForEachAsync(
            nodes.Nodes,
            new ParallelOptions { MaxDegreeOfParallelism = ConcurrentPings, CancellationToken = ct },
            PingAsync
        );

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(PingOnAsync(stoppingToken), ReadListOnAsync(stoppingToken));

    private async Task PingOnAsync(CancellationToken ct)
    {
        var every = TimeSpan.FromSeconds(options.Value.PingSeconds);
        while (true)
        {
            var found = _found.Next; // read before the pings, so that nodes added meanwhile are pinged immediately
            var started = time.GetTimestamp();
            await PingAllAsync(ct);
            nodes.Forget();
            var rest = (nodes.AreResting && every < _restingEvery ? _restingEvery : every) - time.GetElapsedTime(started);
            if (rest > TimeSpan.Zero)
            {
                await ChangeSignal.WaitAsync(found, rest, time, ct);
            }
        }
    }

    /// <summary>Runs separately from the pings, so that a hanging metadata service does not make nodes unhealthy.</summary>
    private async Task ReadListOnAsync(CancellationToken ct)
    {
        using PeriodicTimer timer = new(_listEvery, time);
        do
        {
            await ReadListAsync(ct);
        } while (await timer.WaitForNextTickAsync(ct));
    }

    private async Task ReadListAsync(CancellationToken ct)
    {
        try
        {
            Watch((await metadata.HealthyNodesAsync(ct)).Select(node => node.NodeUrl));
        }
        catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
        {
            Log.NoList(logger, exception.Message);
        }
    }

    private void Watch(IEnumerable<string> nodeUrls)
    {
        if (nodes.Watch(nodeUrls))
        {
            _found.Set();
        }
    }

    private async ValueTask PingAsync(NodeRecord node, CancellationToken ct)
    {
        using CancellationTokenSource late = new(_pingWithin, time);
        using var within = CancellationTokenSource.CreateLinkedTokenSource(ct, late.Token);
        var started = time.GetTimestamp();
        try
        {
            using HttpRequestMessage request = new(HttpMethod.Head, $"{node.NodeUrl.TrimEnd('/')}/ping");
            using var response = await connections.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, within.Token);
            if (response.IsSuccessStatusCode)
            {
                node.PingAnswered(time.GetElapsedTime(started).TotalMilliseconds);
                return;
            }
        }
        catch (Exception exception) when (exception is InvalidOperationException || ChunkHttp.IsFailure(exception, ct))
        {
            Log.NoAnswer(logger, node.NodeUrl, exception.Message);
        }

        node.PingFailed();
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Debug, "The list of nodes could not be read: {Reason}")]
        public static partial void NoList(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Debug, "{NodeUrl} did not answer a ping: {Reason}")]
        public static partial void NoAnswer(ILogger logger, string nodeUrl, string reason);
    }
}
