using Live.Ingest.Rtmp;

namespace Live.Ingest.Spooling;

/// <summary>Measures the length of a push. A step of the broadcaster's clock adds nothing, as in the recording.</summary>
internal sealed class PushClock
{
    private const int MaxDisorderMilliseconds = 100;
    private const int MaxGapMilliseconds = 3000;

    private (uint Timestamp, long Position)? _video;
    private (uint Timestamp, long Position)? _audio;

    public long Milliseconds { get; private set; }

    public void Add(RtmpMessage tag)
    {
        if (tag.Type == RtmpType.Data)
        {
            return;
        }

        ref var track = ref tag.Type == RtmpType.Video ? ref _video : ref _audio;
        var position =
            track is { } last && (int)(tag.Timestamp - last.Timestamp) is > -MaxDisorderMilliseconds and < MaxGapMilliseconds and var step
                ? last.Position + step
                : Milliseconds;
        (track, Milliseconds) = ((tag.Timestamp, position), Math.Max(Milliseconds, position));
    }
}
