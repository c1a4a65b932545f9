using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Storage.Protocol.Chunks;

namespace Storage.Node.Registration;

/// <summary>
/// Registers this node with the metadata service and sends heartbeats. Without them the node serves requests, but is not found.
/// </summary>
public sealed partial class NodeRegistration(
    NodeStore store,
    IOptions<NodeOptions> options,
    IServer server,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<NodeRegistration> logger
) : BackgroundService
{
    private const string Version = "1.0.0";

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(4);

    private readonly NodeOptions _options = options.Value;
    private bool _isKnown;
    private bool _isFailing;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (_options.MetadataServiceUrl?.TrimEnd('/') is not { Length: > 0 } url)
        {
            return;
        }

        var metadata = MetadataClient.At(url, _within, _options.Credential);
        await ListeningAsync(stoppingToken);
        while (true)
        {
            try
            {
                await TellAsync(metadata, url, stoppingToken);
                _isFailing = false;
            }
            catch (Exception exception) when (ChunkHttp.IsFailure(exception, stoppingToken))
            {
                if (!_isFailing)
                {
                    Log.Unreachable(logger, url, exception.Message);
                }

                _isFailing = true;
            }

            await Task.Delay(UntilNextBeat(time.GetUtcNow(), TimeSpan.FromSeconds(_options.HeartbeatSeconds)), time, stoppingToken);
        }
    }

    /// <summary>
    /// Heartbeats are sent when the clock shows a multiple of their interval, so that the metadata service can record those of all nodes
    /// together.
    /// </summary>
    internal static TimeSpan UntilNextBeat(DateTimeOffset now, TimeSpan interval)
    {
        var early = interval.Ticks / 50; // a timer that ends this much too soon causes no second heartbeat
        return new(interval.Ticks + early - ((now.UtcTicks + early) % interval.Ticks));
    }

    private async Task TellAsync(MetadataClient metadata, string url, CancellationToken ct)
    {
        var (nodeId, nodeUrl) = (store.Identity.NodeId, Url());
        if (!_isKnown)
        {
            await metadata.RegisterAsync(new(nodeUrl, nodeId, Version, store.Identity.AcceptorId), ct);
            _isKnown = true;
            Log.Registered(logger, nodeId, nodeUrl, url);
        }

        var used = Math.Round(Math.Clamp(store.Log.UsedPercent(), 0, 100), 2);
        _isKnown = await metadata.HeartbeatAsync(nodeId, new(used, store.Log.ChunkCount, nodeUrl), ct);
        if (!_isKnown)
        {
            Log.Forgotten(logger, url);
        }
    }

    private Task ListeningAsync(CancellationToken ct)
    {
        TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);
        lifetime.ApplicationStarted.Register(() => started.TrySetResult());
        return started.Task.WaitAsync(ct);
    }

    private string Url() =>
        (_options.NodeUrl ?? server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.First())
            .Replace("//[::]", "//localhost")
            .Replace("//0.0.0.0", "//localhost")
            .TrimEnd('/');

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Registered as {NodeId} at {NodeUrl} with {Metadata}")]
        public static partial void Registered(ILogger logger, string nodeId, string nodeUrl, string metadata);

        [LoggerMessage(LogLevel.Warning, "{Metadata} no longer knows this node, which registers again")]
        public static partial void Forgotten(ILogger logger, string metadata);

        [LoggerMessage(LogLevel.Warning, "{Metadata} is unavailable, registration will be retried: {Reason}")]
        public static partial void Unreachable(ILogger logger, string metadata, string reason);
    }
}
