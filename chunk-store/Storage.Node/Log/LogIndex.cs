using System.Collections.Concurrent;
using Storage.Node.Log.Frames;
using Storage.Node.Log.Superblocks;

namespace Storage.Node.Log;

/// <summary>Finds the newest record of an id, in memory. Only the writer changes it, after the fsync and in the log's order.</summary>
public sealed class LogIndex
{
    private readonly ConcurrentDictionary<string, Entry> _chunks = new();
    private readonly ConcurrentDictionary<string, Entry> _acceptors = new();
    private int _chunkCount;

    public int ChunkCount => Volatile.Read(ref _chunkCount);

    /// <summary>The end of the last damage. Records of unknown ids were lost before it; see <see cref="MayHaveLostState"/>.</summary>
    public (uint Superblock, long Offset) DamagedUpTo { get; set; }

    public Entry? Chunk(string id) => _chunks.GetValueOrDefault(id);

    public Entry? Acceptor(string id) => _acceptors.GetValueOrDefault(id);

    public Entry? Find(FrameKind kind, string id) => kind == FrameKind.Acceptor ? Acceptor(id) : Chunk(id);

    /// <summary>
    /// Whether the damage may have hit a newer state of this acceptor than the known one. The acceptor must then abstain.
    /// </summary>
    public bool MayHaveLostState(Entry? acceptor) =>
        DamagedUpTo.Superblock > 0 && (acceptor is null || (acceptor.Superblock.Number, acceptor.Offset).CompareTo(DamagedUpTo) < 0);

    /// <summary>Lists all records. Concurrent changes can be missing.</summary>
    public IEnumerable<(FrameKind Kind, string Id, Entry Entry)> All() =>
        _chunks
            .Select(pair => (FrameKind.Chunk, pair.Key, pair.Value))
            .Concat(_acceptors.Select(pair => (FrameKind.Acceptor, pair.Key, pair.Value)));

    /// <summary>Applies a record that is newer than all before it.</summary>
    public void Apply(Frame frame, Superblock superblock)
    {
        if (frame.Kind == FrameKind.Tombstone)
        {
            if (_chunks.TryRemove(frame.Id, out var deleted))
            {
                deleted.Superblock.AddLive(-deleted.TotalBytes);
                Interlocked.Decrement(ref _chunkCount);
            }

            return;
        }

        var entries = frame.Kind == FrameKind.Acceptor ? _acceptors : _chunks;
        if (entries.TryGetValue(frame.Id, out var before))
        {
            before.Superblock.AddLive(-before.TotalBytes);
        }
        else if (frame.Kind == FrameKind.Chunk)
        {
            Interlocked.Increment(ref _chunkCount);
        }

        superblock.AddLive(frame.TotalBytes);
        entries[frame.Id] = new(superblock, frame);
    }
}
