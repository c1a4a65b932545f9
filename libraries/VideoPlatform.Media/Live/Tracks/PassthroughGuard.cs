namespace VideoPlatform.Media.Live.Tracks;

/// <summary>
/// Checks, before the encoder gets them, that a generation's H.264 frames can be cut into segments and parts as they are: they come
/// steadily, with an IDR frame at least every two seconds.
/// </summary>
internal sealed class PassthroughGuard
{
    /// <summary>Allows for a broadcaster that is one frame late.</summary>
    private const long MaxGop = TrackClock.Second * 205 / 100;

    /// <summary>Allows for a key frame that is sent on request. With its last frame, such a segment still rounds to 2 s.</summary>
    private const long MaxSegment = TrackClock.Second * 230 / 100;

    /// <summary>Every part then has two frames.</summary>
    private const long MaxGap = TrackClock.Second * 15 / 100;

    private const long SteadyAfter = 30 * TrackClock.Second;

    private readonly TaskCompletionSource<bool> _hasWholeGop = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private long? _key;
    private (long Decode, long Presentation)? _segment;
    private long? _fault;
    private long _last;
    private bool _isPassing;

    /// <summary>Whether the frames have kept the rules for half a minute since they last broke one.</summary>
    public bool HasRecovered { get; private set; }

    public bool HasInterrupted => _isPassing && _fault is not null;

    /// <summary>The rule that was broken last, in words for the owner.</summary>
    public string? Fault { get; private set; }

    /// <param name="fault">The one that has ended the previous generation.</param>
    /// <returns>False if the generation is passed through, and must end before this frame.</returns>
    public bool Admits(TrackFrame frame, string? fault = null)
    {
        lock (_gate)
        {
            if ((fault ?? FaultOf(frame)) is { } found)
            {
                (_fault, Fault) = (frame.Decode, found);
            }

            if (_fault is not null || (frame.IsKey && _key is not null))
            {
                _hasWholeGop.TrySetResult(_fault is null);
            }

            if (frame.IsKey && !(frame.Presentation - _segment?.Presentation < SegmentCutter.MinSegmentTicks))
            {
                _segment = (frame.Decode, frame.Presentation);
            }

            (_last, _key, HasRecovered) = (frame.Decode, frame.IsKey ? frame.Decode : _key, frame.Decode - _fault > SteadyAfter);
            return !HasInterrupted;
        }
    }

    public void End() => _hasWholeGop.TrySetResult(false);

    /// <summary>Waits for the first GOP, which the first segment needs anyway.</summary>
    /// <returns>Whether the generation is passed through.</returns>
    public async Task<bool> TryPassAsync(CancellationToken ct)
    {
        var hasWholeGop = await _hasWholeGop.Task.WaitAsync(ct);
        lock (_gate)
        {
            return _isPassing = hasWholeGop && _fault is null;
        }
    }

    private string? FaultOf(TrackFrame frame) =>
        frame.IsAgain ? "Its picture had to be repeated, because the video stopped, or the audio began late or changed its format."
        : _key is not null && frame.Decode - _last > MaxGap
            ? "Its frames were more than 0.15 s apart, as when the encoder drops frames or the frame rate is very low."
        : frame.Decode - _key > MaxGop && frame.Decode - _segment?.Decode > MaxSegment
            ? "Its key frames are more than 2 s apart. Set the key frame interval to 2 s."
        : frame.IsKey && !HasIdrSlice(frame.Data) ? "Its key frames are not IDR frames. Turn off open GOPs and intra refresh."
        : null;

    private static bool HasIdrSlice(ReadOnlySpan<byte> units)
    {
        while (units.IndexOf("\0\0\u0001"u8) is >= 0 and var start)
        {
            units = units[(start + 3)..];
            if (units is [var header, ..] && (header & 31) == 5)
            {
                return true;
            }
        }

        return false;
    }
}
