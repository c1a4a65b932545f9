using Smart.Client.Buffering;
using Smart.Client.Downloads;

namespace Smart.Client.Playback;

/// <summary>The state of a playback at one moment. Times have a precision of a millisecond.</summary>
/// <param name="StartupSeconds">From the viewer's request to the first chunk. 0 before that.</param>
/// <param name="PositionSeconds">The viewer's position in the video.</param>
/// <param name="ChunkIndex">The chunk that is being shown, from 0.</param>
public sealed record PlaybackReading(
    Guid? VideoId,
    bool IsPlaying,
    double StartupSeconds,
    double PositionSeconds,
    double DurationSeconds,
    double LevelSeconds,
    BufferState Buffer,
    double BufferHealthPercent,
    double AverageLevelSeconds,
    int ChunkIndex,
    int ChunksPlayed,
    int Rebuffers,
    DownloadReading Downloads
)
{
    /// <summary>Before the first playback.</summary>
    public static PlaybackReading None { get; } = new(null, false, 0, 0, 0, 0, BufferState.Empty, 0, 0, 0, 0, 0, DownloadReading.None);
}

/// <summary>One playback of one video. Can be played only once.</summary>
public sealed partial class PlaybackSession(
    SmartPlayer player,
    ChunkManifest manifest,
    ChunkSpan span,
    bool isView,
    Pace pace,
    long asked,
    SmartClientOptions options,
    TimeProvider time,
    ILogger logger
) : IDisposable
{
    private readonly PlaybackState _state = new(new Timeline(manifest), span, pace, time);
    private readonly BufferLevels _levels = BufferLevels.Of(options);
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _lock = new();
    private double _startupSeconds;
    private double _levelSum;
    private int _levelSamples;
    private int _rebuffers;
    private bool _isPaused;
    private bool _hasStarted;
    private bool _hasEnded;
    private bool _isDisposed;

    public Guid VideoId => manifest.VideoId;

    public bool WasStopped { get; private set; }

    /// <summary>Whether the playback was stopped, failed, was left by its viewer or reached the end.</summary>
    public bool HasEnded
    {
        get
        {
            lock (_lock)
            {
                return _hasEnded || (_hasStarted && _state.Playhead.Position >= _state.End);
            }
        }
    }

    /// <summary>Sends the chunks to the sink. Returns at the end of the last chunk, or when the playback is stopped.</summary>
    /// <exception cref="ChunkUnavailableException">A chunk is unavailable.</exception>
    public async Task PlayAsync(ChunkSink sink, CancellationToken ct)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(ct, _stop.Token);
        var filling = player.FeedOf(manifest, _state).FillAsync(ended.Token);
        var playing = HandOverAsync(sink, ended.Token);
        try
        {
            if (await Task.WhenAny(filling, playing) == filling)
            {
                await filling; // throws if a download failed
            }

            await playing;
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested && !ct.IsCancellationRequested)
        {
            WasStopped = true;
            Log.Stopped(logger, VideoId);
        }
        finally
        {
            if (!playing.IsCompletedSuccessfully)
            {
                End();
            }

            await ended.CancelAsync();
            await Task.WhenAll(filling, playing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void Pause() => SetPaused(true);

    public void Resume() => SetPaused(false);

    /// <summary>Ends the playback. It cannot be resumed.</summary>
    public void Stop()
    {
        End();
        lock (_lock)
        {
            if (!_isDisposed)
            {
                _ = _stop.CancelAsync(); // runs its callbacks outside of the lock
            }
        }
    }

    /// <summary>Adds the current buffer level to the average. Called once a second.</summary>
    public void Sample()
    {
        var level = _state.Level;
        lock (_lock)
        {
            if (IsPlaying())
            {
                _levelSum += level;
                _levelSamples++;
            }
        }
    }

    public PlaybackReading Read()
    {
        var position = _state.Playhead.Position;
        var level = _state.Level;
        var played = _state.Timeline.PlayedAt(position);
        lock (_lock)
        {
            return new(
                VideoId,
                IsPlaying(),
                Math.Round(_startupSeconds, 3),
                Math.Round(position, 3),
                _state.Timeline.Duration,
                Math.Round(level, 3),
                _levels.StateOf(level),
                Math.Round(_levels.HealthPercent(level), 1),
                Math.Round(_levelSamples == 0 ? level : _levelSum / _levelSamples, 3),
                Math.Min(played, _state.Timeline.Count - 1),
                played - _state.Span.First,
                _rebuffers,
                _state.Downloads.Read()
            );
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
        }

        player.Closed();
        _stop.Dispose();
    }

    /// <summary>Also true after the last chunk was sent, while the viewer is still watching.</summary>
    private bool IsPlaying() => _hasStarted && !_isPaused && !_hasEnded && _state.Playhead.Position < _state.End;

    private void SetPaused(bool isPaused)
    {
        lock (_lock)
        {
            if (_hasEnded || _isPaused == isPaused)
            {
                return;
            }

            _isPaused = isPaused;
            if (isPaused)
            {
                _state.Playhead.Stop();
            }
            else if (_hasStarted)
            {
                _state.Playhead.Run();
            }
        }

        _state.Changed.Set();
    }

    private void End()
    {
        lock (_lock)
        {
            _hasEnded = true;
            _state.Playhead.Stop();
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Playback of video {VideoId} started after {StartupSeconds} s")]
        public static partial void Started(ILogger logger, Guid videoId, double startupSeconds);

        [LoggerMessage(LogLevel.Warning, "Playback of video {VideoId} stalled at {PositionSeconds} s: the buffer is empty")]
        public static partial void Rebuffers(ILogger logger, Guid videoId, double positionSeconds);

        [LoggerMessage(LogLevel.Information, "Playback of video {VideoId} was stopped")]
        public static partial void Stopped(ILogger logger, Guid videoId);
    }
}
