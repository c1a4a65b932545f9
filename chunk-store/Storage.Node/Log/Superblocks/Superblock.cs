using Storage.Node.Log.Files;
using Storage.Node.Log.Frames;

namespace Storage.Node.Log.Superblocks;

/// <summary>One file of the log. Only the writer extends it. A sealed one does not change until compaction deletes it.</summary>
public sealed class Superblock(SuperblockIdentity identity, ILogFile file, long end) : IDisposable
{
    private long _end = end;
    private long _liveBytes;

    public SuperblockIdentity Identity => identity;

    public uint Number => identity.Number;

    public ILogFile File => file;

    /// <summary>The end of the last frame that has been through an fsync.</summary>
    public long End
    {
        get => Volatile.Read(ref _end);
        set => Volatile.Write(ref _end, value);
    }

    /// <summary>Bytes of the frames that the index refers to; all others are garbage.</summary>
    public long LiveBytes => Interlocked.Read(ref _liveBytes);

    public double GarbageShare => End <= SuperblockHeader.Bytes ? 0 : 1 - ((double)LiveBytes / (End - SuperblockHeader.Bytes));

    /// <summary>Up to here, a start need not scan.</summary>
    public long CheckpointedTo { get; set; }

    /// <summary>Damage in the durable part.</summary>
    public IReadOnlyList<Gap> Gaps { get; init; } = [];

    /// <summary>The fence of a superblock that failed earlier. While that one exists, this one must be kept.</summary>
    public Fence Fence { get; init; }

    public void AddLive(long bytes) => Interlocked.Add(ref _liveBytes, bytes);

    public void Dispose() => file.Dispose();
}
