using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.MpegTs;

/// <summary>
/// Merges the frames of two tracks in order of time, as in RTMP. In a transport stream, sound can come several frames at a time, after the
/// pictures that belong to it.
/// </summary>
internal sealed class Interleaving
{
    /// <summary>How far one track can get ahead while the other one has no frames.</summary>
    private const long MaxHeld = TrackClock.Second * 7 / 10;

    public Track Pictures { get; } = new();

    public Track Sounds { get; } = new();

    /// <summary>True if frames wait for the other track.</summary>
    public bool HasBoth { get; set; }

    public TimedMessage? Next()
    {
        var track = (Pictures.First, Sounds.First) switch
        {
            ({ } picture, { } sound) => picture.CompareTo(sound) <= 0 ? Pictures : Sounds,
            ({ }, null) when Pictures.IsLong || !HasBoth => Pictures,
            (null, { }) when Sounds.IsLong || !HasBoth => Sounds,
            _ => null,
        };
        return track?.Take();
    }

    internal sealed class Track
    {
        private const long MaxAhead = 10 * TrackClock.Second;

        private readonly Queue<(int Clock, TimedMessage Message)> _messages = [];
        private int _clock;
        private long _last = long.MinValue;

        /// <summary>Clock number and time of the first waiting frame. Each restart of the broadcaster's clock has a new number.</summary>
        public (int Clock, long At)? First => _messages.TryPeek(out var first) ? (first.Clock, first.Message.At) : null;

        public bool IsLong => _messages.TryPeek(out var first) && (first.Clock != _clock || _last - first.Message.At > MaxHeld);

        public void Add(in TimedMessage message)
        {
            // A clock restarts for both tracks. All frames of the new clock come after all frames of the old one.
            _clock += _last != long.MinValue && message.At - _last is < -TrackClock.Second or > MaxAhead ? 1 : 0;
            _last = message.At;
            _messages.Enqueue((_clock, message));
        }

        public TimedMessage Take() => _messages.Dequeue().Message;
    }
}
