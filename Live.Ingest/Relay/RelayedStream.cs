using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>
/// Passes the tags of a stream's publisher to its players, and keeps them while there is none. Players can come before a publisher, and
/// stay after it.
/// </summary>
internal sealed class RelayedStream(TimeProvider time)
{
    private const int MaxEndedPushes = 8;

    private static readonly TimeSpan _keptFor = TimeSpan.FromMinutes(2);

    private readonly Lock _gate = new();
    private readonly List<RtmpWriter> _players = [];

    /// <summary>Players that have had the end of a push. ffmpeg reads no further, although it can stay connected for a while.</summary>
    private readonly HashSet<RtmpWriter> _finished = [];
    private readonly List<PushBacklog> _ended = [];
    private RtmpWriter? _publisher;
    private PushBacklog _backlog = new();
    private long _endedAt;
    private long _sentAt;

    /// <summary>Whether it has no client, and keeps nothing that a worker could still want.</summary>
    public bool IsUnused
    {
        get
        {
            lock (_gate)
            {
                return _publisher is null && _players.Count == 0 && (_ended.Count == 0 || time.GetElapsedTime(_endedAt) > _keptFor);
            }
        }
    }

    /// <summary>Publishers put this AMF string before their metadata. It addresses the server and is no part of the tag.</summary>
    private static ReadOnlySpan<byte> SetDataFrame => "\u0002\0\u000D@setDataFrame"u8;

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
            _ended.RemoveAll(push => push.SeemsRefused); // or it would be refused again, in place of this one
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
                _ended.Clear();
                _backlog.Trim(0);
            }

            if (_ended is [var oldest, ..])
            {
                _ended.RemoveAt(0);
                client.Send([.. ServerMessages.PlayStarted, .. oldest.Take(), .. ServerMessages.BroadcastEnded]);
                return;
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

            if (_backlog.Bytes > 0 && _ended.Count < MaxEndedPushes)
            {
                _ended.Add(_backlog);
            }

            (_publisher, _backlog, _endedAt) = (null, new(), time.GetTimestamp());
            SendToPlayers(ServerMessages.BroadcastEnded);
            _finished.UnionWith(_players);
        }
    }

    /// <summary>Passes on a message of the publisher if it is audio, video or data.</summary>
    public void Forward(RtmpWriter client, RtmpMessage message)
    {
        var (type, body) = message is { Type: RtmpType.Amf3Data, Body.Span: [0, ..] }
            ? (RtmpType.Data, message.Body[1..])
            : (message.Type, message.Body);
        if (type is not (RtmpType.Audio or RtmpType.Video or RtmpType.Data))
        {
            return;
        }

        var prefix = type == RtmpType.Data && body.Span.StartsWith(SetDataFrame) ? SetDataFrame.Length : 0;
        RtmpMessage tag = new(type, ServerMessages.StreamId, message.Timestamp, body[prefix..]);
        lock (_gate)
        {
            if (_publisher != client)
            {
                return; // it was replaced
            }

            _sentAt = type == RtmpType.Data ? _sentAt : time.GetTimestamp();

            // It must fit into a player's own backlog, with room for what arrives meanwhile.
            var (isPlayed, limit) = (_players.Count > _finished.Count, client.MaxBacklogBytes * 7 / 8);
            _backlog.PlayedTags += isPlayed ? 1 : 0;
            _backlog.Add(tag);
            _backlog.Trim(isPlayed ? 0 : limit - _ended.Sum(push => push.Bytes));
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
