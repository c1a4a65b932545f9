using System.Threading.Channels;
using Lifecycle.Store.Live;
using VideoPlatform.Media.Boxes;

namespace Processing.Worker.Live;

/// <summary>
/// Records a connection's input in the object store, in pieces of two or three seconds that end at a transport stream packet. If the store
/// cannot keep up, writes block, because the number of waiting pieces is bounded. It discards an input that its ingest records.
/// </summary>
internal sealed class InputRecorder : IDisposable
{
    /// <summary>About two seconds of the fastest accepted input.</summary>
    private const int MaxPieceBytes = 12 << 20;

    /// <summary>Pieces that can wait for the store, besides the one being filled: about a minute.</summary>
    private const int MaxWaiting = 20;

    private static readonly TimeSpan _pieceLasts = TimeSpan.FromSeconds(3);

    private readonly Generation _generation;
    private readonly ObjectStore _objects;
    private readonly LiveSegments _segments;
    private readonly TimeProvider _time;
    private readonly Channel<Piece> _pieces = Channel.CreateBounded<Piece>(MaxWaiting);
    private readonly MemoryStream _filling = new();
    private readonly SemaphoreSlim _gate = new(1); // the input's reader writes, and the segment publisher flushes
    private readonly TaskCompletionSource<bool> _isWanted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Piece? _last;
    private bool _isMute;
    private long _fillingSince;

    /// <summary>Completes when recording has ended. It is faulted if the store rejected a piece.</summary>
    public Task Keeping { get; }

    /// <param name="held">Cancelled when the session's lease is lost.</param>
    public InputRecorder(Generation generation, ObjectStore objects, LiveSegments segments, TimeProvider time, CancellationToken held)
    {
        (_generation, _objects, _segments, _time, _fillingSince) = (generation, objects, segments, time, time.GetTimestamp());
        Keeping = KeepAsync(held);
    }

    /// <param name="isMute">True if there was no sound so far. If all pieces are mute, the joiner leaves out the track of silence.</param>
    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, bool isMute, CancellationToken ct)
    {
        await _gate.WaitAsync(ct);
        try
        {
            _isMute = isMute;
            _filling.Write(Keeping.IsCompleted ? [] : bytes.Span);
            if (_filling.Length >= MaxPieceBytes || _time.GetElapsedTime(_fillingSince) >= _pieceLasts)
            {
                await CutAsync(ct);
            }
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Says that the input is not refused. Pieces wait for this, and for nothing else of the encoder.</summary>
    public void Accept() => _isWanted.TrySetResult(true);

    /// <summary>Waits until everything written is recorded, or recording has ended.</summary>
    public async Task KeptAsync(CancellationToken ct)
    {
        if (await CutRestAsync(ct) is { } last)
        {
            await Task.WhenAny(last.Noted.Task, Keeping).WaitAsync(ct);
        }
    }

    /// <summary>Records the remaining input. Nothing is kept of one that was never accepted.</summary>
    public async Task CompleteAsync(CancellationToken ct)
    {
        _isWanted.TrySetResult(false);
        try
        {
            await CutRestAsync(ct);
        }
        finally
        {
            _pieces.Writer.TryComplete();
            await Keeping.WaitAsync(ct);
        }
    }

    public void Dispose()
    {
        _filling.Dispose();
        _gate.Dispose();
    }

    private async Task<Piece?> CutRestAsync(CancellationToken ct)
    {
        await _gate.WaitAsync(ct);
        try
        {
            await CutAsync(ct);
            return _last;
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Cuts a piece. The caller must hold the lock.</summary>
    private async Task CutAsync(CancellationToken ct)
    {
        var whole = (int)_filling.Length / TransportPacket.Length * TransportPacket.Length;
        if (whole == 0)
        {
            return;
        }

        await _pieces.Writer.WaitToWriteAsync(ct); // before the cut, so that a cancellation loses nothing
        var filled = _filling.GetBuffer();
        _last = new(filled[..whole], _isMute, new(TaskCreationOptions.RunContinuationsAsynchronously));
        var rest = filled[whole..(int)_filling.Length];
        _filling.SetLength(0);
        _filling.Write(rest);
        _fillingSince = _time.GetTimestamp();
        _pieces.Writer.TryWrite(_last); // fails if recording has ended. "Keeping" has the reason
    }

    private async Task KeepAsync(CancellationToken held)
    {
        try
        {
            if (!await _isWanted.Task.WaitAsync(held))
            {
                return;
            }

            var index = 0;
            var number = await StoreRetry.UntilDoneAsync(ct => _segments.NextRecordingAsync(_generation.Session, ct), _time, held);
            if (number is null)
            {
                return;
            }

            await foreach (var piece in _pieces.Reader.ReadAllAsync(held))
            {
                var key = _generation.KeyOf($"{(piece.IsMute ? RecordedParts.Mute : "input")}-{index++:D6}.ts");
                await StoreRetry.PutAsync(_objects, key, piece.Content, _time, held);
                if (
                    !await StoreRetry.UntilDoneAsync(
                        ct => _segments.RecordAsync(_generation.Session, number.Value, key, piece.Content.Length, ct),
                        _time,
                        held
                    )
                )
                {
                    return;
                }

                piece.Noted.SetResult();
            }
        }
        catch (OperationCanceledException)
        {
            // The lease was lost. Cleanup deletes pieces that are not in the database.
        }
        finally
        {
            _pieces.Writer.TryComplete();
        }
    }

    private sealed record Piece(byte[] Content, bool IsMute, TaskCompletionSource Noted);
}
