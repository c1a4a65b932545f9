using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>Passes the tags of a stream's publisher to its players. Players can come before a publisher, and stay after it.</summary>
internal sealed class RelayedStream
{
    private readonly Lock _gate = new();
    private readonly List<RtmpWriter> _players = [];
    private RtmpWriter? _publisher;
    private StreamHeaders _headers = new();

    /// <summary>Publishers put this AMF string before their metadata. It addresses the server and is no part of the tag.</summary>
    private static ReadOnlySpan<byte> SetDataFrame => "\u0002\0\u000D@setDataFrame"u8;

    /// <returns><see langword="false"/> if the stream already has a publisher.</returns>
    public bool TryAddPublisher(RtmpWriter client)
    {
        lock (_gate)
        {
            if (_publisher is not null)
            {
                return false;
            }

            _publisher = client;
            SendToPlayers(ServerMessages.BroadcastStarted);
            return true;
        }
    }

    public void AddPlayer(RtmpWriter client)
    {
        lock (_gate)
        {
            client.Send([.. ServerMessages.PlayStarted, .. _headers.Current()]);
            _players.Add(client);
        }
    }

    /// <returns>Whether it was the last client.</returns>
    public bool Remove(RtmpWriter client)
    {
        lock (_gate)
        {
            _players.Remove(client);
            if (_publisher == client)
            {
                (_publisher, _headers) = (null, new());
                SendToPlayers(ServerMessages.BroadcastEnded);
            }

            return _publisher is null && _players.Count == 0;
        }
    }

    /// <summary>Passes on a message of the publisher if it is audio, video or data.</summary>
    public void Forward(RtmpMessage message)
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
            _headers.Observe(tag);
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
