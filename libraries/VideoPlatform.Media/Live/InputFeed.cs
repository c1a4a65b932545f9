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

    /// <summary>Frames from one read. A few bytes with wild timestamps can ask for a lot of silence.</summary>
    private const int MaxFramesPerRead = 200_000;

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
    private TrackStart? _parameters;
    private int _frames;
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
                _unchanged = generations.Begin(null);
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
            generations.Complete(); // otherwise the encoder would wait for more input
        }

        return _recorded?.Take() ?? [];
    }

    /// <param name="plan"><see langword="null"/> before the input was probed.</param>
    /// <param name="now">The worker's clock.</param>
    public InputReport Report(LivePlan? plan, bool isOverloaded, DateTimeOffset now) =>
        _rule.Health.Report(plan, _drift.Seconds, now, isOverloaded);

    private void ReadAll()
    {
        for (_frames = 0; _reader.Next() is { } message; )
        {
            if (_frames > MaxFramesPerRead)
            {
                throw new InputRefusedException("The input's timestamps are invalid. Restart the encoder.");
            }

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
                Begin(start, start.At);
            }
            else
            {
                Write((TrackFrame)output);
            }
        }
        PassShown();
    }

    private void Begin(TrackStart parameters, long at)
    {
        PassShown();
        var (picture, sound, _) = _parameters = parameters;
        (_queue, _shown, _shownFrom) = (generations.Begin(parameters), new(picture.StreamType, sound.StreamType), at);
        _last.AsSpan().Fill(-1);
        if (_recorded is null)
        {
            (_recorded, _recordedFrom) = (new(picture.StreamType, sound.StreamType), at);
        }
    }

    private void Write(TrackFrame frame)
    {
        _frames++;
        if (!frame.IsAgain)
        {
            var (decoded, presented) = (Math.Max(0, frame.Decode - _recordedFrom), Math.Max(0, frame.Presentation - _recordedFrom));
            _recorded!.Write(frame.IsPicture, decoded, presented, frame.IsKey, frame.Data);
        }

        if (frame.IsPicture)
        {
            ChooseGeneration(frame);
        }

        if (_queue!.IsComplete || (!frame.IsPicture && frame.Decode < _shownFrom))
        {
            return; // viewers wait for a key frame, or it is late audio that belongs to the previous generation
        }

        ref var last = ref _last[frame.IsPicture ? 0 : 1];
        last = Math.Max(last + 1, frame.Decode - _shownFrom);
        var presentation = Math.Max(last, frame.Presentation - _shownFrom);
        _queue.Captions?.Add(frame, presentation);
        _shown!.Write(frame.IsPicture, last, presentation, frame.IsKey, frame.Data);
    }

    private void ChooseGeneration(TrackFrame frame)
    {
        if (!_queue!.Guard.Admits(frame))
        {
            PassShown();
            _queue.Complete();
        }

        if (frame.IsKey && (_queue.IsComplete || generations.WantsNext))
        {
            var fault = _queue.Guard.HasInterrupted ? _queue.Guard.Fault : null;
            Begin(_parameters!, frame.Decode);
            _queue.Guard.Admits(frame, fault); // so that an unsteady input does not restart the encoder at each key frame
        }
    }

    private void PassShown()
    {
        if (_shown?.Take() is { Length: > 0 } shown)
        {
            _queue!.Add(shown, (double)_last.Min() / TrackClock.Second);
        }
    }

    private byte[] Pass(ReadOnlySpan<byte> bytes)
    {
        var came = bytes.ToArray();
        _unchanged = _unchanged!.IsComplete || generations.WantsNext ? generations.Begin(null) : _unchanged;
        _unchanged.Add(came);
        return came;
    }
}
