using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;

namespace Processing.Worker.Live;

/// <summary>
/// Delays the end of a completed broadcast until the worker has read what its ingest still has. That applies only after the broadcaster
/// has left: one that is still sending must go off the air immediately.
/// </summary>
internal sealed class InputDrain(TimeProvider time)
{
    /// <summary>The ingest sends its backlog as soon as a worker connects.</summary>
    private static readonly TimeSpan _emptyAfter = TimeSpan.FromSeconds(3);

    /// <summary>Ends the wait for an ingest that is unavailable.</summary>
    private static readonly TimeSpan _maxWait = TimeSpan.FromMinutes(1);

    private long? _idleSince;
    private long? _completedAt;

    /// <summary>Must be called with every heartbeat.</summary>
    /// <param name="isFlowing">Whether a connection has media that is not listed yet.</param>
    public bool DelaysEnd(SessionHeartbeat beat, bool isFlowing)
    {
        _idleSince = beat is { HasPublisherLeft: true, IsAtIngest: true } && !isFlowing ? _idleSince ?? time.GetTimestamp() : null;
        return beat is { Status: StreamStatus.Complete, HasPublisherLeft: true }
            && !(_idleSince is { } idle && time.GetElapsedTime(idle) >= _emptyAfter)
            && time.GetElapsedTime(_completedAt ??= time.GetTimestamp()) < _maxWait;
    }
}
