namespace Processing.Worker.Tasks;

/// <summary>
/// Renews the lease of a task or a live session. Cancels <see cref="Held"/> when the lease is lost, or when no heartbeat has succeeded for
/// the length of a lease, counted from the start of the last successful one.
/// </summary>
public sealed class LeaseKeeper : IAsyncDisposable
{
    private readonly CancellationTokenSource _held = new();
    private readonly CancellationTokenSource _done = new();
    private readonly Task _beating;

    /// <param name="lastBeat">When the claim began, as a timestamp of the time provider.</param>
    /// <param name="beat">Renews the lease. Returns false if the work must stop.</param>
    /// <param name="missed">Logs why a heartbeat failed.</param>
    /// <param name="grace">How long the work continues after the lease may have expired, unless another worker is known to have it.</param>
    public LeaseKeeper(
        TimeSpan interval,
        TimeSpan lease,
        long lastBeat,
        Func<CancellationToken, Task<bool>> beat,
        Action<string> missed,
        TimeProvider time,
        TimeSpan grace = default
    )
    {
        Held = _held.Token;
        _beating = KeepAsync();

        async Task KeepAsync()
        {
            using PeriodicTimer timer = new(interval, time);
            try
            {
                bool holds;
                do
                {
                    await timer.WaitForNextTickAsync(_done.Token);
                    var begun = time.GetTimestamp();
                    try
                    {
                        using var within = _done.Token.Within(lease * 0.4); // a hanging heartbeat must not hide that the lease expires
                        holds = await beat(within.Token);
                        lastBeat = begun;
                    }
                    catch (Exception exception) when (!_done.IsCancellationRequested)
                    {
                        // Catches everything: if this loop ended, the lease would expire unnoticed.
                        missed(exception.Message);
                        holds = time.GetElapsedTime(lastBeat) < lease + grace;
                    }
                } while (holds);

                await _held.CancelAsync();
            }
            catch (OperationCanceledException)
            {
                // The work has ended.
            }
        }
    }

    /// <summary>Cancelled when the work must stop.</summary>
    public CancellationToken Held { get; }

    public async ValueTask DisposeAsync()
    {
        await _done.CancelAsync();
        await _beating;
        _held.Dispose();
        _done.Dispose();
    }
}
