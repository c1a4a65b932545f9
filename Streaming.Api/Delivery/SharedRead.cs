namespace Streaming.Api.Delivery;

/// <summary>
/// Runs one read at a time. Each caller gets the result of a read that began after its call, so replicas that read the same database never
/// show less than another has shown before. Callers that arrive during a read share the next one.
/// </summary>
/// <param name="within">The time limit of one read.</param>
public sealed class SharedRead<T>(TimeSpan within, TimeProvider time)
{
    private readonly Lock _gate = new();
    private TaskCompletionSource<T>? _next;
    private bool _reads;
    private Task _last = Task.CompletedTask;
    private long _triedAt;
    private long _readAt;

    /// <summary>The time since the last read, even a failed one, so that not every request waits for an unavailable database.</summary>
    public TimeSpan Age => time.GetElapsedTime(Volatile.Read(ref _triedAt));

    /// <summary>The time since the last successful read began.</summary>
    public TimeSpan SinceSuccess => time.GetElapsedTime(Volatile.Read(ref _readAt));

    /// <param name="read">The same for all callers, who share it and its token.</param>
    /// <param name="failed">Returns the result of a read that has met an outage or taken too long.</param>
    public Task<T> RunAsync(Func<CancellationToken, Task<T>> read, Func<Exception, T> failed)
    {
        lock (_gate)
        {
            // Callers continue in parallel, not one after the other on the reader's thread.
            _next ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            if (!_reads)
            {
                _reads = true;
                _ = Task.Run(() => ReadAllAsync(read, failed));
            }

            return _next.Task;
        }
    }

    private async Task ReadAllAsync(Func<CancellationToken, Task<T>> read, Func<Exception, T> failed)
    {
        while (TakeWaiting() is { } waiting)
        {
            try
            {
                waiting.SetResult(await ReadInTimeAsync(read, failed));
            }
            catch (Exception exception)
            {
                waiting.SetException(exception);
            }
        }
    }

    private async Task<T> ReadInTimeAsync(Func<CancellationToken, Task<T>> read, Func<Exception, T> failed)
    {
        try
        {
            // A read that was given up can still be running. It must not change its owner's state together with a new one.
            if (!_last.IsCompleted)
            {
                throw new TimeoutException("The database has not answered an earlier read yet.");
            }

            var reading = ReadAsync(read);
            _last = reading;
            // Cancelling is not enough: Npgsql then waits for the server to confirm it, which a silent one never does.
            return await reading.WaitAsync(within, time);
        }
        catch (Exception exception) when (Outages.IsOutage(exception) || exception is OperationCanceledException or TimeoutException)
        {
            return failed(exception);
        }
        finally
        {
            Volatile.Write(ref _triedAt, time.GetTimestamp());
        }
    }

    /// <summary>Owns the token until the read has ended, so that a read that was given up is still cancelled.</summary>
    private async Task<T> ReadAsync(Func<CancellationToken, Task<T>> read)
    {
        using CancellationTokenSource deadline = new(within, time);
        var began = time.GetTimestamp();
        var result = await read(deadline.Token);
        Volatile.Write(ref _readAt, began);
        return result;
    }

    /// <summary>Returns the callers for which a read begins now. Later ones wait for the next.</summary>
    private TaskCompletionSource<T>? TakeWaiting()
    {
        lock (_gate)
        {
            var waiting = _next;
            _next = null;
            _reads = waiting is not null;
            return waiting;
        }
    }
}
