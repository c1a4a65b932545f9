using Lifecycle.Contracts.Live;
using VideoPlatform.Media.Live.Flv;
using VideoPlatform.Media.Live.MpegTs;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live;

/// <summary>
/// Turns a connection's bytes into one transport stream per generation for the encoders, and one for the recording. A transport stream with
/// codecs that <see cref="TrackRule"/> does not support is passed on unchanged: ffmpeg handles changes of their parameters.
/// </summary>
internal sealed class InputFeed(string url, GenerationQueue generations)
{
    /// <summary>The tables of a transport stream normally come ten times a second.</summary>
    private const int MaxWithoutTables = 8 << 20;

    private readonly IInputReader _reader = LiveArguments.IsTransportStream(url) ? new TransportStreamReader() : new FlvReader();
    private readonly TrackRule _rule = new();
    private readonly ClockDrift _drift = new(generations.Time);

    /// <summary>What came before the codecs were known.</summary>
    private readonly InputBuffer _came = new();

    /// <summary>Last decode times of the generation's picture and sound. They must increase.</summary>
    private readonly long[] _last = new long[2];

    private EncoderQueue? _unchanged;
    private TransportStream? _recorded;
    private TransportStream? _shown;
    private EncoderQueue? _queue;
    private long _recordedFrom;
    private long _shownFrom;

    /// <summary>True once the input has media that can be shown.</summary>
    public bool IsRunning => _unchanged is not null || _rule.IsRunning;

    /// <summary>True while the recording has only silence.</summary>
    public bool IsMute => _unchanged is null && _rule.IsMute;

    public bool HasChanged => _rule.HasChanged;

    /// <returns>The bytes to record.</returns>
    /// <exception cref="InputRefusedException">The input can never be shown.</exception>
    public byte[] Add(ReadOnlySpan<byte> bytes)
    {
        if (_unchanged is not null)
        {
            return Pass(bytes);
        }

        _reader.Add(bytes);
        if (_reader.IsKnown != true)
        {
            _came.Add(bytes);
            if (_reader.IsKnown == false)
            {
                _unchanged = generations.Begin();
                return Pass(_came.Waiting);
            }

            return _came.Waiting.Length < MaxWithoutTables
                ? []
                : throw new InputRefusedException("The transport stream announces neither video nor audio. Restart the encoder.");
        }

        ReadAll();
        _drift.Add(_rule.Last);
        return _recorded?.Take() ?? [];
    }

    /// <returns>The last bytes to record.</returns>
    public byte[] Complete()
    {
        try
        {
            if (_unchanged is null)
            {
                _reader.Complete();
                ReadAll();
                _rule.Complete();
                Mux();
            }
        }
        finally
        {
            (_unchanged ?? _queue)?.Complete(); // otherwise the encoder would wait for more input
            generations.Complete();
        }

        return _recorded?.Take() ?? [];
    }

    /// <param name="plan"><see langword="null"/> before the input was probed.</param>
    /// <param name="now">The worker's clock.</param>
    public InputReport? Report(LivePlan? plan, DateTimeOffset now) =>
        _unchanged is null ? _rule.Health.Report(plan, _drift.Seconds, now) : null;

    /// <summary>
    /// Reads all complete messages, unless the encoder's queue is overrun: a few bytes with wild timestamps can ask for a lot of silence.
    /// </summary>
    private void ReadAll()
    {
        while (_queue is not { IsOverrun: true } && _reader.Next() is { } message)
        {
            _rule.Add(message);
            Mux();
        }
    }

    private void Mux()
    {
        while (_rule.Next() is { } output)
        {
            if (output is TrackStart start)
            {
                Begin(start.Picture, start.Sound, start.At);
            }
            else
            {
                Write((TrackFrame)output);
            }
        }
        PassShown();
    }

    private void Begin(PictureCoding picture, SoundCoding sound, long at)
    {
        PassShown();
        _queue?.Complete();
        (_queue, _shown, _shownFrom) = (generations.Begin(), new(picture.StreamType, sound.StreamType), at);
        _last.AsSpan().Fill(-1);
        if (_recorded is null)
        {
            (_recorded, _recordedFrom) = (new(picture.StreamType, sound.StreamType), at);
        }
    }

    private void Write(TrackFrame frame)
    {
        if (!frame.IsAgain)
        {
            var (decoded, presented) = (Math.Max(0, frame.Decode - _recordedFrom), Math.Max(0, frame.Presentation - _recordedFrom));
            _recorded!.Write(frame.IsPicture, decoded, presented, frame.IsKey, frame.Data);
        }

        if (!frame.IsPicture && frame.Decode < _shownFrom)
        {
            return; // late sound that belongs to the previous generation
        }

        ref var last = ref _last[frame.IsPicture ? 0 : 1];
        last = Math.Max(last + 1, frame.Decode - _shownFrom);
        _shown!.Write(frame.IsPicture, last, Math.Max(last, frame.Presentation - _shownFrom), frame.IsKey, frame.Data);
    }

    private void PassShown()
    {
        if (_shown?.Take() is { Length: > 0 } shown)
        {
            _queue!.Add(shown);
        }
    }

    private byte[] Pass(ReadOnlySpan<byte> bytes)
    {
        var came = bytes.ToArray();
        _unchanged!.Add(came);
        return came;
    }
}
