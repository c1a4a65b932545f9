using System.Threading.Channels;

namespace Storage.Metadata.Batching;

/// <param name="MaxWeight">The item that reaches this weight is the last of its batch.</param>
/// <param name="Linger">How long a batch can wait for up to eight expected callers. For more, it waits in proportion.</param>
/// <param name="AlwaysLingers">Whether every batch waits that long unless it is full. For callers that are in no hurry.</param>
/// <param name="HalvedFrom">A batch of this many items is worked on in two concurrent halves. For work that uses only one core.</param>
internal sealed record BatchLimits(
    int MaxItems,
    int MaxWeight = int.MaxValue,
    TimeSpan Linger = default,
    bool AlwaysLingers = false,
    int HalvedFrom = int.MaxValue
);

/// <summary>
/// Combines concurrent calls into batches that share a round trip and an fsync. One batch runs at a time, and the next fills up meanwhile.
/// With <see cref="BatchLimits.Linger"/>, it waits for as many items as were present when the last one ended, so that callers which commit
/// one chunk after the other stay together. That number falls by at most a quarter with each batch, so that callers which were late once
/// are waited for again. A lone caller waits a few times after others have left, and then no more.
/// </summary>
internal sealed class Batcher<TItem, TResult> : IAsyncDisposable
{
    private const int MaxWaiting = 4096;
    private const double CallersPerLinger = 8;

    private readonly Channel<Waiting> _waiting = Channel.CreateBounded<Waiting>(MaxWaiting);
    private readonly CancellationTokenSource _stop = new();
    private readonly BatchLimits _bounds;
    private readonly TimeProvider _time;
    private readonly Func<IReadOnlyList<TItem>, CancellationToken, Task<IReadOnlyList<TResult>>> _work;
    private readonly Func<Exception, bool> _isOfOne;
    private readonly Func<TItem, int> _weightOf;
    private readonly Task _working;
    private int _expected;

    /// <param name="work">Returns results in the order of the items. Its token is the service's, not a caller's.</param>
    /// <param name="isOfOne">
    /// Whether one item can have caused a failure. Each item is then retried alone, so that the others can succeed. That includes the
    /// items of a half that did not fail.
    /// </param>
    /// <param name="weightOf">See <see cref="BatchLimits.MaxWeight"/>.</param>
    public Batcher(
        BatchLimits bounds,
        TimeProvider time,
        Func<IReadOnlyList<TItem>, CancellationToken, Task<IReadOnlyList<TResult>>> work,
        Func<Exception, bool>? isOfOne = null,
        Func<TItem, int>? weightOf = null
    )
    {
        (_bounds, _time, _work) = (bounds, time, work);
        (_isOfOne, _weightOf) = (isOfOne ?? (static _ => false), weightOf ?? (static _ => 0));
        // A request can be the first to need a batcher. All later batches would be added to that request's trace.
        using (ExecutionContext.SuppressFlow())
        {
            _working = Task.Run(WorkAsync, CancellationToken.None);
        }
    }

    /// <summary>Throws what the work throws. If the caller cancels, the item may still be processed.</summary>
    public async Task<TResult> DoAsync(TItem item, CancellationToken ct)
    {
        Waiting waiting = new(item);
        await _waiting.Writer.WriteAsync(waiting, ct);
        return await waiting.Result.Task.WaitAsync(ct);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _working;
        _stop.Dispose();
    }

    private async Task WorkAsync()
    {
        try
        {
            while (await _waiting.Reader.WaitToReadAsync(_stop.Token))
            {
                await WorkAsync(await GatherAsync());
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The service is stopping. Waiting callers have tokens of their own.
        }
    }

    private async Task<List<Waiting>> GatherAsync()
    {
        List<Waiting> batch = [];
        Task? lingered = null;
        var weight = 0;
        while (batch.Count < _bounds.MaxItems && weight < _bounds.MaxWeight)
        {
            if (_waiting.Reader.TryRead(out var next))
            {
                batch.Add(next);
                weight += _weightOf(next.Item);
            }
            else if ((batch.Count >= _expected && !_bounds.AlwaysLingers) || lingered is { IsCompleted: true })
            {
                break;
            }
            else
            {
                var lingers = _bounds.AlwaysLingers ? 1 : Math.Max(1, Math.Min(_expected, _bounds.MaxItems) / CallersPerLinger);
                lingered ??= Task.Delay(lingers * _bounds.Linger, _time, _stop.Token);
                await Task.WhenAny(_waiting.Reader.WaitToReadAsync(_stop.Token).AsTask(), lingered);
            }
        }

        return batch;
    }

    private async Task WorkAsync(List<Waiting> batch)
    {
        try
        {
            var results = await ResultsAsync([.. batch.Select(waiting => waiting.Item)]);
            // Counted before the callers get their results, because they could return immediately and count twice.
            _expected = _bounds.Linger > TimeSpan.Zero ? Math.Max(batch.Count + _waiting.Reader.Count, _expected * 3 / 4) : 0;
            for (var i = 0; i < batch.Count; i++)
            {
                batch[i].Result.TrySetResult(results[i]);
            }
        }
        catch (Exception exception) when (batch.Count > 1 && _isOfOne(exception))
        {
            foreach (var waiting in batch)
            {
                await WorkAsync([waiting]);
            }
        }
        catch (Exception exception) // callers must learn of any failure
        {
            foreach (var waiting in batch)
            {
                waiting.Result.TrySetException(exception);
            }
        }
    }

    private async Task<IReadOnlyList<TResult>> ResultsAsync(TItem[] items)
    {
        if (items.Length < _bounds.HalvedFrom)
        {
            return await _work(items, _stop.Token);
        }

        var halves = await Task.WhenAll(items.Chunk((items.Length + 1) / 2).Select(half => _work(half, _stop.Token)));
        return [.. halves.SelectMany(half => half)];
    }

    private sealed record Waiting(TItem Item)
    {
        public TaskCompletionSource<TResult> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
