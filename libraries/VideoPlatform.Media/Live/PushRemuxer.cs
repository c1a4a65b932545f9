using VideoPlatform.Media.Live.Flv;
using VideoPlatform.Media.Live.MpegTs;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live;

/// <summary>A transport stream with a part of a recording.</summary>
/// <param name="IsMute">Whether all of its sound is filled-in silence.</param>
/// <param name="SkippedSeconds">Media that was left out before its first key frame.</param>
internal sealed record RecordedPart(string Path, bool IsMute, double Seconds = 0, double SkippedSeconds = 0);

/// <summary>
/// Turns an unbroken run of a push's FLV tags into transport streams, with the same repairs that viewers got. Another part begins after
/// a change of a codec, and after input that is refused.
/// </summary>
/// <param name="prefix">The beginning of the parts' paths.</param>
internal sealed class PushRemuxer(string prefix) : IDisposable
{
    private const int MaxParts = 100;

    /// <summary>A few bytes with wild timestamps can ask for a lot of silence. A piece of a real push needs far less than this.</summary>
    private const int MaxGrowth = 200;

    private readonly FlvReader _reader = new(hasHeader: false);

    /// <summary>The latest metadata and codec parameters, for the next part.</summary>
    private readonly Dictionary<Type, TimedMessage> _headers = [];
    private readonly List<RecordedPart> _parts = [];
    private TrackRule _rule = new();
    private (FileStream File, TransportStream Muxer, long Start)? _open;
    private long _allowedBytes = 1 << 20;

    /// <summary>The first reason for leaving input out, and the number of parts before that.</summary>
    public (string Reason, int Parts)? Refusal { get; private set; }

    public void Add(ReadOnlySpan<byte> tags)
    {
        _allowedBytes += (long)MaxGrowth * tags.Length;
        _reader.Add(tags);
        while (_reader.Next() is { } message)
        {
            if (_allowedBytes < 0 || _parts.Count >= MaxParts)
            {
                Refusal ??= ("The input's timestamps are invalid, or its codecs change too often.", _parts.Count);
                continue;
            }

            try
            {
                Add(message);
            }
            catch (InputRefusedException refused)
            {
                BeginPart();
                Refusal ??= (refused.Message, _parts.Count);
            }
        }
    }

    /// <summary>Ends the current part, and returns all.</summary>
    public IReadOnlyList<RecordedPart> Complete()
    {
        _rule.Complete();
        Write();
        if (_open is var (file, _, start))
        {
            file.Dispose();
            _parts.Add(new(file.Name, _rule.IsMute, (double)(_rule.Last - start) / TrackClock.Second, _rule.SkippedSeconds));
        }

        (_rule, _open) = (new(), null);
        return _parts;
    }

    public void Dispose() => _open?.File.Dispose();

    private void Add(TimedMessage message)
    {
        _rule.Add(message);
        if (message.Message is Message.Announcement or Message.PictureParameters or Message.SoundParameters)
        {
            _headers[message.Message.GetType()] = message;
        }

        if (_rule.HasChanged)
        {
            BeginPart();
            _rule.Add(message);
        }

        Write();
    }

    private void BeginPart()
    {
        Complete();
        foreach (var header in _headers.Values)
        {
            _rule.Add(header);
        }
    }

    private void Write()
    {
        while (_rule.Next() is { } output)
        {
            if (output is TrackStart(var picture, var sound, var at))
            {
                _open ??= (File.Create($"{prefix}-{_parts.Count}.ts"), new(picture.StreamType, sound.StreamType), at);
            }
            else if (output is TrackFrame { IsAgain: false } frame && _open is var (file, muxer, start))
            {
                muxer.Write(
                    frame.IsPicture,
                    Math.Max(0, frame.Decode - start),
                    Math.Max(0, frame.Presentation - start),
                    frame.IsKey,
                    frame.Data
                );
                var packets = muxer.Take();
                file.Write(packets);
                _allowedBytes -= packets.Length;
            }
        }
    }
}
