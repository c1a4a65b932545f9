namespace VideoPlatform.Management;

/// <summary>An answer of server-sent events.</summary>
public sealed class EventStream(HttpResponse response, TimeProvider time) : IDisposable
{
    /// <summary>Interval of comment lines, which detect disconnected clients and keep proxies from closing an idle stream.</summary>
    private static readonly TimeSpan _pulse = TimeSpan.FromSeconds(15);

    private readonly SemaphoreSlim _writing = new(1);

    /// <summary>Sends events until there are no more, the client disconnects, or <paramref name="stopping"/> is cancelled.</summary>
    /// <param name="events">Each as it is sent, with its empty line.</param>
    public async Task RunAsync(IAsyncEnumerable<string> events, CancellationToken stopping, CancellationToken ct)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(ct, stopping);
        response.ContentType = "text/event-stream";
        response.Headers.CacheControl = "no-store";
        response.Headers["X-Accel-Buffering"] = "no";
        var pulsing = PulseAsync(ended.Token);
        try
        {
            await foreach (var text in events.WithCancellation(ended.Token))
            {
                await WriteAsync(text, ended.Token);
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException or IOException)
        {
            // The client disconnected or does not read, or the server is stopping. EventSource reconnects by itself.
        }
        finally
        {
            await ended.CancelAsync();
            await pulsing;
        }
    }

    public void Dispose() => _writing.Dispose();

    private async Task PulseAsync(CancellationToken ct)
    {
        using PeriodicTimer timer = new(_pulse, time);
        try
        {
            while (await timer.WaitForNextTickAsync(ct))
            {
                await WriteAsync(":\n\n", ct);
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException or IOException)
        {
            // The stream has ended. After a disconnect, reading the events ends too.
        }
    }

    private async Task WriteAsync(string text, CancellationToken ct)
    {
        await _writing.WaitAsync(ct);
        try
        {
            await response.WriteAsync(text, ct);
            await response.Body.FlushAsync(ct);
        }
        finally
        {
            _writing.Release();
        }
    }
}
