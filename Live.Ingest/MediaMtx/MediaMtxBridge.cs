using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Live.Ingest.Rtmp;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.MediaMtx;

/// <summary>
/// Reads a broadcast from MediaMTX and pushes it, with the broadcaster's key, to this ingest's own RTMP port. So every rule and limit for
/// publishers applies to SRT and WHIP too.
/// </summary>
internal sealed partial class MediaMtxBridge(
    MediaMtxPublishers publishers,
    IOptions<MediaMtxOptions> options,
    IOptions<IngestOptions> ingest,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<MediaMtxBridge> logger
) : IHostedService
{
    private static readonly TimeSpan _retryDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan _replacedEndsWithin = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly List<(string Name, Task Run)> _running = [];

    /// <returns>Whether the ingest has admitted the broadcaster.</returns>
    public async Task<bool> TryStartAsync(MediaMtxClient publisher, string name, string key, CancellationToken ct)
    {
        var address = ingest.Value.Address is "" or "0.0.0.0" or "::" ? IPAddress.Loopback : IPAddress.Parse(ingest.Value.Address);
        Uri url = new($"rtmp://{new IPEndPoint(address, ingest.Value.Port)}/live");
        var path = $"{name}?key={Uri.EscapeDataString(key)}&backlog=1"; // SRT's handshake waits for the decision, by default for only 3 s
        if (await OpenAsync(url, own => own.PublishAsync(url, path, ct), ct) is not { } admitted)
        {
            return false;
        }

        Task replaced;
        lock (_gate)
        {
            _running.RemoveAll(bridge => bridge.Run.IsCompleted);
            replaced = Task.WhenAll(_running.Where(bridge => bridge.Name == name).Select(bridge => bridge.Run));
        }

        // MediaMTX refuses this publisher while it has the silent one that the ingest has just replaced.
        await replaced.WaitAsync(_replacedEndsWithin, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_gate)
        {
            _running.Add((name, RunAsync(admitted, publisher, name, lifetime.ApplicationStopping)));
        }

        return true;
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.WhenAll(_running.Select(bridge => bridge.Run));
        }
    }

    private async Task RunAsync(RtmpCaller own, MediaMtxClient publisher, string name, CancellationToken ct)
    {
        try
        {
            await own.SendAllAsync(ReadAsync(name, ct), ct);
        }
        catch (Exception exception) when (RtmpCaller.IsFailure(exception))
        {
            Log.Ended(logger, name, publisher.Type, exception.Message);
        }
        finally
        {
            own.Dispose();
            await publishers.DisconnectAsync(publisher, ct);
        }
    }

    /// <summary>MediaMTX has the path only once media has arrived. The ingest's idle timeout ends the wait for it.</summary>
    private async IAsyncEnumerable<RtmpMessage> ReadAsync(string name, [EnumeratorCancellation] CancellationToken ct)
    {
        Uri url = new($"rtmp://{options.Value.Host}:{options.Value.RtmpPort}/live");
        var path = $"{name}?user=ingest&pass={IngestCredential.MediaMtx.Of(ingest.Value.Secret)}";
        InBandParameters parameters = new();
        for (var hasBegun = false; !hasBegun; )
        {
            await Task.Delay(_retryDelay, time, ct);
            using var source = await OpenAsync(url, caller => caller.PlayAsync(url, path, ct), ct);
            while (source is not null && await NextAsync(source, ct) is { } message)
            {
                hasBegun |= message.Type is RtmpType.Audio or RtmpType.Video;
                foreach (var tag in message.Type is RtmpType.Audio or RtmpType.Video or RtmpType.Data ? parameters.Apply(message) : [])
                {
                    yield return tag;
                }
            }
        }
    }

    private static async Task<RtmpMessage?> NextAsync(RtmpCaller source, CancellationToken ct)
    {
        try
        {
            return await source.ReadAsync(ct);
        }
        catch (IOException)
        {
            return null; // MediaMTX ends a broadcast by closing the connection
        }
    }

    /// <returns><see langword="null"/> if the server refuses or is unavailable.</returns>
    private async Task<RtmpCaller?> OpenAsync(Uri url, Func<RtmpCaller, Task> start, CancellationToken ct)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        RtmpCaller? caller = null;
        try
        {
            await socket.ConnectAsync(url.IdnHost, url.Port, ct);
            await start(caller = new(new NetworkStream(socket, ownsSocket: true), (int)ingest.Value.MaxMessageBytes));
            return caller;
        }
        catch (Exception exception) when (RtmpCaller.IsFailure(exception))
        {
            caller?.Dispose();
            socket.Dispose();
            return null;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Stream {StreamId}: the push over {Protocol} was interrupted. {Reason}")]
        public static partial void Ended(ILogger logger, string streamId, string protocol, string reason);
    }
}
