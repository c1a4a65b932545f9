namespace Streaming.Api.Live;

/// <summary>
/// The streams that are watched through this replica. Any entry can be dropped and read again: after a while without requests, or as the
/// least recently used one beyond the limits.
/// </summary>
internal sealed class LiveStreamCache(LiveReading reading, IOptions<LiveOptions> options)
{
    private readonly ConcurrentDictionary<(string Id, bool IsReplay), LiveStream> _streams = new();
    private readonly Lock _trimming = new();

    /// <param name="id">A valid id, of a stream that need not exist.</param>
    /// <param name="isReplay">Whether the whole broadcast is wanted instead of its window.</param>
    public LiveStream Open(string id, bool isReplay = false)
    {
        if (!_streams.TryGetValue((id, isReplay), out var stream))
        {
            LiveStream opened = new(id, reading, Changed) { IsReplay = isReplay, LastUsed = reading.Time.GetTimestamp() };
            stream = _streams.GetOrAdd((id, isReplay), opened);
            if (stream == opened)
            {
                reading.Metrics.Opened();
                Trim(stream);
            }
        }

        stream.LastUsed = reading.Time.GetTimestamp();
        return stream;
    }

    public void DropIdle()
    {
        foreach (var stream in _streams.Values)
        {
            if (reading.Time.GetElapsedTime(stream.LastUsed).TotalSeconds > options.Value.IdleSeconds)
            {
                Drop(stream);
            }
        }
    }

    private void Changed(LiveStream stream)
    {
        if (stream.Known is null)
        {
            Drop(stream); // the stream does not exist
        }
        else
        {
            Trim(stream);
        }
    }

    /// <summary>Drops the least recently used streams beyond the limits, except <paramref name="wanted"/>.</summary>
    private void Trim(LiveStream wanted)
    {
        lock (_trimming)
        {
            var weight = _streams.Values.Sum(stream => stream.Known?.Weight ?? 0);
            while (
                (_streams.Count > options.Value.Streams || weight > options.Value.Bytes)
                && _streams.Values.Where(stream => stream != wanted).MinBy(stream => stream.LastUsed) is { } oldest
            )
            {
                weight -= oldest.Known?.Weight ?? 0;
                Drop(oldest);
            }
        }
    }

    private void Drop(LiveStream stream)
    {
        if (_streams.TryRemove(new((stream.Id, stream.IsReplay), stream)))
        {
            reading.Metrics.Dropped();
        }
    }
}
