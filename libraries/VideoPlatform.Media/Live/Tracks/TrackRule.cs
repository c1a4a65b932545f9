namespace VideoPlatform.Media.Live.Tracks;

internal abstract record TrackOutput;

/// <summary>Begins a generation: the frames that follow have other parameters and need a new encoder.</summary>
/// <param name="At">The generation's time 0.</param>
internal sealed record TrackStart(PictureCoding Picture, SoundCoding Sound, long At) : TrackOutput;

/// <summary>A frame of a track. Its times are ticks of the connection's timeline.</summary>
/// <param name="IsAgain">True if the picture is repeated for the encoder, which needs one now. It is not recorded again.</param>
internal sealed record TrackFrame(bool IsPicture, long Decode, long Presentation, bool IsKey, bool IsAgain, byte[] Data) : TrackOutput;

/// <summary>
/// Applies the rules for the tracks of a broadcast (the table in docs/media/live.md): there is always a picture and a sound. Missing
/// media is filled in, changed parameters begin a generation, and a track that stops does not block the other one. Only the broadcaster's
/// clock counts, so a pause of the network changes nothing.
/// </summary>
internal sealed class TrackRule
{
    /// <summary>How far one track can get ahead before the other one counts as lost.</summary>
    private const long LostAfter = TrackClock.Second;

    /// <summary>How far filled-in media stays behind the running track, in case the lost one comes back.</summary>
    private const long FilledBehind = TrackClock.Second / 5;

    /// <summary>How long an input can begin with sound alone, unless its metadata announced a picture.</summary>
    private const long PictureWithin = 3 * TrackClock.Second;

    /// <summary>How long to wait for a key frame and its parameters.</summary>
    private const long KeyWithin = 20 * TrackClock.Second;

    /// <summary>
    /// How much sound from before the first key frame is kept. With more, a worker that takes over would begin with seconds of a still
    /// picture.
    /// </summary>
    private const long SoundBefore = TrackClock.Second / 2;

    private readonly TrackClock _pictureClock = new();
    private readonly TrackClock _soundClock = new();
    private readonly PictureGroup _group = new();
    private readonly List<TrackFrame> _held = [];
    private readonly Queue<TrackOutput> _output = [];
    private readonly TrackGap _pictureGap = new();
    private readonly TrackGap _soundGap = new();

    private PictureCoding? _told;
    private PictureCoding? _shown;
    private SoundCoding? _toldSound;
    private SoundCoding _heard = SoundCoding.Usual;
    private bool _isPromised;
    private long? _firstPicture;
    private long? _firstKey;
    private long? _firstSound;

    public bool IsRunning => _shown is not null;

    /// <summary>True while there has been only filled-in silence.</summary>
    public bool IsMute { get; private set; } = true;

    /// <summary>True if a codec has changed. No track can continue with another codec, so the connection must begin again.</summary>
    public bool HasChanged { get; private set; }

    public InputHealth Health { get; } = new();

    /// <summary>The media that was left out before the first key frame.</summary>
    public double SkippedSeconds =>
        (double)Math.Max(_firstKey - _firstPicture ?? 0, _firstKey - SoundBefore - _firstSound ?? 0) / TrackClock.Second;

    /// <summary>Position of the broadcast in ticks of its timeline.</summary>
    public long Last => Math.Max(_pictureClock.Last, _soundClock.Last);

    /// <exception cref="InputRefusedException">The input can never be shown. The message says why and what to do.</exception>
    public void Add(in TimedMessage message)
    {
        if (HasChanged)
        {
            return;
        }

        switch (message.Message)
        {
            case Message.Announcement announcement:
                _isPromised = announcement.HasPicture;
                break;
            case Message.Foreign { IsPicture: true } foreign:
                throw new InputRefusedException(
                    $"The video codec {foreign.Codec} is not supported for live streams. Set the encoder to H.264 and restart it."
                );
            case Message.Foreign foreign:
                Health.ForeignSound = foreign.Codec;
                break;
            case Message.PictureParameters parameters:
                _told = parameters.Coding ?? throw new InputRefusedException("The video's parameters are invalid. Restart the encoder.");
                break;
            case Message.SoundParameters parameters:
                (_toldSound, Health.ForeignSound) = (
                    parameters.Coding,
                    parameters.Coding is null ? "AAC with an unsupported profile" : null
                );
                break;
            case Message.Picture picture:
                AddPicture(picture, _pictureClock.Place(message.At, _soundClock), message.Bytes);
                break;
            case Message.Sound sound when (sound.Coding ?? _toldSound) is { } coding:
                AddSound(coding, coding.Pack(sound.Data.Span), _soundClock.Place(message.At, _pictureClock));
                break;
        }
    }

    /// <returns>The next output, or <see langword="null"/> if more messages are needed.</returns>
    public TrackOutput? Next() => _output.TryDequeue(out var next) ? next : null;

    /// <summary>
    /// Ends the input. Pictures that waited for sound are shown without it. Both tracks are filled to the same end: the recording continues
    /// after them, and after a shorter sound track all later sound would come too early.
    /// </summary>
    public void Complete()
    {
        if (!IsRunning && _group.HasKey)
        {
            Begin();
        }

        if (IsRunning && _pictureGap.IsFilled && _soundGap.End > _pictureGap.End)
        {
            Show(_soundGap.End);
        }
        else if (IsRunning)
        {
            FillSoundTo(_pictureGap.End + _pictureClock.Usual);
        }
    }

    private void AddPicture(Message.Picture picture, long at, int bytes)
    {
        _firstPicture ??= at;
        if (_told is null || (!_group.HasKey && !picture.IsKey))
        {
            if (at - _firstPicture > KeyWithin)
            {
                throw new InputRefusedException(
                    _told is null
                        ? "The video's parameters did not arrive within 20 s. Restart the encoder."
                        : "No key frame arrived within 20 s. Set the key frame interval to 2 s."
                );
            }

            return; // in the middle of an input, wait for a key frame
        }

        if (_told.Pack(picture.Data.Span, picture.IsKey) is not { } data)
        {
            return;
        }

        var presentation = at + Math.Max(0, picture.Offset);
        TrackFrame frame = new(IsPicture: true, at, presentation, picture.IsKey, IsAgain: false, data);
        _group.Add(frame);
        _firstKey ??= at;
        Health.PictureCame(_told, at, bytes, picture.IsKey);
        if (!IsRunning)
        {
            _held.Add(frame);
            if (!IsMute || at - _firstKey >= LostAfter)
            {
                Begin();
            }

            return;
        }

        if (picture.IsKey && !_told.IsLike(_shown!))
        {
            if (_told.StreamType != _shown!.StreamType)
            {
                HasChanged = true;
                return;
            }

            Begin(at);
        }

        _pictureGap.Came(at, _soundGap.End);
        FillSound(at);
        _output.Enqueue(frame);
    }

    private void AddSound(SoundCoding coding, byte[] data, long at)
    {
        TrackFrame frame = new(IsPicture: false, at, at, IsKey: true, IsAgain: false, data);
        Health.SoundCame(coding, at, data.Length);
        _firstSound ??= at;
        if (!IsRunning)
        {
            // Over SRT and WHIP, no picture at all arrives before the next key frame.
            if (_firstPicture is null && at - _firstSound > (_isPromised ? KeyWithin : PictureWithin))
            {
                throw new InputRefusedException(
                    _isPromised
                        ? "No key frame arrived within 20 s. Set the key frame interval to 2 s, and set the encoder to H.264."
                        : "The input has audio but no supported video. Add a video source if there is none, set the encoder to H.264, "
                            + "and restart it."
                );
            }

            _held.RemoveAll(held => !held.IsPicture && held.Decode < at - KeyWithin);
            _held.Add(frame);
            (_heard, IsMute) = (coding, false);
            return;
        }

        FillSoundTo(at); // a gap left by a lost frame would make all later sound come too early
        if (coding != _heard)
        {
            if (coding.StreamType != _heard.StreamType)
            {
                HasChanged = true;
                return;
            }

            if (!_group.IsWhole)
            {
                return; // the generation needs a picture, so wait for the next key frame
            }

            _heard = coding;
            // An offset between the clocks of sound and picture is permanent, so the picture continues where it is.
            var beside = at - _pictureGap.End;
            var from =
                !_pictureGap.IsFilled && beside is > 0 and < TrackClock.MaxAhead || beside < -2 * FilledBehind ? _pictureGap.End : at;
            Begin(from);
            _pictureGap.Stand(from, at);
            Show(from);
        }

        IsMute = false;
        if (_soundGap.IsFilled && at + (coding.FrameTicks / 2) < _soundGap.End)
        {
            _soundGap.IsBack(at + coding.TicksOf(data), _pictureGap.End);
            return; // silence was already written for this time
        }

        _soundGap.Came(at + coding.TicksOf(data), _pictureGap.End);
        _output.Enqueue(frame);
        if (_pictureGap.Lacks(at) is var lacks && lacks >= LostAfter)
        {
            _pictureGap.Fill(_pictureGap.End + lacks - FilledBehind);
            Health.Misses(picture: true);
            Show(_pictureGap.End);
        }
    }

    /// <summary>Begins the first generation with all frames that were held.</summary>
    private void Begin()
    {
        var from = Math.Max(_held.Min(frame => frame.Decode), _firstKey!.Value - SoundBefore);
        Begin(from);
        _held.RemoveAll(frame => frame.Decode < from);
        _pictureGap.Fill(_firstKey.Value);
        if (IsMute)
        {
            _soundGap.Fill(from);
        }
        else
        {
            _soundGap.Came(from, from);
        }

        foreach (var frame in _held.OrderBy(frame => frame.Decode))
        {
            if (frame.IsPicture)
            {
                _pictureGap.Came(frame.Decode, _soundGap.End);
                FillSound(frame.Decode);
            }
            else
            {
                _soundGap.Came(frame.Decode + _heard.TicksOf(frame.Data), _pictureGap.End);
            }

            _output.Enqueue(frame);
        }

        _held.Clear();
    }

    private void Begin(long at)
    {
        _shown = _told;
        _output.Enqueue(new TrackStart(_told!, _heard, at));
    }

    /// <summary>Repeats the current picture with all that it depends on, at almost the same time, so that only the last is seen.</summary>
    private void Show(long at)
    {
        if (_group.IsWhole)
        {
            foreach (var (i, frame) in _group.Frames.Index())
            {
                _output.Enqueue(frame with { Decode = at + i, Presentation = at + i, IsAgain = true });
            }
        }
    }

    private void FillSound(long picture)
    {
        var lacks = _soundGap.Lacks(picture);
        if (lacks >= LostAfter || (_soundGap.IsFilled && lacks > FilledBehind))
        {
            Health.Misses(picture: false);
            FillSoundTo(_soundGap.End + lacks - FilledBehind + _heard.FrameTicks);
        }
    }

    private void FillSoundTo(long at)
    {
        while (_soundGap.End + _heard.FrameTicks <= at)
        {
            _output.Enqueue(new TrackFrame(IsPicture: false, _soundGap.End, _soundGap.End, IsKey: true, IsAgain: false, _heard.Silence));
            _soundGap.Fill(_soundGap.End + _heard.FrameTicks);
        }
    }
}
