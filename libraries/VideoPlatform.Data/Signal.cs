namespace VideoPlatform.Data;

/// <summary>Wakes a waiting loop of this process. A lost signal costs one poll interval.</summary>
public class Signal : IDisposable
{
    private readonly SemaphoreSlim _set = new(0, 1);

    public void Set()
    {
        try
        {
            _set.Release();
        }
        catch (SemaphoreFullException)
        {
            // Already set. The loop will handle both.
        }
    }

    /// <summary>Waits until the signal is set or <paramref name="atMost"/> has passed.</summary>
    /// <returns><see langword="false"/> if the time has passed.</returns>
    public Task<bool> WaitAsync(TimeSpan atMost, CancellationToken ct) => _set.WaitAsync(atMost, ct);

    public void Dispose()
    {
        _set.Dispose();
        GC.SuppressFinalize(this);
    }
}
