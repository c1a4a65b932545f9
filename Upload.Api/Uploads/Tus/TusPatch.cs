using Amazon.S3;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads.Tus;

/// <summary>What a <see cref="TusPatch"/> needs besides its upload.</summary>
internal sealed record TusStores(
    UploadLocks Locks,
    UploadCompletion Completion,
    ObjectStore Objects,
    FaultPoints Faults,
    IOptions<UploadOptions> Options,
    TimeProvider Time
);

/// <summary>Another request has claimed the upload, or it no longer exists.</summary>
internal sealed class LockLostException : Exception;

/// <summary>
/// Writes one PATCH: at most one part is being sent while the next one is filled. Part n always starts at (n-1) times the part size,
/// whichever PATCHes its bytes came from. Bytes after the last whole part are in the tail object. So the offset alone says what is stored.
/// It is committed under the lock's token after its bytes are in S3.
/// </summary>
/// <param name="session">The session as it was when the lock was acquired.</param>
/// <param name="token">The lock's token.</param>
/// <param name="within">Cancelled when the lock is lost.</param>
internal sealed class TusPatch(UploadSession session, long token, TusStores stores, CancellationTokenSource within) : IAsyncDisposable
{
    /// <summary>Time limit for storing the received bytes after the body has ended.</summary>
    private static readonly TimeSpan _storeWithin = TimeSpan.FromMinutes(2);

    private Task _storing = Task.CompletedTask;
    private PartBody? _current;
    private string? _tailKey = session.TailKey;

    /// <summary>Durable and committed bytes.</summary>
    public long Offset { get; private set; } = session.Received;

    /// <summary>Stores the body up to its end.</summary>
    /// <exception cref="LockLostException">Nothing more can be committed.</exception>
    public async Task<Problem?> WriteAsync(ArrivingBody body)
    {
        var number = (int)(Offset / session.PartBytes) + 1;
        var known = await OpenAsync(number);
        while (true)
        {
            await _current!.FillAsync(body, CancellationToken.None);
            if (!_current.IsFull || number == session.TotalParts)
            {
                break;
            }

            await _storing;
            (var full, _current) = (_current, null);
            _storing = StoreAsync(number, full);
            _current = new(session.BytesOfPart(++number));
            known = 0;
        }

        var more = _current.IsFull && await body.ReadAsync(new byte[1], CancellationToken.None) > 0;
        within.CancelAfter(_storeWithin);
        await _storing;
        if (more)
        {
            return Problems.TooLarge;
        }

        if (_current.IsFull)
        {
            return await EndAsync(number, _current);
        }

        if (_current.Length > known)
        {
            await StoreTailAsync(number, _current);
        }

        return null;
    }

    public async ValueTask DisposeAsync()
    {
        await _storing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // the running request still uses its buffer
        _current?.Dispose();
    }

    private long StartOf(int number) => (number - 1L) * session.PartBytes;

    /// <summary>Opens the part at the current offset and loads its bytes from the tail object.</summary>
    private async Task<long> OpenAsync(int number)
    {
        _current = new(session.BytesOfPart(number));
        var known = Offset - StartOf(number);
        if (known == 0)
        {
            return 0;
        }

        using var patience = within.Token.Within(_storeWithin);
        await using var tail = await stores.Objects.OpenReadAsync(_tailKey!, 0, patience.Token)
            ?? throw new IOException($"The tail {_tailKey} is missing from the store.");
        await _current.FillAsync(tail, patience.Token);
        return _current.Length == known ? known : throw new IOException($"The tail {_tailKey} has {_current.Length} bytes, not {known}.");
    }

    private async Task StoreAsync(int number, PartBody part)
    {
        using (part)
        {
            await PutAsync(number, part);
            await CommitAsync(StartOf(number) + part.Length, null);
        }
    }

    private async Task StoreTailAsync(int number, PartBody part)
    {
        var offset = StartOf(number) + part.Length;
        var key = ObjectKeys.Tail(session.VideoId, token, offset);
        await stores.Objects.PutAsync(key, part.Open(), within.Token);
        await stores.Faults.PassAsync(FaultPoint.TusTailStored, CancellationToken.None);
        try
        {
            await CommitAsync(offset, key);
        }
        catch (LockLostException)
        {
            await RemoveAsync(key);
            throw;
        }
    }

    /// <summary>
    /// Stores the last part. The video is UPLOADED before the client gets its answer; a partial upload waits for its final one.
    /// </summary>
    private async Task<Problem?> EndAsync(int number, PartBody last)
    {
        await PutAsync(number, last);
        if (session.Kind == UploadKind.Partial)
        {
            await CommitAsync(session.TotalBytes, null);
            return null;
        }

        if (!await stores.Locks.CommitLastAsync(session, token, stores.Options.Value.SessionLife, within.Token))
        {
            throw new LockLostException();
        }

        Offset = session.TotalBytes;
        var problem = await stores.Completion.FinishAsync(session.VideoId, session.S3UploadId, session.TotalBytes);
        await RemoveAsync(_tailKey);
        return problem;
    }

    private async Task PutAsync(int number, PartBody part)
    {
        try
        {
            await stores.Objects.PutPartAsync(session.SourceKey, session.S3UploadId!, number, part.Open(), part.Length, within.Token);
        }
        catch (AmazonS3Exception exception) when (exception.ErrorCode == "NoSuchUpload")
        {
            throw new LockLostException(); // terminated or expired meanwhile
        }

        await stores.Faults.PassAsync(FaultPoint.SessionPartStored, CancellationToken.None);
    }

    private async Task CommitAsync(long offset, string? tailKey)
    {
        if (!await stores.Locks.CommitAsync(session.Id, token, offset, tailKey, within.Token))
        {
            throw new LockLostException();
        }

        Offset = offset;
        (var old, _tailKey) = (_tailKey, tailKey);
        await RemoveAsync(old); // its bytes are now in a part or in the new tail
    }

    /// <summary>Deletes a tail object. If that fails, object or upload cleanup does it later.</summary>
    private async Task RemoveAsync(string? key)
    {
        if (key is null)
        {
            return;
        }

        using CancellationTokenSource patience = new(UploadCompletion.Within, stores.Time);
        try
        {
            await stores.Objects.DeleteAsync([key], patience.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            // Left to cleanup.
        }
    }
}
