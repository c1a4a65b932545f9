using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>
/// Passes the tags of a stream's publisher to its players, and keeps the last ones while there is none. Players can come before a
/// publisher, and stay after it.
/// </summary>
internal sealed class RelayedStream(TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly List<RtmpWriter> _players = [];

    /// <summary>Players that have had the end of a push. ffmpeg reads no further, although it can stay connected for a while.</summary>
    private readonly HashSet<RtmpWriter> _finished = [];
    private RtmpWriter? _publisher;
    private PushBacklog _backlog = new(time);
    private long _sentAt;

    public bool IsUnused
    {
        get
        {
            lock (_gate)
            {
                return _publisher is null && _players.Count == 0;
            }
        }
    }

    /// <summary>An encoder whose network has changed connects again while its dead connection is still open, and replaces that.</summary>
    /// <returns><see langword="false"/> if the stream has a publisher that has sent media within <paramref name="silence"/>.</returns>
    public bool TryAddPublisher(RtmpWriter client, TimeSpan silence)
    {
        lock (_gate)
        {
            if (_publisher is { } old)
            {
                if (time.GetElapsedTime(_sentAt) < silence)
                {
                    return false;
                }

                Remove(old);
                old.Replaced?.Invoke();
            }

            (_publisher, _sentAt) = (client, time.GetTimestamp());
            SendToPlayers(ServerMessages.BroadcastStarted);
            return true;
        }
    }

    public void AddPlayer(RtmpWriter client, bool wantsBacklog)
    {
        lock (_gate)
        {
            if (!wantsBacklog)
            {
                _backlog.Trim(0);
            }

            client.Send([.. ServerMessages.PlayStarted, .. _publisher is null ? [] : _backlog.Take()]);
            _players.Add(client);
        }
    }

    public void Remove(RtmpWriter client)
    {
        lock (_gate)
        {
            _players.Remove(client);
            _finished.Remove(client);
            if (_publisher != client)
            {
                return;
            }

            (_publisher, _backlog) = (null, new(time));
            SendToPlayers(ServerMessages.BroadcastEnded);
            _finished.UnionWith(_players);
        }
    }

    public void Forward(RtmpWriter client, RtmpMessage tag)
    {
        lock (_gate)
        {
            if (_publisher != client)
            {
                return; // it was replaced
            }

            _sentAt = tag.Type == RtmpType.Data ? _sentAt : time.GetTimestamp();
            _backlog.Add(tag);
            _backlog.Trim(_players.Count > _finished.Count ? 0 : client.MaxBacklogBytes / 4);
            SendToPlayers(tag);
        }
    }

    private void SendToPlayers(params ReadOnlySpan<RtmpMessage> messages)
    {
        foreach (var player in _players)
        {
            player.Send(messages);
        }
    }
}
