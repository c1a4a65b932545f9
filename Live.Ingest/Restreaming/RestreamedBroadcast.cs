using Lifecycle.Contracts.Live;
using Live.Ingest.Relay;
using Live.Ingest.Rtmp;

namespace Live.Ingest.Restreaming;

/// <summary>Passes one publisher's tags to the targets that Live.Api names. While Live.Api is unavailable, they stay as they are.</summary>
internal sealed class RestreamedBroadcast : IAsyncDisposable
{
    private readonly StreamHeaders _headers = new();
    private readonly CodecWarning _warning = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;
    private volatile RestreamPush[] _pushes = [];

    public RestreamedBroadcast(string streamId, Restreamer restreamer) => _running = RunAsync(streamId, restreamer, _stop.Token);

    /// <summary>Never waits. Only the publisher's session calls it.</summary>
    public void Forward(RtmpMessage tag)
    {
        _headers.Observe(tag);
        _warning.Observe(tag);
        foreach (var push in _pushes)
        {
            push.Backlog?.Add(tag, _headers);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_stop.CancelAsync(), _running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task RunAsync(string streamId, Restreamer restreamer, CancellationToken ct)
    {
        RestreamReport[] ended = [];
        try
        {
            while (true)
            {
                RestreamReport[] reports = [.. ended, .. _pushes.Select(push => _warning.AddTo(push.Report))];
                if (await restreamer.SyncAsync(new(streamId, reports), ct) is { } orders)
                {
                    ended = await EndOthersAsync(orders);
                    _pushes = [.. _pushes, .. orders.Except(_pushes.Select(push => push.Order)).Select(restreamer.Push)];
                }

                await restreamer.PauseAsync(ct);
            }
        }
        finally
        {
            ended = [.. ended, .. await EndOthersAsync([])];
            if (ended.Length > 0)
            {
                await restreamer.SyncAsync(new(streamId, ended), CancellationToken.None);
            }
        }
    }

    /// <returns>The last reports of the targets that are no longer wanted.</returns>
    private async Task<RestreamReport[]> EndOthersAsync(RestreamOrder[] wanted)
    {
        var others = Array.FindAll(_pushes, push => !wanted.Contains(push.Order));
        var reports = Array.ConvertAll(others, push => push.Report with { Status = RestreamStatuses.Idle });
        _pushes = [.. _pushes.Except(others)];
        await Task.WhenAll(others.Select(push => push.DisposeAsync().AsTask()));
        return [.. reports.ExceptBy(wanted.Select(order => order.Id), report => report.Id)];
    }
}
