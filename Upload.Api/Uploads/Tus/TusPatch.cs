using Amazon.S3;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads.Tus;

/// <summary>What a <see cref="TusPatch"/> needs besides its upload.</summary>
internal sealed record TusStores(
    UploadLocks Locks,
    UploadReservations Reservations,
    UploadCompletion Completion,
    PartCopies Copies,
    ObjectStore Objects,
    FaultPoints Faults,
    IOptions<UploadOptions> Options,
    TimeProvider Time
);

/// <summary>Another request has claimed the upload, or it no longer exists.</summary>
internal sealed class LockLostException : Exception;

/// <summary>The result of a PATCH.</summary>
/// <param name="Session">As it is now. Its offset is durable, even if there is a refusal.</param>
/// <param name="Room">Null unless it was measured, and with a refusal that is not for a limit.</param>
internal readonly record struct TusWritten(UploadSession Session, ProblemResult? Refusal = null, UploadRoom? Room = null);

/// <summary>
/// Writes one PATCH: at most one part is being sent while the next one is filled. Part n always starts at (n-1) times the part size,
/// whichever PATCHes its bytes came from. Bytes after the last whole part are in the tail. So the offset alone says what is stored. It is
/// committed under the lock's token after its bytes are in S3. If the length is unknown, bytes are reserved before they are stored.
/// </summary>
internal sealed class TusPatch : IAsyncDisposable
{
    /// <summary>Time limit for storing the received bytes after the body has ended.</summary>
    private static readonly TimeSpan _storeWithin = TimeSpan.FromMinutes(2);

    private readonly TusLock _held;
    private readonly UploadLimits? _limits;
    private readonly TusStores _stores;
    private readonly TusTail _tail;
    private readonly CancellationTokenSource _within;
    private UploadSession _session;
    private UploadRoom? _room;
    private bool _isAtLimit;
    private Task _storing = Task.CompletedTask;

    /// <summary>Durable and committed bytes.</summary>
    private long _offset;

    /// <summary>The part that is being filled. Its first <see cref="_known"/> bytes are in the tail, the others in the buffer.</summary>
    private int _number;
    private long _known;
    private PartBody? _buffer;

    private TusPatch(UploadSession session, TusLock held, UploadLimits? limits, TusStores stores)
    {
        (_session, _held, _limits, _stores, _tail) = (session, held, limits, stores, new(session, stores));
        (_offset, _number, _known) = (
            session.Received,
            (int)(session.Received / session.PartBytes) + 1,
            session.Received % session.PartBytes
        );
        _within = CancellationTokenSource.CreateLinkedTokenSource(held.Lost);
    }

    /// <summary>The offset after the buffer's bytes.</summary>
    private long Arrived => StartOf(_number) + _known + _buffer!.Length;

    /// <summary>Stores <paramref name="source"/> up to its end.</summary>
    /// <param name="session">The session as it was when the lock was acquired, with the length that the request gives it.</param>
    public static Task<TusWritten> WriteAsync(UploadSession session, TusLock held, Stream source, UploadLimits limits, TusStores stores) =>
        RunAsync(session, held, source, limits, stores);

    /// <summary>Ends a recording without its client, after the bytes that it has.</summary>
    public static Task<TusWritten> InterruptAsync(UploadSession session, TusLock held, TusStores stores) =>
        RunAsync(session with { TotalBytes = session.Received, IsDeferred = false }, held, Stream.Null, null, stores);

    public async ValueTask DisposeAsync()
    {
        await _storing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // the running request still uses its buffer
        _buffer?.Dispose();
        _within.Dispose();
    }

    /// <param name="limits">Null if no client writes.</param>
    private static async Task<TusWritten> RunAsync(
        UploadSession session,
        TusLock held,
        Stream source,
        UploadLimits? limits,
        TusStores stores
    )
    {
        await using TusPatch patch = new(session, held, limits, stores);
        ProblemResult? refusal;
        try
        {
            refusal = await patch.WriteAsync(new(source, held.Stop));
        }
        catch (LockLostException)
        {
            refusal = Problems.UploadLocked.ToResult();
        }
        catch (OperationCanceledException) when (patch._within.IsCancellationRequested)
        {
            refusal = (held.Lost.IsCancellationRequested ? Problems.UploadLocked : Problems.Unavailable).ToResult();
        }

        return new(patch._session with { Received = patch._offset }, refusal, refusal is null || patch._isAtLimit ? patch._room : null);
    }

    private async Task<ProblemResult?> WriteAsync(ArrivingBody body)
    {
        var fits = await StorePartsAsync(body);
        var isLast = !_session.IsDeferred && Arrived == _session.TotalBytes;
        var more = isLast && await body.ReadAsync(new byte[1], CancellationToken.None) > 0;
        _within.CancelAfter(_storeWithin);
        await _storing;
        if (!fits)
        {
            var failure = await EndAtLimitAsync(_room!);
            _isAtLimit = failure is null;
            return failure ?? TusAnswers.Refusal(_room!, _stores.Time);
        }

        if (isLast)
        {
            return more ? Problems.TooLarge.ToResult() : await EndAsync();
        }

        await (_buffer!.Length > 0 ? StoreTailAsync() : Task.CompletedTask);
        return body.End == BodyEnd.Stopped ? Problems.UploadLocked.ToResult() : null;
    }

    /// <summary>Stores the body's whole parts, except the upload's last one. The remainder stays in the buffer.</summary>
    /// <returns>False if the buffer goes beyond a limit.</returns>
    private async Task<bool> StorePartsAsync(ArrivingBody body)
    {
        while (true)
        {
            _buffer = new(_session.BytesOfPart(_number) - _known);
            await _buffer.FillAsync(body, CancellationToken.None);
            if (!await ReserveAsync())
            {
                return false;
            }

            if (!_buffer.IsFull || (!_session.IsDeferred && Arrived == _session.TotalBytes))
            {
                return true;
            }

            await _storing;
            await JoinAsync();
            (var full, _buffer) = (_buffer, null);
            _storing = StoreAsync(_number++, full);
        }
    }

    private async Task<bool> ReserveAsync()
    {
        if (_limits is null || !(_session.IsDeferred || _session.IsRecording))
        {
            return true;
        }

        var reservation = await _stores.Reservations.ReserveAsync(_session, _held.Token, Arrived, isLength: false, _limits, _within.Token)
            ?? throw new LockLostException();
        (_room, _session) = (reservation.Room, _session with { EndsAt = reservation.EndsAt });
        return Arrived <= _room.MaxBytes;
    }

    private long StartOf(int number) => (number - 1L) * _session.PartBytes;

    /// <summary>Puts the tail's bytes in front of the buffer's.</summary>
    private async Task JoinAsync()
    {
        if (_known > 0)
        {
            using var arrived = _buffer!;
            _buffer = null;
            (_buffer, _known) = (await _tail.JoinAsync(_known, arrived, _within.Token), 0);
        }
    }

    private async Task StoreAsync(int number, PartBody part)
    {
        using (part)
        {
            await PutAsync(number, part);
            await CommitAsync(StartOf(number) + part.Length, []);
        }
    }

    private async Task StoreTailAsync()
    {
        await (_tail.CanGrow ? Task.CompletedTask : JoinAsync());
        var key = await _tail.PutAsync(_held.Token, Arrived, _buffer!, _within.Token);
        await CommitAsync(Arrived, _known > 0 ? [.. _tail.Keys, key] : [key]);
    }

    /// <summary>Ends a recording with what fits. Any other upload stays as it was before the buffer.</summary>
    private async Task<ProblemResult?> EndAtLimitAsync(UploadRoom room)
    {
        if (!_session.IsRecording || room.MaxBytes <= _session.CopiedBytes)
        {
            return null;
        }

        _buffer!.Truncate(room.MaxBytes - StartOf(_number) - _known);
        _session = _session with { TotalBytes = room.MaxBytes, IsDeferred = false };
        return await EndAsync();
    }

    /// <summary>
    /// Stores the last part. The video is UPLOADED before the client gets its answer; a partial upload waits for its final one.
    /// </summary>
    private async Task<ProblemResult?> EndAsync()
    {
        await JoinAsync();
        // An upload of unknown length can end with a part that is stored already.
        await (_buffer!.Length > 0 ? PutAsync(_number, _buffer) : Task.CompletedTask);
        var isPiece = _session.Kind == UploadKind.Partial;
        var life = _session.IsRecording ? Recordings.KeptFor : _stores.Options.Value.SessionLife;
        var committing = isPiece
            ? _stores.Locks.CommitPieceAsync(_session, _held.Token, _within.Token)
            : _stores.Locks.CommitLastAsync(_session, _held.Token, life, isInterrupted: _limits is null, _within.Token);
        _offset = await committing ? _session.TotalBytes : throw new LockLostException();
        var problem = isPiece ? null : await _stores.Completion.FinishAsync(_session.VideoId, _session.S3UploadId, _session.TotalBytes);
        await _tail.ReplaceAsync([]);
        await _tail.RemoveAsync(problem == Problems.Unavailable ? [] : PartCopies.KeysOf(_session)); // recovery can need them
        return problem?.ToResult();
    }

    private async Task PutAsync(int number, PartBody part)
    {
        await _stores.Copies.PutAsync(_session, number, part, _within.Token); // first, because the next request disposes the stream
        try
        {
            await _stores.Objects.PutPartAsync(_session.SourceKey, _session.S3UploadId!, number, part.Open(), part.Length, _within.Token);
        }
        catch (AmazonS3Exception exception) when (exception.ErrorCode == "NoSuchUpload")
        {
            throw new LockLostException(); // terminated or expired meanwhile
        }

        await _stores.Faults.PassAsync(FaultPoint.SessionPartStored, CancellationToken.None);
    }

    private async Task CommitAsync(long offset, string[] tails)
    {
        _offset = await _stores.Locks.CommitAsync(_session.Id, _held.Token, offset, tails, _within.Token)
            ? offset
            : throw new LockLostException();
        await _tail.ReplaceAsync(tails);
    }
}
