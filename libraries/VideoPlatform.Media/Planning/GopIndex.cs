namespace VideoPlatform.Media.Planning;

/// <summary>
/// Finds the key frames before which a video can be cut without encoding: earlier frames are shown before them, and later ones after.
/// Whether they are IDR frames is checked during copying. Packets are added in decode order.
/// </summary>
internal sealed class GopIndex
{
    /// <summary>Minimum distance between recorded key frames. Limits memory for sources that have nothing else.</summary>
    private const long SpacingTicks = VideoPlan.Timescale / 4;

    private const int PeakSeconds = 6;

    /// <summary>Frames that an encoder has padded to a constant bit rate differ by a few bytes of rounding.</summary>
    private const int PaddingJitterBytes = 8;

    /// <summary>H.264 decoders hold at most this many frames.</summary>
    private const int MaxReorderDepth = 16;

    /// <summary>The latest presentation times so far, in increasing order.</summary>
    private readonly List<long> _newest = [];

    /// <summary>For each of <see cref="Keys"/>, its bytes and those of the largest frame that is predicted from it.</summary>
    private readonly List<(int Key, int Largest)> _sizes = [];

    private long _latest = long.MinValue;
    private bool _hasHidden;
    private (long Ticks, long Bytes)? _window;
    private long _peakBytes;
    private int _previousBytes;
    private long _paddedBytes;

    /// <summary>Presentation time of each key frame, and the number of frames and bytes before it.</summary>
    public List<(long Ticks, int Frames, long Bytes)> Keys { get; } = [];

    public int Frames { get; private set; }

    public long Bytes { get; private set; }

    /// <summary>The most frames that are decoded before one frame and shown after it.</summary>
    public int ReorderDepth { get; private set; }

    public bool HasOpenGops { get; private set; }

    /// <summary>Whether an edit list hides a frame that a shown one can depend on.</summary>
    public bool NeedsHiddenFrames { get; private set; }

    /// <summary>Whether most bytes are in predicted frames of equal size, as when OBS fills slides up to a constant bit rate.</summary>
    public bool IsPadded => _paddedBytes > Bytes / 2;

    /// <summary>Returns the bit rate of the busiest six seconds, or that of a shorter video.</summary>
    public double PeakKbps(double durationSeconds) => _peakBytes * 8 / 1000.0 / Math.Min(PeakSeconds, durationSeconds);

    /// <summary>Returns the mean bytes of a GOP's predicted frames, and those of its key frame.</summary>
    /// <param name="seconds">A time in that GOP, from the first key frame.</param>
    /// <returns><see langword="null"/> if it has too few frames. The largest does not count, because it can be a new slide.</returns>
    public (double Predicted, int Key)? SizesAt(double seconds)
    {
        var gop = Keys.FindLastIndex(key => VideoPlan.SecondsOf(key.Ticks - Keys[0].Ticks) <= seconds);
        if (gop < 0)
        {
            return null;
        }
        var (_, frames, bytes) = gop + 1 < Keys.Count ? Keys[gop + 1] : (0, Frames, Bytes);
        var (others, (key, largest)) = (frames - Keys[gop].Frames - 2, _sizes[gop]);
        return others > 0 ? ((double)(bytes - Keys[gop].Bytes - key - largest) / others, key) : null;
    }

    public void Add(long ticks, int bytes, bool isKey, bool isShown)
    {
        if (!isShown)
        {
            _hasHidden = true;
            return;
        }
        NeedsHiddenFrames |= _hasHidden;
        Reorder(ticks);
        while (Keys.Count > 0 && ticks < Keys[^1].Ticks)
        {
            Keys.RemoveAt(Keys.Count - 1);
            _sizes.RemoveAt(_sizes.Count - 1);
            HasOpenGops = true;
        }
        if (isKey && ticks > _latest && (Keys.Count == 0 || ticks - Keys[^1].Ticks >= SpacingTicks))
        {
            Keys.Add((ticks, Frames, Bytes));
            _sizes.Add((bytes, 0));
        }
        else if (_sizes.Count > 0)
        {
            _sizes[^1] = (_sizes[^1].Key, Math.Max(_sizes[^1].Largest, bytes));
        }
        if (_window is not { } window || ticks - window.Ticks >= PeakSeconds * VideoPlan.Timescale)
        {
            _window = window = (ticks, Bytes);
        }
        _paddedBytes += !isKey && Math.Abs(bytes - _previousBytes) <= PaddingJitterBytes ? bytes : 0;
        _previousBytes = bytes;
        (_latest, Frames, Bytes) = (Math.Max(_latest, ticks), Frames + 1, Bytes + bytes);
        _peakBytes = Math.Max(_peakBytes, Bytes - window.Bytes);
    }

    private void Reorder(long ticks)
    {
        var place = _newest.FindLastIndex(time => time <= ticks) + 1;
        ReorderDepth = Math.Max(ReorderDepth, _newest.Count - place);
        _newest.Insert(place, ticks);
        _newest.RemoveRange(0, Math.Max(0, _newest.Count - MaxReorderDepth));
    }
}
