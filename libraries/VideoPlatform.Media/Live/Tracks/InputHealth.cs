using Lifecycle.Contracts.Live;

namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Collects an input's codecs, rates and problems for the report to its owner.</summary>
internal sealed class InputHealth
{
    private readonly Lock _gate = new();
    private readonly Gauge _picture = new();
    private readonly Gauge _sound = new();
    private PictureCoding? _pictureCoding;
    private SoundCoding? _soundCoding;
    private long? _key;
    private double? _keySeconds;
    private bool _missesPicture;
    private bool _missesSound;
    private Dictionary<string, DateTimeOffset> _since = [];

    /// <summary>Codec of sound that is not supported, or <see langword="null"/>.</summary>
    public string? ForeignSound { get; set; }

    public void PictureCame(PictureCoding coding, long at, int bytes, bool isKey)
    {
        lock (_gate)
        {
            (_pictureCoding, _missesPicture) = (coding, false);
            _picture.Add(at, bytes);
            if (isKey)
            {
                _keySeconds = _key is { } before ? (double)(at - before) / TrackClock.Second : null;
                _key = at;
            }
        }
    }

    public void SoundCame(SoundCoding coding, long at, int bytes)
    {
        lock (_gate)
        {
            (_soundCoding, _missesSound) = (coding, false);
            _sound.Add(at, bytes);
        }
    }

    public void Misses(bool picture)
    {
        lock (_gate)
        {
            (_missesPicture, _key) = (_missesPicture || picture, picture ? null : _key);
            _missesSound |= !picture;
        }
    }

    /// <param name="plan">The encoder's plan, which has the size of the picture.</param>
    /// <param name="drift">Seconds that the broadcaster's clock has gained.</param>
    /// <param name="now">Current time. A problem's start is the time of its first report.</param>
    public InputReport Report(LivePlan? plan, double? drift, DateTimeOffset now, bool isOverloaded = false)
    {
        lock (_gate)
        {
            List<string> problems = [];
            if (isOverloaded)
            {
                problems.Add(
                    "The server cannot keep up. Viewers get fewer qualities and have missed some seconds. The recording continues."
                );
            }
            if (_missesPicture)
            {
                problems.Add("The video has stopped. Viewers see the last picture.");
            }
            if (ForeignSound is { } codec)
            {
                problems.Add($"The audio codec {codec} is not supported for live streams. Viewers hear silence. Set the encoder to AAC.");
            }
            else if (_missesSound)
            {
                problems.Add("The input has no audio. Viewers hear silence.");
            }
            if (plan?.PassthroughFault is { } fault)
            {
                problems.Add($"The video is encoded again, at a lower quality, instead of being passed through. {fault}");
            }
            if (_keySeconds > 5)
            {
                problems.Add(
                    "Key frames are more than 5 s apart, so viewers wait longer after an interruption. "
                        + "Set the key frame interval to 2 s."
                );
            }

            _since = problems.ToDictionary(problem => problem, problem => _since.GetValueOrDefault(problem, now));
            return new(
                _pictureCoding is { } picture
                    ? new(
                        picture.Name,
                        plan?.Picture.Width,
                        plan?.Picture.Height,
                        Math.Round(_picture.PerSecond, 1),
                        _picture.Kbps,
                        _keySeconds is { } seconds ? Math.Round(seconds, 1) : null
                    )
                    : null,
                _soundCoding is { } sound ? new(sound.Name, sound.SampleRate, sound.Channels, _sound.Kbps) : null,
                drift,
                [.. problems.Select(problem => new InputProblem(problem, $"{_since[problem].UtcDateTime:s}+00:00"))],
                plan?.Renditions.Select(rendition => rendition.Name).ToList(),
                plan?.PassesThrough
            );
        }
    }

    /// <summary>Measures rates over about two seconds.</summary>
    private sealed class Gauge
    {
        private long _from;
        private long _bytes;
        private int _count;

        public double PerSecond { get; private set; }

        public int Kbps { get; private set; }

        public void Add(long at, int bytes)
        {
            if (at - _from >= 2 * TrackClock.Second)
            {
                var seconds = (double)(at - _from) / TrackClock.Second;
                (PerSecond, Kbps) = (_count / seconds, (int)(_bytes * 8 / 1000 / seconds));
                (_from, _bytes, _count) = (at, 0, 0);
            }

            _bytes += bytes;
            _count++;
        }
    }
}
