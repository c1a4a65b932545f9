using Lifecycle.Contracts.Live;

namespace Live.Ingest.Restreaming;

/// <summary>Keeps one target connected until it is disposed of. No failure leaves this class.</summary>
internal sealed class RestreamPush : IAsyncDisposable
{
    private const int MaxDoublings = 5;
    private const string TooSlow = "The server receives more slowly than the broadcast is sent. Lower the bit rate.";

    private static readonly TimeSpan _flushTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Some servers accept any key and disconnect soon after, so only a connection that lasts resets the delay.</summary>
    private static readonly TimeSpan _stableAfter = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _abort = new();
    private readonly Task _running;
    private volatile RestreamBacklog? _backlog;
    private volatile string? _error;

    public RestreamPush(RestreamOrder order, RestreamConnector connector, RestreamOptions options, TimeProvider time)
    {
        Order = order;
        _running = RunAsync(connector, options, time);
    }

    public RestreamOrder Order { get; }

    /// <summary><see langword="null"/> while the target is not connected.</summary>
    public RestreamBacklog? Backlog => _backlog;

    public RestreamReport Report =>
        (_backlog, _error) switch
        {
            ({ HasOverflowed: true }, _) => new(Order.Id, RestreamStatuses.Retrying, TooSlow),
            ({ HasBegun: true }, _) => new(Order.Id, RestreamStatuses.Live, null),
            (_, { } error) => new(Order.Id, RestreamStatuses.Retrying, error),
            _ => new(Order.Id, RestreamStatuses.Connecting, null),
        };

    /// <summary>Sends what is queued, and ends the stream at the target.</summary>
    public async ValueTask DisposeAsync()
    {
        _abort.CancelAfter(_flushTimeout);
        await Task.WhenAll(_stop.CancelAsync(), _running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        _abort.Dispose();
    }

    private async Task RunAsync(RestreamConnector connector, RestreamOptions options, TimeProvider time)
    {
        for (var doublings = 0; ; doublings = Math.Min(doublings + 1, MaxDoublings))
        {
            var began = time.GetTimestamp();
            RestreamBacklog backlog = new(options.MaxBacklogBytes);
            try
            {
                using var target = await connector.PublishAsync(Order, _stop.Token);
                await using var completion = _stop.Token.Register(backlog.Complete);
                _backlog = backlog;
                await target.SendAllAsync(backlog.ReadAllAsync(_abort.Token), _abort.Token);
            }
            catch (Exception exception)
            {
                _error = RestreamConnector.Explain(exception);
            }

            (_error, _backlog) = (backlog.HasOverflowed ? TooSlow : _error, null);
            doublings = time.GetElapsedTime(began) > _stableAfter ? 0 : doublings;
            await Task.Delay(TimeSpan.FromSeconds(options.RetrySeconds * (1 << doublings)), time, _stop.Token);
        }
    }
}
