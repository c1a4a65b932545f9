using System.Collections.Concurrent;
using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>The streams of this process, by name. A stream exists while it has a publisher or a player.</summary>
internal sealed class StreamRelay(IOptions<IngestOptions> options, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, RelayedStream> _streams = [];

    /// <summary>Players whose admission is being decided, with the names of their streams.</summary>
    private readonly ConcurrentDictionary<Task, string> _arriving = [];

    /// <summary>
    /// Adds a publisher after the players that are arriving. Live.Api admits a waiting broadcaster together with its worker, which would
    /// miss the first key frame if the two responses were handled in the other order.
    /// </summary>
    /// <returns>The stream, or <see langword="null"/> if it already has a publisher that sends.</returns>
    public async Task<RelayedStream?> PublishAsync(string name, RtmpWriter client, CancellationToken ct)
    {
        await Task.WhenAll(_arriving.Where(player => player.Value == name).Select(player => player.Key)).WaitAsync(ct);
        lock (_gate)
        {
            var stream = Open(name);
            return stream.TryAddPublisher(client, TimeSpan.FromSeconds(options.Value.ReplaceAfterSeconds)) ? stream : null;
        }
    }

    /// <summary>Adds a player if <paramref name="admit"/> allows it, and returns that decision.</summary>
    public async Task<bool> PlayAsync(string name, RtmpWriter client, Func<Task<bool>> admit, bool wantsBacklog = false)
    {
        TaskCompletionSource decided = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _arriving[decided.Task] = name;
        try
        {
            if (!await admit())
            {
                return false;
            }

            lock (_gate)
            {
                Open(name).AddPlayer(client, wantsBacklog);
                return true;
            }
        }
        finally
        {
            _arriving.TryRemove(decided.Task, out _);
            decided.SetResult();
        }
    }

    public void Leave(string name, RtmpWriter client)
    {
        lock (_gate)
        {
            var stream = _streams.GetValueOrDefault(name);
            stream?.Remove(client);
            if (stream is { IsUnused: true })
            {
                _streams.Remove(name);
            }
        }
    }

    private RelayedStream Open(string name) => _streams.TryGetValue(name, out var stream) ? stream : _streams[name] = new(time);
}
