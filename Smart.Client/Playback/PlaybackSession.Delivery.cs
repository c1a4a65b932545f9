namespace Smart.Client.Playback;

/// <summary>The part of a playback that empties the buffer.</summary>
public sealed partial class PlaybackSession
{
    private static readonly TimeSpan _aWhile = TimeSpan.FromMinutes(1);

    private async Task HandOverAsync(ChunkSink sink, CancellationToken ct)
    {
        await GatherAsync(ct);
        await UnpausedAsync(ct);
        Start();
        var view = isView ? player.CountViewAsync(VideoId) : Task.CompletedTask; // in parallel, so that it does not delay the playback
        try
        {
            await HandOverAllAsync(sink, ct);
        }
        finally
        {
            await view;
        }
    }

    private async Task HandOverAllAsync(ChunkSink sink, CancellationToken ct)
    {
        var timeline = _state.Timeline;
        for (var index = _state.Span.First; index < _state.Span.End; index++)
        {
            await UntilDueAsync(ct);
            var bytes = await NextAsync(ct);
            await sink(new(index, timeline.StartOf(index), timeline.DurationOf(index), bytes), ct);
            _state.Playhead.Extend(timeline.StartOf(index + 1));
            _state.Changed.Set();
        }

        while (!pace.IsUnbounded && _state.Playhead.Position < _state.End)
        {
            await WaitAsync(_state.Changed.Next, _state.End - _state.Playhead.Position, ct);
        }
    }

    private void Start()
    {
        lock (_lock)
        {
            _startupSeconds = time.GetElapsedTime(asked).TotalSeconds;
            _hasStarted = true;
            if (!_isPaused)
            {
                _state.Playhead.Run();
            }
        }

        Log.Started(logger, VideoId, _startupSeconds);
    }

    /// <summary>Waits until the buffer has enough video to start or resume.</summary>
    private Task GatherAsync(CancellationToken ct) =>
        _state.Changed.UntilAsync(
            () => _state.Buffer.IsComplete || (_state.Buffer.HasNext && _state.Buffer.End - _state.Playhead.Limit >= _levels.StartAt),
            ct
        );

    private Task UnpausedAsync(CancellationToken ct) => _state.Changed.UntilAsync(() => !Volatile.Read(ref _isPaused), ct);

    /// <summary>Waits until the viewer is so close to the end of the sent video that the next chunk is due.</summary>
    private async Task UntilDueAsync(CancellationToken ct)
    {
        while (true)
        {
            var change = _state.Changed.Next;
            await UnpausedAsync(ct);
            var early = _state.Playhead.Limit - pace.AheadSeconds - _state.Playhead.Position;
            if (early <= 0)
            {
                return;
            }

            await WaitAsync(change, early, ct);
        }
    }

    /// <summary>
    /// Returns the next chunk. If the viewer reaches the end of the sent video first, counts one rebuffering and waits for enough video to
    /// resume.
    /// </summary>
    private async Task<byte[]> NextAsync(CancellationToken ct)
    {
        while (true)
        {
            var change = _state.Changed.Next;
            if (_state.Buffer.Take() is { } bytes)
            {
                return bytes;
            }

            var rest = _state.Playhead.Limit - _state.Playhead.Position;
            if (rest <= 0 && _state.Playhead.IsRunning)
            {
                Interlocked.Increment(ref _rebuffers);
                Log.Rebuffers(logger, VideoId, _state.Playhead.Position);
                await GatherAsync(ct);
            }
            else
            {
                await WaitAsync(change, rest, ct);
            }
        }
    }

    /// <param name="seconds">Time on the playhead. Ignored while it is stopped.</param>
    private Task WaitAsync(Task change, double seconds, CancellationToken ct)
    {
        // Rounded up, because a timer that fires within the last millisecond would have to be set again.
        var timeout = _state.Playhead.IsRunning ? TimeSpan.FromMilliseconds(Math.Ceiling(seconds * 1000)) : _aWhile;
        return ChangeSignal.WaitAsync(change, timeout, time, ct);
    }
}
