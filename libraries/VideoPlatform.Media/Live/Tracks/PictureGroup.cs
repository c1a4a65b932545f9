namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Keeps the pictures since the last key frame. Decoding them gives the current picture.</summary>
internal sealed class PictureGroup
{
    private const int MaxFrames = 900;
    private const long MaxBytes = 8 << 20;

    private long _bytes;

    public List<TrackFrame> Frames { get; } = [];

    public bool HasKey { get; private set; }

    /// <summary>False if the group grew too large to be kept.</summary>
    public bool IsWhole => Frames.Count > 0;

    public void Add(TrackFrame frame)
    {
        if (frame.IsKey)
        {
            Frames.Clear();
            (_bytes, HasKey) = (0, true);
        }
        else if (!IsWhole)
        {
            return;
        }

        Frames.Add(frame);
        _bytes += frame.Data.Length;
        if (Frames.Count > MaxFrames || _bytes > MaxBytes)
        {
            Frames.Clear();
        }
    }
}
