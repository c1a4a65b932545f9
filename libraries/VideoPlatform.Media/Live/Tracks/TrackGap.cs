namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Measures how far a track is behind the other one, beyond its usual distance.</summary>
internal sealed class TrackGap
{
    private long _usually;

    /// <summary>End of the track, including filled-in media.</summary>
    public long End { get; private set; }

    public bool IsFilled { get; private set; }

    public void Came(long end, long other) => (End, _usually, IsFilled) = (end, other - end, false);

    public void Fill(long end) => (End, IsFilled) = (end, true);

    /// <summary>Notes that the track is back, at a time that is already filled. Nothing more is filled while it catches up.</summary>
    public void IsBack(long end, long other) => _usually = other - end;

    /// <summary>Notes that the track is filled, and that its distance to the other track is usual from now on.</summary>
    public void Stand(long end, long other) => (End, _usually, IsFilled) = (end, other - end, true);

    /// <param name="other">Position of the other track.</param>
    public long Lacks(long other) => other - End - _usually;
}
