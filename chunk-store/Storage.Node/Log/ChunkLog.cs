using System.IO.Hashing;
using System.Security.Cryptography;
using Storage.Node.Log.Files;
using Storage.Node.Log.Frames;
using Storage.Node.Log.Superblocks;
using Storage.Node.Log.Upkeep;
using Storage.Node.Log.Writing;
using Storage.Protocol.Consensus;

namespace Storage.Node.Log;

/// <summary>
/// The node's chunks and its acceptor's state: an append-only log of frames in superblock files, with an index in memory.
/// </summary>
public sealed class ChunkLog : IAcceptorLog, IAsyncDisposable
{
    /// <summary>Bytes that are read and hashed in turn, so that they are still in the processor's cache when they are hashed.</summary>
    private const int PieceBytes = 128 << 10;

    private readonly LogFolder _folder;
    private readonly LogIndex _index = new();
    private readonly LogWriter _writer;
    private readonly NodeMetrics _metrics;
    private readonly CorruptMarks _marks;

    /// <summary>Recovers the log from its files.</summary>
    /// <param name="superblockBytes">The approximate size at which a new file is begun.</param>
    /// <exception cref="IOException">The folder cannot be read or written.</exception>
    public ChunkLog(ILogDisk disk, long superblockBytes, NodeMetrics metrics, ILogger logger)
    {
        _metrics = metrics;
        _folder = new(disk, superblockBytes);
        new LogRecovery(disk, _folder, _index, metrics, logger).Run();
        _marks = new(disk, _index, (id, entry) => Verify(id, entry, new byte[entry.Length]), logger);
        _marks.Load();
        _marks.Save();
        _writer = new(_folder, _index, metrics, logger);
        Compaction = new(_folder, _index, _writer, logger);
        Scrub = new(_index, this, logger);
        Checkpoints = new(_folder, logger);
    }

    public Compaction Compaction { get; }

    public Scrub Scrub { get; }

    public Checkpoints Checkpoints { get; }

    public int ChunkCount => _index.ChunkCount;

    /// <summary>Whether the disk refused the last write.</summary>
    public bool IsFailing => _writer.IsFailing;

    public IReadOnlyList<Superblock> Superblocks => _folder.All();

    public double UsedPercent() => _folder.Disk.UsedPercent();

    /// <summary>Lists the chunks that are not known to be corrupt. Concurrent changes can be missing.</summary>
    public IEnumerable<(string Id, Entry Entry)> Chunks() =>
        _index
            .All()
            .Where(record => record is { Kind: FrameKind.Chunk, Entry.IsCorrupt: false })
            .Select(record => (record.Id, record.Entry));

    /// <summary>Also finds corrupt chunks.</summary>
    public Entry? Find(string id) => _index.Chunk(id);

    /// <summary>Stores a chunk, unless a sound one with this id exists.</summary>
    /// <param name="frame">Room for the header, then the bytes. It must not be changed before the task ends.</param>
    /// <param name="ct">Cancels only the wait for a place in the queue.</param>
    /// <returns><see langword="true"/> when the chunk is durable; <see langword="false"/> if a sound one exists, which is kept.</returns>
    /// <exception cref="IOException">The chunk is not durable. A <see cref="DiskFullException"/> if there is no room.</exception>
    public Task<bool> PutAsync(string id, Memory<byte> frame, byte[] sha256, CancellationToken ct) =>
        _writer.AppendAsync(new(FrameKind.Chunk, id, frame, sha256, () => _index.Chunk(id) is null or { IsCorrupt: true }), ct);

    /// <returns><see langword="true"/> when the deletion is durable; <see langword="false"/> if there was no chunk.</returns>
    public Task<bool> DeleteAsync(string id, CancellationToken ct) =>
        _writer.AppendAsync(Tombstone(id, () => _index.Chunk(id) is not null), ct);

    /// <summary>Reads a chunk and verifies it: by its SHA-256 the first time, then by a quick checksum of the bytes that matched.</summary>
    /// <param name="into">At least as long as the chunk.</param>
    /// <returns>The entry that was read, or <see langword="null"/> if there is none.</returns>
    /// <exception cref="InvalidDataException">The bytes differ from those that were stored; the entry is marked.</exception>
    public Entry? Read(string id, Span<byte> into)
    {
        while (_index.Chunk(id) is { } entry)
        {
            try
            {
                Verify(id, entry, into[..entry.Length], isQuick: true);
                return entry;
            }
            catch (ObjectDisposedException) when (_index.Chunk(id) != entry)
            {
                // Compaction has moved it.
            }
        }

        return null;
    }

    /// <exception cref="InvalidDataException">The known state may not be the newest, so this acceptor must not answer for this
    /// chunk.</exception>
    public AcceptorState AcceptorStateOf(string id)
    {
        while (true)
        {
            var entry = _index.Acceptor(id);
            if (_index.MayHaveLostState(entry))
            {
                throw new InvalidDataException($"The log was damaged: the newest state of {id} may be lost.");
            }

            if (entry is null)
            {
                return AcceptorState.None;
            }

            try
            {
                var bytes = new byte[entry.Length];
                Verify(id, entry, bytes);
                return AcceptorRecord.Read(bytes);
            }
            catch (ObjectDisposedException) when (_index.Acceptor(id) != entry)
            {
                // Compaction has moved it.
            }
        }
    }

    /// <summary>Completes when the state is durable.</summary>
    public Task WriteAcceptorStateAsync(string id, AcceptorState state, CancellationToken ct)
    {
        var frame = AcceptorRecord.Frame(state);
        return _writer.AppendAsync(
            new(FrameKind.Acceptor, id, frame, SHA256.HashData(frame.AsSpan(Frame.HeaderBytes)), static () => true),
            ct
        );
    }

    ValueTask<AcceptorState> IAcceptorLog.ReadAsync(string chunkId, CancellationToken ct) => new(AcceptorStateOf(chunkId));

    Task IAcceptorLog.WriteAsync(string chunkId, AcceptorState state, CancellationToken ct) => WriteAcceptorStateAsync(chunkId, state, ct);

    /// <summary>Saves which records are corrupt, if that has changed.</summary>
    public void SaveMarks() => _marks.Save();

    /// <summary>Writes everything that is queued, then checkpoints.</summary>
    public async ValueTask DisposeAsync()
    {
        await _writer.DisposeAsync();
        _marks.Save();
        Checkpoints.TakeAll();
        _folder.Dispose();
    }

    internal static Append Tombstone(string id, Func<bool> isWanted) =>
        new(FrameKind.Tombstone, id, new byte[Frame.HeaderBytes], SHA256.HashData([]), isWanted);

    /// <summary>Reads a payload and marks the entry as sound or corrupt.</summary>
    /// <param name="isQuick">Whether the quick checksum is enough, if it is known.</param>
    internal void Verify(string id, Entry entry, Span<byte> into, bool isQuick = false)
    {
        XxHash3 hash = new();
        var read = 0;
        for (var at = 0; at < into.Length; at += PieceBytes)
        {
            var piece = into.Slice(at, Math.Min(PieceBytes, into.Length - at));
            read += entry.Superblock.File.Read(piece, entry.PayloadAt + at);
            hash.Append(piece);
        }

        var quick = hash.GetCurrentHashAsUInt64();
        var isKnown = isQuick && quick != 0 && quick == entry.QuickChecksum;
        if (read == entry.Length && (isKnown || SHA256.HashData(into).AsSpan().SequenceEqual(entry.Sha256)))
        {
            entry.QuickChecksum = quick;
            entry.IsCorrupt = false;
            return;
        }

        if (!entry.IsCorrupt)
        {
            entry.IsCorrupt = true;
            _metrics.Corrupt();
        }

        throw new InvalidDataException(
            $"The bytes of {id} in superblock {entry.Superblock.Number} at {entry.Offset} do not match their checksum."
        );
    }
}
