namespace Lifecycle.Store.Playback;

/// <summary>The last result of a query that many requests share.</summary>
internal sealed class CachedRead<T>(TimeProvider time)
{
    private static readonly TimeSpan _readWithin = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private Task<T>? _reading;

    public Result? Last { get; set; }

    /// <summary>Starts a read, or joins the running one. While the database is unavailable, the last result counts.</summary>
    /// <param name="minInterval">The time that must pass between two reads.</param>
    /// <param name="kept">Gets the reason why the last result was kept.</param>
    /// <exception cref="TimeoutException">The database is unavailable, and there is no last result.</exception>
    public Task<T> RefreshAsync(Func<CancellationToken, Task<T>> read, TimeSpan minInterval, Action<string> kept, CancellationToken ct)
    {
        lock (_gate)
        {
            if (_reading is not { IsCompleted: false })
            {
                _reading = Task.Run(() => ReadAsync(read, minInterval, kept), CancellationToken.None); // it outlives the first request
            }

            return _reading.WaitAsync(ct);
        }
    }

    private async Task<T> ReadAsync(Func<CancellationToken, Task<T>> read, TimeSpan minInterval, Action<string> kept)
    {
        if (Last is { } last && minInterval - time.GetElapsedTime(last.At) is var wait && wait > TimeSpan.Zero)
        {
            await Task.Delay(wait, time);
        }

        T value;
        var isKept = false;
        try
        {
            using CancellationTokenSource within = new(_readWithin, time);
            value = await read(within.Token);
        }
        catch (Exception exception) when (Outages.IsOutage(exception) || exception is OperationCanceledException)
        {
            value = (Last ?? throw new TimeoutException("A playback token could not be checked.", exception)).Value;
            isKept = true;
            kept(exception.Message);
        }

        Last = new(value, time.GetTimestamp(), isKept); // also after a failure, so that not every request waits for the next
        return value;
    }

    /// <param name="IsKept">Whether the read failed, so that the value is older.</param>
    internal sealed record Result(T Value, long At, bool IsKept = false);
}
