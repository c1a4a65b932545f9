using Lifecycle.Contracts.Storage;

namespace Upload.Api.Uploads.Tus;

/// <summary>
/// The stored bytes after an upload's last whole part. An upload of known length keeps them in one object, as release 1.0.0 expects. Others
/// add an object per PATCH, because a recording would otherwise read and write 2.5 MiB every second.
/// </summary>
internal sealed class TusTail(UploadSession session, TusStores stores)
{
    /// <summary>Bounds the reads when a part is filled or the upload ends. One more object joins them all.</summary>
    private const int MaxObjects = 16;

    /// <summary>Time limit for reading them.</summary>
    private static readonly TimeSpan _readWithin = TimeSpan.FromMinutes(2);

    public string[] Keys { get; private set; } = session.TailKey is { } last ? [.. session.EarlierTails, last] : [];

    public bool CanGrow => (session.IsDeferred || session.IsRecording) && Keys.Length < MaxObjects;

    /// <summary>Reads the tail, which has <paramref name="bytes"/>, and appends <paramref name="arrived"/>.</summary>
    public async Task<PartBody> JoinAsync(long bytes, PartBody arrived, CancellationToken ct)
    {
        PartBody joined = new(bytes + arrived.Length);
        try
        {
            using var patience = ct.Within(_readWithin);
            foreach (var key in Keys)
            {
                await using var stored = await stores.Objects.OpenReadAsync(key, 0, patience.Token)
                    ?? throw new IOException($"The tail {key} is missing from the store.");
                await joined.FillAsync(stored, patience.Token);
            }

            if (joined.Length != bytes)
            {
                throw new IOException($"The tail {Keys[^1]} has {joined.Length} bytes, not {bytes}.");
            }

            await joined.FillAsync(arrived.Open(), patience.Token);
            return joined;
        }
        catch
        {
            joined.Dispose();
            throw;
        }
    }

    /// <returns>The key of the new object, which ends at <paramref name="offset"/>.</returns>
    public async Task<string> PutAsync(long token, long offset, PartBody bytes, CancellationToken ct)
    {
        var key = ObjectKeys.Tail(session.VideoId, token, offset);
        await stores.Objects.PutAsync(key, bytes.Open(), ct);
        await stores.Faults.PassAsync(FaultPoint.TusTailStored, CancellationToken.None);
        return key;
    }

    /// <summary>Follows a commit, and deletes the objects whose bytes are now elsewhere.</summary>
    public Task ReplaceAsync(string[] committed)
    {
        (var old, Keys) = (Keys, committed);
        return RemoveAsync([.. old.Except(committed)]);
    }

    /// <summary>Deletes tail objects. If that fails, object or upload cleanup does it later.</summary>
    public async Task RemoveAsync(string[] keys)
    {
        if (keys.Length == 0)
        {
            return;
        }

        using CancellationTokenSource patience = new(UploadCompletion.Within, stores.Time);
        try
        {
            await stores.Objects.DeleteAsync(keys, patience.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            // Left to cleanup.
        }
    }
}
