using Lifecycle.Contracts.Live;
using Live.Ingest.Relay;
using Live.Ingest.Restreaming;
using Live.Ingest.Rtmp;
using Live.Ingest.Spooling;
using Microsoft.AspNetCore.Connections;

namespace Live.Ingest.Sessions;

/// <summary>
/// Handles one client's messages: connect, createStream, then publish or play, and finally deleteStream. Until Live.Api has admitted the
/// client, its buffers are only large enough for commands.
/// </summary>
internal sealed class RtmpSession(
    ConnectionContext connection,
    RtmpWriter writer,
    SessionDeadline deadline,
    StreamRelay relay,
    LiveApiCallbacks api,
    Restreamer restreamer,
    Spool spool,
    IngestOptions options
)
{
    private readonly RtmpReader _reader = new(RtmpCommand.MaxBytes);
    private bool _isConnected;
    private StreamClaim? _admitted;
    private RelayedStream? _published;
    private RestreamedBroadcast? _restreamed;
    private SpooledPush? _spooled;
    private StreamHeaders _headers = new();
    private long _receivedBytes;
    private long _acknowledgedBytes;
    private long _windowBytes = long.MaxValue;

    /// <summary>The stream to which the client is admitted, if any.</summary>
    public string? StreamName => _admitted?.StreamId;

    /// <summary>Returns when the client has closed the connection or was refused.</summary>
    /// <exception cref="InvalidDataException">The client has broken the protocol or exceeded a limit.</exception>
    public async Task RunAsync(CancellationToken ct)
    {
        var input = connection.Transport.Input;
        deadline.ExpectStart();
        await RtmpHandshake.AcceptAsync(connection.Transport, ct);
        for (var isOpen = true; isOpen; )
        {
            var read = await input.ReadAsync(ct);
            var rest = read.Buffer;
            while (isOpen && _reader.Read(ref rest) is { } message)
            {
                isOpen = await HandleAsync(message, ct);
            }

            Acknowledge(read.Buffer.Length - rest.Length);
            input.AdvanceTo(rest.Start, rest.End);
            isOpen &= !read.IsCompleted;
        }
    }

    /// <summary>Whether the client publishes to a stream that has failed, as after a takedown or its owner's suspension.</summary>
    public async Task<bool> HasLostStreamAsync(CancellationToken ct) =>
        _admitted is { Publishes: true } claim && await api.HasFailedAsync(claim, ct) && _admitted == claim;

    /// <summary>Releases the client's stream immediately, then notifies Live.Api.</summary>
    public async Task LeaveAsync()
    {
        if (_admitted is { } claim)
        {
            _spooled?.Dispose();
            (_admitted, _published, _spooled, _reader.MaxMessageBytes) = (null, null, null, RtmpCommand.MaxBytes);
            relay.Leave(claim.StreamId, writer);
            await api.ReportDoneAsync(claim);
        }

        if (Interlocked.Exchange(ref _restreamed, null) is { } restreamed)
        {
            await restreamed.DisposeAsync();
        }
    }

    /// <returns><see langword="false"/> if the client was refused.</returns>
    private async ValueTask<bool> HandleAsync(RtmpMessage message, CancellationToken ct)
    {
        if (_admitted is { Publishes: false })
        {
            deadline.ExpectPong();
        }

        switch (message.Type)
        {
            case RtmpType.Command or RtmpType.Amf3Command:
                return await ExecuteAsync(new(message), ct);
            case RtmpType.WindowSize:
                _windowBytes = Math.Max(message.ReadNumber(), RtmpWriter.ChunkBytes);
                break;
            case RtmpType.UserControl when message.Body.Span is [0, ServerMessages.PingRequest, _, _, _, _]:
                writer.Send(ServerMessages.Pong(message));
                break;
            case RtmpType.Aggregate:
                foreach (var tag in message.SplitAggregate())
                {
                    if (!await FollowVerdictAsync(tag, ct))
                    {
                        return false;
                    }
                }

                break;
            default:
                return await FollowVerdictAsync(message, ct);
        }

        return true;
    }

    private async Task<bool> ExecuteAsync(RtmpCommand command, CancellationToken ct)
    {
        switch (command.Name)
        {
            case "connect" when !_isConnected:
                _isConnected = StreamClaim.IsApplication(command.Application);
                if (!_isConnected)
                {
                    // No settings: ffmpeg would reply to them on the closed connection, and fail before it reads the reason.
                    writer.Send(ServerMessages.UnknownApplication(command.Transaction));
                    return false;
                }

                writer.Send(ServerMessages.Settings);
                writer.Send(ServerMessages.Connected(command.Transaction));
                return true;
            case "createStream" when _isConnected:
                writer.Send(ServerMessages.StreamCreated(command.Transaction));
                return true;
            case "publish" when _isConnected && _admitted is null:
                var isPublished = await PublishAsync(new(publishes: true, command.Argument), ct);
                writer.Send(isPublished ? [ServerMessages.PublishStarted] : []);
                return isPublished;
            case "play" when _isConnected && _admitted is null:
                return await PlayAsync(new(publishes: false, command.Argument), ct);
            case "connect" or "createStream" or "publish" or "play":
                throw new InvalidDataException($"The command {command.Name} is out of order.");
            case "deleteStream" or "closeStream" when _admitted is not null:
                deadline.ExpectStart();
                await LeaveAsync();
                return true;
            default:
                return true; // clients do not wait for a response to releaseStream, FCPublish and the like
        }
    }

    private async Task<bool> PublishAsync(StreamClaim claim, CancellationToken ct)
    {
        // A broadcaster that has given up waiting must not take the stream from its own next attempt.
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(ct, connection.ConnectionClosed);
        if (!await AdmitAsync(claim, waiting.Token))
        {
            return false;
        }

        (_spooled, _headers) = (claim.Ticket is { } ticket ? spool.Begin(ticket) : null, new());
        _published = await relay.PublishAsync(claim.StreamId, writer, waiting.Token);
        _restreamed = _published is null ? null : restreamer.Start(claim.StreamId);
        _reader.MaxMessageBytes = (int)options.MaxMessageBytes;
        if (claim.WantsBacklog)
        {
            deadline.ExpectKeyFrame();
        }
        else
        {
            deadline.ExpectMedia();
        }

        writer.Send(_published is null ? [ServerMessages.AlreadyPublished] : []);
        return _published is not null;
    }

    private async Task<bool> PlayAsync(StreamClaim claim, CancellationToken ct)
    {
        // Not cancelled if the player leaves: Live.Api counts players, and needs a play-done for each that it has admitted.
        var isAdmitted = await relay.PlayAsync(claim.StreamId, writer, () => AdmitAsync(claim, ct), claim.WantsBacklog);
        deadline.ExpectPong();
        writer.WroteMedia = deadline.ExpectPong; // a worker that is behind would find a ping too late
        return isAdmitted;
    }

    private async Task<bool> AdmitAsync(StreamClaim claim, CancellationToken ct)
    {
        deadline.Suspend();
        if (await api.RefuseAsync(claim, ct) is { } refusal)
        {
            writer.Send(claim.Publishes ? ServerMessages.PublishDenied(refusal) : ServerMessages.PlayDenied);
            return false;
        }

        (_admitted, writer.MaxBacklogBytes) = (claim, options.MaxBacklogBytes);
        return true;
    }

    /// <summary>Forwards a message to the broadcast that it belongs to.</summary>
    /// <returns><see langword="false"/> if the publisher must leave.</returns>
    private async ValueTask<bool> FollowVerdictAsync(RtmpMessage message, CancellationToken ct)
    {
        switch (_spooled?.Verdict)
        {
            case PushVerdict.Move when message.IsKeyFrame:
                var (next, headers) = (_admitted!.Renew(), _headers.Current());
                await LeaveAsync();
                if (!await PublishAsync(next, ct))
                {
                    return false;
                }

                Array.ForEach(headers, Forward);
                break;
            case PushVerdict.End when ChannelIds.IsValid(_admitted!.Name):
            case PushVerdict.Discard:
                return false; // an encoder that reconnects is recorded again
        }

        Forward(message);
        return true;
    }

    private void Forward(RtmpMessage message)
    {
        if (_published is null || message.ToTag() is not { } tag)
        {
            return;
        }

        _published.Forward(writer, tag);
        _spooled?.Append(tag);
        _restreamed?.Forward(tag);
        _headers.Observe(tag);
        if (tag.Type != RtmpType.Data)
        {
            deadline.ExpectMedia();
        }
    }

    /// <summary>A client that has announced a window can stop sending until the window is acknowledged.</summary>
    private void Acknowledge(long bytes)
    {
        _receivedBytes += bytes;
        if (_receivedBytes - _acknowledgedBytes >= _windowBytes)
        {
            _acknowledgedBytes = _receivedBytes;
            writer.Send(ServerMessages.Acknowledgement((uint)_receivedBytes));
        }
    }
}
