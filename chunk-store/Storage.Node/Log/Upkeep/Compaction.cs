using Storage.Node.Log.Files;
using Storage.Node.Log.Frames;
using Storage.Node.Log.Superblocks;
using Storage.Node.Log.Writing;

namespace Storage.Node.Log.Upkeep;

/// <summary>
/// Reclaims the space of deleted records: appends a superblock's live records to the log again and then deletes the file. After a crash in
/// between there are two copies, of which the newer one counts.
/// </summary>
public sealed partial class Compaction(LogFolder folder, LogIndex index, LogWriter writer, ILogger logger)
{
    /// <summary>Bytes copied between two fsyncs: the memory that compaction needs.</summary>
    private const int InFlightBytes = 4 << 20;

    /// <summary>Compacts every sealed superblock with at least this share of garbage.</summary>
    /// <exception cref="IOException">A copy could not be written. Its superblock was not deleted.</exception>
    public async Task RunAsync(double garbageShare, CancellationToken ct)
    {
        foreach (var superblock in folder.All().Where(superblock => superblock.GarbageShare >= garbageShare && CanCompact(superblock)))
        {
            await CompactAsync(superblock, ct);
        }
    }

    /// <summary>
    /// Excludes the active superblock, and damaged ones with all older ones: it is unknown which of their acceptor states are the newest,
    /// and a copy would count as newer. Excludes a superblock with the fence of an existing one.
    /// </summary>
    private bool CanCompact(Superblock superblock) =>
        superblock != folder.Active
        && superblock.Number > index.DamagedUpTo.Superblock
        && folder.All().All(other => other.Number != superblock.Fence.Superblock);

    private async Task CompactAsync(Superblock superblock, CancellationToken ct)
    {
        var frames = FrameScan.Run(superblock.File, superblock.Identity, SuperblockHeader.Bytes, superblock.End);
        if (frames.Gaps.Exists(gap => gap.From < frames.DurableBefore))
        {
            Log.Damaged(logger, superblock.Number);
            return;
        }

        List<Task<bool>> copies = [];
        var (inFlight, copied) = (0, 0L);
        foreach (var frame in frames.Frames)
        {
            if (CopyOf(superblock, frame, out var isCorrupt) is { } copy)
            {
                copies.Add(writer.AppendAsync(copy, ct));
                inFlight += frame.TotalBytes;
                copied += frame.TotalBytes;
            }

            if (isCorrupt)
            {
                Log.Corrupt(logger, superblock.Number, frame.Id);
                await Task.WhenAll(copies);
                return;
            }

            if (inFlight >= InFlightBytes)
            {
                await Task.WhenAll(copies);
                copies.Clear();
                inFlight = 0;
            }
        }

        await Task.WhenAll(copies);
        if (superblock.LiveBytes > 0)
        {
            return; // the index still refers to this file
        }

        folder.Remove(superblock);
        Log.Compacted(logger, superblock.Number, superblock.End - copied);
    }

    private Append? CopyOf(Superblock superblock, Frame frame, out bool isCorrupt)
    {
        isCorrupt = false;
        if (frame.Kind == FrameKind.Tombstone)
        {
            // An older superblock can contain the deleted chunk. Without one, the tombstone is not needed.
            var isNeeded = folder.All()[0] != superblock && index.Chunk(frame.Id) is null;
            return isNeeded ? ChunkLog.Tombstone(frame.Id, () => index.Chunk(frame.Id) is null) : null;
        }

        if (index.Find(frame.Kind, frame.Id) is not { } entry || entry.Superblock != superblock || entry.Offset != frame.Offset)
        {
            return null;
        }

        var bytes = new byte[frame.TotalBytes];
        superblock.File.Read(bytes, frame.Offset);
        isCorrupt = !frame.Matches(bytes.AsSpan(Frame.HeaderBytes));
        entry.IsCorrupt |= isCorrupt;
        return isCorrupt ? null : new(frame.Kind, frame.Id, bytes, frame.Sha256, () => index.Find(frame.Kind, frame.Id) == entry);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Superblock {Superblock} was compacted; {Bytes} bytes were freed")]
        public static partial void Compacted(ILogger logger, uint superblock, long bytes);

        [LoggerMessage(LogLevel.Error, "Superblock {Superblock} is damaged and is not compacted")]
        public static partial void Damaged(ILogger logger, uint superblock);

        [LoggerMessage(
            LogLevel.Warning,
            "Superblock {Superblock} is not compacted while {Id} in it is corrupt: store that chunk again, or delete it"
        )]
        public static partial void Corrupt(ILogger logger, uint superblock, string id);
    }
}
