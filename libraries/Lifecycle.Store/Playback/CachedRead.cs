namespace Lifecycle.Store.Playback;

/// <summary>The last result of a query that many requests share.</summary>
internal sealed class CachedRead<T>(TimeProvider time)
{
    private static readonly TimeSpan _readWithin = TimeSpan.FromSeconds(2);

    /// <summary>How long a value counts if it cannot be read again. Access must end within 60 s of its revocation (ADR 75).</summary>
    private static readonly TimeSpan _keptFor = TimeSpan.FromSeconds(50);

    private readonly Lock _gate = new();
    private Task<T>? _reading;

    public Result? Last { get; set; }

    /// <summary>The last result, unless its value is too old to count.</summary>
    public Result? Recent => Last is { } last && time.GetElapsedTime(last.ReadAt) < _keptFor ? last : null;

    /// <summary>Starts a read, or joins the running one. While the database is unavailable, a recent result counts.</summary>
    /// <param name="minInterval">The time that must pass between two reads.</param>
    /// <param name="kept">Gets the reason why the last result was kept.</param>
    /// <exception cref="TimeoutException">The database is unavailable, and there is no recent result.</exception>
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

        var began = time.GetTimestamp();
        try
        {
            using CancellationTokenSource within = new(_readWithin, time);
            var value = await read(within.Token).WaitAsync(within.Token); // a silent database does not confirm a cancellation
            Last = new(value, time.GetTimestamp(), began);
            return Last.Value;
        }
        catch (Exception exception) when (Outages.IsOutage(exception) || exception is OperationCanceledException)
        {
            Last = Last is null ? null : Last with { At = time.GetTimestamp(), IsKept = true }; // so that not every request starts a read
            var recent = Recent ?? throw new TimeoutException("A playback token could not be checked.", exception);
            kept(exception.Message);
            return recent.Value;
        }
    }

    /// <param name="At">When the last read ended, even if it failed.</param>
    /// <param name="ReadAt">When the read of the value began.</param>
    /// <param name="IsKept">Whether the read failed, so that the value is older.</param>
    internal sealed record Result(T Value, long At, long ReadAt, bool IsKept = false);
}
