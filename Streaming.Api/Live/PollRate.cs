namespace Streaming.Api.Live;

/// <summary>Decides whether a stream's playlists are requested so often that gateways should cache them.</summary>
internal sealed class PollRate(int minPollsPerSecond, TimeProvider time)
{
    /// <summary>While the gateways cache, few polls arrive here. They are counted again after this time.</summary>
    private const int LastsSeconds = 10;

    private readonly Lock _gate = new();
    private long _second;
    private int _polls;
    private long _highUntil;

    public bool IsHigh => Second < Volatile.Read(ref _highUntil);

    private long Second => time.GetTimestamp() / time.TimestampFrequency;

    public void Count()
    {
        lock (_gate)
        {
            var now = Second;
            (_polls, _second) = (now == _second ? _polls + 1 : 1, now);
            if (_polls >= minPollsPerSecond)
            {
                _highUntil = now + LastsSeconds;
            }
        }
    }
}
