using Lifecycle.Contracts.Live;

namespace Processing.Worker.Live;

/// <summary>Measures the input's bit rate and its pauses. The input's reader updates it, and one watcher reads it.</summary>
internal sealed class InputGauge(TimeProvider time)
{
    /// <summary>More than the ingest keeps for a worker that is late or slow, which then arrives in one burst.</summary>
    private const long MaxExcessBytes = 48 << 20;

    private long _last = time.GetTimestamp();
    private double _excessBytes;
    private int _idleChecks;

    public bool IsTooFast { get; private set; }

    /// <summary>Counts the checks since the last data. Unlike a clock, they stand still while this process gets no CPU time.</summary>
    public int CheckIdle() => Interlocked.Increment(ref _idleChecks);

    public void Add(int bytes)
    {
        Volatile.Write(ref _idleChecks, 0);
        _excessBytes = Math.Max(0, _excessBytes - (time.GetElapsedTime(_last).TotalSeconds * InputRate.MaxBytesPerSecond)) + bytes;
        _last = time.GetTimestamp();
        IsTooFast |= _excessBytes > MaxExcessBytes;
    }
}
