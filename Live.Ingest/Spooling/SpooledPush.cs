using System.Threading.Channels;
using Lifecycle.Contracts.Live;
using Live.Ingest.Relay;
using Live.Ingest.Rtmp;

namespace Live.Ingest.Spooling;

/// <summary>
/// Writes the tags of one push into pieces, each of which begins with the codec parameters. Without room it drops tags up to a key frame
/// that fits, so every loss is a gap between two pieces.
/// </summary>
internal sealed partial class SpooledPush(PushTicket ticket, string folder, SpoolSpace space, TimeProvider time, ILogger logger)
    : IDisposable
{
    private const int PieceBytes = 3 << 20;

    private static readonly TimeSpan _pieceLasts = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private readonly Channel<SpoolPiece> _finished = Channel.CreateUnbounded<SpoolPiece>(); // the space bounds it
    private readonly List<SpoolPiece> _unsynced = [];
    private readonly ArrayBufferWriter<byte> _records = new();
    private readonly StreamHeaders _headers = new();
    private readonly PushClock _clock = new();
    private SpoolPiece? _open;
    private long _openedAt;
    private int _nextIndex;
    private bool _isDropping;
    private bool _hasEnded;
    private bool _hasWarned;

    public PushTicket Ticket => ticket;

    /// <summary>The finished pieces, oldest first.</summary>
    public ChannelReader<SpoolPiece> Pieces => _finished.Reader;

    /// <summary>Live.Api's last decision.</summary>
    public PushVerdict Verdict { get; set; }

    public PushReport Report(bool isFinished) => new(_clock.Milliseconds, _isDropping && !_hasEnded, _hasEnded, isFinished);

    /// <summary>Returns a failure's message for the log. The paths in it have the ticket.</summary>
    public string ReasonOf(Exception failure) => failure.Message.Replace(ticket.ToString(), "*", StringComparison.Ordinal);

    /// <summary>Queues what an earlier process has left of this push.</summary>
    public void Recover()
    {
        foreach (var piece in SpoolPiece.In(folder))
        {
            space.Add(ticket.OwnerId, piece.Bytes, isInMemory: false);
            _finished.Writer.TryWrite(piece);
        }

        Dispose();
    }

    public void Append(RtmpMessage tag)
    {
        lock (_gate)
        {
            if (_hasEnded)
            {
                return;
            }

            if (_open?.Bytes >= PieceBytes || time.GetElapsedTime(_openedAt) >= _pieceLasts)
            {
                FinishPiece();
            }

            var start = _clock.Milliseconds;
            _clock.Add(tag);
            _isDropping = (_isDropping && !tag.IsKeyFrame) || !TryWrite(tag, start, _open?.IsInMemory ?? false);
            space.Dropped(_isDropping ? _clock.Milliseconds - start : 0);
            _headers.Observe(tag);
        }
    }

    /// <summary>Syncs the pieces that wait. Most are stored and deleted before, and cost the disk nothing.</summary>
    public void Sync()
    {
        SpoolPiece[] pieces;
        lock (_gate)
        {
            pieces = [.. _unsynced];
            _unsynced.Clear();
        }

        Array.ForEach(pieces, piece => Try(piece.Sync));
    }

    public void Release(SpoolPiece piece)
    {
        Try(piece.Delete);
        space.Add(ticket.OwnerId, -piece.Bytes, piece.IsInMemory);
    }

    /// <summary>Deletes all that is left of the push.</summary>
    public void Delete()
    {
        Dispose();
        while (Pieces.TryRead(out var piece))
        {
            Release(piece);
        }

        if (Directory.Exists(folder))
        {
            Try(() => Directory.Delete(folder, recursive: true));
        }
    }

    /// <summary>Ends the push. Its pieces stay.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _hasEnded = true;
            FinishPiece();
            _finished.Writer.TryComplete();
        }
    }

    private bool TryWrite(RtmpMessage tag, long start, bool inMemory)
    {
        _records.ResetWrittenCount();
        foreach (var header in _open is null ? _headers.Current() : [])
        {
            PieceFormat.Write(_records, header, 0);
        }

        PieceFormat.Write(_records, tag, (uint)(_clock.Milliseconds - (_open?.Start ?? start)));
        if (!space.TryAdd(ticket.OwnerId, _records.WrittenCount, inMemory))
        {
            FinishPiece();
            return false;
        }

        if (_open is null)
        {
            (_open, _openedAt) = (new(folder, _nextIndex++, start, inMemory), time.GetTimestamp());
        }

        if (Try(() => _open.Append(_records.WrittenSpan)))
        {
            return true;
        }

        space.Add(ticket.OwnerId, -_records.WrittenCount, inMemory);
        FinishPiece();
        return !inMemory && TryWrite(tag, start, inMemory: true);
    }

    private void FinishPiece()
    {
        _open?.Dispose();
        if (_open is { Bytes: > 0 })
        {
            _unsynced.Add(_open);
            _finished.Writer.TryWrite(_open);
        }
        else if (_open is not null)
        {
            Release(_open);
        }

        _open = null;
    }

    private bool Try(Action work)
    {
        try
        {
            work();
            return true;
        }
        catch (Exception exception) when (SpoolPiece.IsDiskFault(exception))
        {
            if (!Interlocked.Exchange(ref _hasWarned, value: true))
            {
                DiskFailed(logger, ticket.Id, ReasonOf(exception));
            }

            return false;
        }
    }

    [LoggerMessage(LogLevel.Warning, "Push {PushId}: the spool's disk has failed: {Reason}")]
    private static partial void DiskFailed(ILogger logger, Guid pushId, string reason);
}
