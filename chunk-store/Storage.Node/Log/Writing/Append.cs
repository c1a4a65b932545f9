using Storage.Node.Log.Frames;

namespace Storage.Node.Log.Writing;

/// <summary>A queued record. It is written only if it is still wanted when its turn comes.</summary>
/// <param name="buffer">Room for the header, then the payload. It belongs to the writer until the task ends.</param>
/// <param name="isWanted">Called by the writer, when earlier records with the same key are durable.</param>
public sealed class Append(FrameKind kind, string id, Memory<byte> buffer, byte[] sha256, Func<bool> isWanted)
{
    private readonly TaskCompletionSource<bool> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// <see langword="true"/> when the record is durable; <see langword="false"/> if it was no longer wanted. Fails with the
    /// <see cref="IOException"/> of the write or the fsync. It is then unknown whether a crash keeps the record.
    /// </summary>
    public Task<bool> Ended => _ended.Task;

    public ReadOnlyMemory<byte> Bytes => buffer;

    /// <summary>Records with the same key go into separate batches, so that each sees the effect of the one before.</summary>
    public (bool IsAcceptor, string Id) Key => (kind == FrameKind.Acceptor, id);

    public bool IsWanted => isWanted();

    /// <summary>Set by <see cref="Place"/>.</summary>
    public Frame Frame { get; private set; } = null!;

    public void Place(SuperblockIdentity superblock, long offset, long durableBefore)
    {
        Frame = new(kind, id, buffer.Length - Frame.HeaderBytes, sha256, offset, durableBefore);
        Frame.Write(buffer.Span, superblock);
    }

    public void End(bool isWritten) => _ended.SetResult(isWritten);

    public void Fail(Exception exception) => _ended.SetException(exception);
}
