using System.Diagnostics;
using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;
using Storage.Metadata.Batching;

namespace Storage.Tests.Metadata;

/// <summary>Tests which calls share a batch. The clock stands still, so a batch that lingers waits until the test moves it.</summary>
public sealed class BatcherTests : IAsyncDisposable
{
    private static readonly TimeSpan _linger = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    private readonly Clock _time = new();
    private readonly Channel<IReadOnlyList<int>> _begun = Channel.CreateUnbounded<IReadOnlyList<int>>();
    private readonly SemaphoreSlim _ends = new(0);
    private readonly Batcher<int, int> _batcher;
    private Task[] _waiting = [];

    public BatcherTests() => _batcher = new(new(MaxItems: 8, Linger: _linger), _time, EchoAsync);

    [Fact]
    public async Task A_lone_caller_never_waits()
    {
        _ends.Release(1000);
        for (var i = 0; i < 1000; i++)
        {
            Assert.Equal(i, await _batcher.DoAsync(i, Ct).WaitAsync(_within, Ct));
        }
    }

    [Fact]
    public async Task Callers_that_arrived_during_a_batch_wait_for_its_caller_to_return()
    {
        await OneAnsweredAndTwoWaitingAsync();
        _ = _batcher.DoAsync(4, Ct);

        Assert.Equal([2, 3, 4], await NextBatchAsync());
    }

    [Fact]
    public async Task A_caller_that_does_not_return_delays_only_one_batch()
    {
        await OneAnsweredAndTwoWaitingAsync();
        Assert.Equal([2, 3], await AfterLingerAsync());

        _ends.Release(2);
        await Task.WhenAll(_waiting).WaitAsync(_within, Ct);
        await Task.WhenAll(_batcher.DoAsync(5, Ct), _batcher.DoAsync(6, Ct)).WaitAsync(_within, Ct);
        Assert.Equal([5, 6], await NextBatchAsync());
    }

    [Fact]
    public async Task Callers_that_were_late_once_are_waited_for_again()
    {
        _ = _batcher.DoAsync(0, Ct);
        await NextBatchAsync();
        _waiting = [.. Enumerable.Range(1, 8).Select(item => _batcher.DoAsync(item, Ct))];
        _ends.Release(100);
        await Task.WhenAll(_waiting).WaitAsync(_within, Ct);
        await NextBatchAsync();
        var alone = _batcher.DoAsync(9, Ct);
        Assert.Equal([9], await AfterLingerAsync());
        await alone;

        var timers = _time.Timers;
        _ = _batcher.DoAsync(10, Ct);
        await Poll.UntilAsync(() => _time.Timers, now => now > timers, _within, "a batch that lingers");
        _waiting = [.. Enumerable.Range(11, 5).Select(item => _batcher.DoAsync(item, Ct))];

        Assert.Equal([10, 11, 12, 13, 14, 15], await NextBatchAsync());
    }

    [Fact]
    public async Task The_halves_of_a_large_batch_run_together_and_each_caller_gets_its_own_result()
    {
        await using Batcher<int, int> batcher = new(
            new(MaxItems: 5, Linger: _linger, AlwaysLingers: true, HalvedFrom: 5),
            _time,
            EchoAsync
        );
        var calls = Task.WhenAll(Enumerable.Range(0, 5).Select(item => batcher.DoAsync(item, Ct)));

        Assert.Equal([0, 1, 2], await NextBatchAsync());
        Assert.Equal([3, 4], await NextBatchAsync());
        _ends.Release(2);
        Assert.Equal(Enumerable.Range(0, 5), await calls.WaitAsync(_within, Ct));
    }

    [Fact]
    public async Task Batches_do_not_belong_to_the_trace_of_the_request_that_created_the_batcher()
    {
        using var request = new Activity("request").Start();
        await using Batcher<int, Activity?> batcher = new(new(MaxItems: 1), _time, (_, _) =>
            Task.FromResult<IReadOnlyList<Activity?>>([Activity.Current])
        );

        Assert.Null(await batcher.DoAsync(1, Ct));
    }

    public async ValueTask DisposeAsync()
    {
        await _batcher.DisposeAsync();
        _ends.Dispose();
    }

    private async Task<IReadOnlyList<int>> EchoAsync(IReadOnlyList<int> items, CancellationToken ct)
    {
        _begun.Writer.TryWrite(items);
        await _ends.WaitAsync(ct);
        return items;
    }

    private async Task OneAnsweredAndTwoWaitingAsync()
    {
        var first = _batcher.DoAsync(1, Ct);
        Assert.Equal([1], await NextBatchAsync());
        _waiting = [_batcher.DoAsync(2, Ct), _batcher.DoAsync(3, Ct)];
        _ends.Release();
        await first;
    }

    private async Task<IReadOnlyList<int>> AfterLingerAsync()
    {
        var next = NextBatchAsync();
        await Poll.UntilAsync(
            () =>
            {
                _time.Advance(_linger);
                return next.IsCompleted;
            },
            isBegun => isBegun,
            _within,
            "the batch"
        );
        return await next;
    }

    private Task<IReadOnlyList<int>> NextBatchAsync() => _begun.Reader.ReadAsync(Ct).AsTask().WaitAsync(_within, Ct);

    private sealed class Clock : FakeTimeProvider
    {
        private int _timers;

        public int Timers => Volatile.Read(ref _timers);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Increment(ref _timers);
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
