using Storage.Node.Log.Files;
using Storage.Node.Log.Frames;
using Storage.Node.Log.Superblocks;

namespace Storage.Node.Log;

/// <summary>
/// Builds the index from the files, in the log's order. Durable records need only their headers. The last batch can be a write that a crash
/// interrupted: its payloads are verified, and intact records are written and flushed again, because bytes that are only in the page cache
/// must not be acknowledged.
/// </summary>
internal sealed partial class LogRecovery(ILogDisk disk, LogFolder folder, LogIndex index, NodeMetrics metrics, ILogger logger)
{
    public void Run()
    {
        var names = disk.Names();
        foreach (var leftover in names.Where(AtomicFile.IsLeftover))
        {
            disk.Delete(leftover);
        }

        List<Opened> opened = [.. names.Select(LogFolder.NumberOf).OfType<uint>().Order().Select(Open).OfType<Opened>()];
        // Every superblock after a failure repeats its fence, because the first of them can be deleted.
        var fences = opened
            .Select(file => file.Header?.Fence ?? default)
            .Where(fence => fence.Superblock > 0)
            .DistinctBy(fence => fence.Superblock)
            .ToDictionary(fence => fence.Superblock, fence => fence.End);
        foreach (var file in opened)
        {
            Recover(file, fences.TryGetValue(file.Number, out var end) ? end : null, isLast: file == opened[^1]);
        }
    }

    private Opened? Open(uint number)
    {
        var file = disk.Open(LogFolder.FileOf(number));
        var bytes = new byte[SuperblockHeader.Bytes];
        if (SuperblockHeader.Read(bytes.AsSpan(0, file.Read(bytes, 0)), number) is { } header)
        {
            return new(number, file, header);
        }

        if (file.Length > SuperblockHeader.Bytes)
        {
            return new(number, file, null);
        }

        // A crash interrupted its creation: no frame is written before this header is durable.
        file.Dispose();
        disk.Delete(LogFolder.FileOf(number));
        disk.FlushFolder();
        return null;
    }

    private void Recover(Opened opened, long? fence, bool isLast)
    {
        var checkpoint = opened.Header is { } header ? Checkpoint.Read(disk, header.Identity) : null;
        var from = checkpoint?.CoveredTo ?? SuperblockHeader.Bytes;
        var scan = FrameScan.Run(
            opened.File,
            opened.Header?.Identity ?? new(opened.Number, 0),
            Math.Min(from, opened.File.Length),
            fence ?? long.MaxValue
        );
        var durable = Math.Max(Math.Max(from, fence ?? 0), scan.DurableBefore);
        var end = Math.Max(scan.End, from);
        List<Gap> gaps = [.. checkpoint?.Gaps ?? [], .. scan.Gaps.Where(gap => gap.From < durable)];
        if (opened.Header is null)
        {
            gaps.Insert(0, new(0, SuperblockHeader.Bytes));
        }

        if (fence > scan.End)
        {
            gaps.Add(new(scan.End, end = fence.Value));
        }

        var isTorn = scan.Gaps.Exists(gap => gap.From >= durable) || opened.File.Length > end;
        var isWhole = opened.Header is not null && opened.File.Length >= from && fence is null;
        Superblock superblock = new(scan.Identity, opened.File, end)
        {
            CheckpointedTo = checkpoint?.CoveredTo ?? 0,
            Gaps = gaps,
            Fence = opened.Header?.Fence ?? default,
        };
        folder.Adopt(superblock, isContinued: isLast && isWhole && !scan.Gaps.Exists(gap => gap.From >= durable));
        foreach (var frame in (checkpoint?.Frames ?? []).Concat(scan.Frames))
        {
            // Only the last file can have an unsettled batch: no file is begun before the one before it is settled.
            var isSound = !isLast || frame.Offset < durable || Settle(superblock, frame);
            index.Apply(frame, superblock);
            if (!isSound && index.Find(frame.Kind, frame.Id) is { } entry)
            {
                metrics.Corrupt();
                entry.IsCorrupt = true;
                Log.CorruptTail(logger, superblock.Number, frame.Id, frame.Offset);
            }
        }

        var isCut = isLast && isWhole && opened.File.Length > end;
        if (isCut)
        {
            superblock.File.Truncate(end);
        }

        if (isLast)
        {
            superblock.File.Flush();
        }

        Name(superblock, checkpoint, isTorn && fence is null);
    }

    /// <summary>
    /// Writes a frame of the last batch again. If its payload is incomplete, it can be compaction's copy of an existing record and is
    /// completed from that.
    /// </summary>
    private bool Settle(Superblock superblock, Frame frame)
    {
        var bytes = new byte[frame.TotalBytes];
        superblock.File.Read(bytes, frame.Offset);
        var payload = bytes.AsSpan(Frame.HeaderBytes);
        if (!frame.Matches(payload))
        {
            if (index.Find(frame.Kind, frame.Id) is not { } original || !original.Sha256.AsSpan().SequenceEqual(frame.Sha256))
            {
                return false;
            }

            original.Superblock.File.Read(payload, original.PayloadAt);
            if (!frame.Matches(payload))
            {
                return false;
            }
        }

        superblock.File.Write([bytes], frame.Offset);
        return true;
    }

    /// <summary>Logs damage with its position and its effect.</summary>
    private void Name(Superblock superblock, Checkpoint? checkpoint, bool isTorn)
    {
        foreach (var gap in superblock.Gaps)
        {
            metrics.Damaged();
            index.DamagedUpTo = (superblock.Number, gap.To);
            Log.Damaged(logger, superblock.Number, gap.From, gap.To);
        }

        // The checkpoint still names the lost records: they are corrupt, not unknown.
        foreach (var lost in (checkpoint?.Frames ?? []).Where(frame => frame.End > superblock.File.Length))
        {
            if (index.Find(lost.Kind, lost.Id) is { } entry && entry.Superblock == superblock && entry.Offset == lost.Offset)
            {
                metrics.Corrupt();
                entry.IsCorrupt = true;
                Log.Shortened(logger, superblock.Number, lost.Id, lost.Offset);
            }
        }

        if (isTorn)
        {
            Log.Torn(logger, superblock.Number, superblock.End);
        }
    }

    private sealed record Opened(uint Number, ILogFile File, SuperblockHeader? Header);

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Error,
            "Superblock {Superblock} is damaged from {From} to {To}. The records there are lost; later ones are still read. "
                + "This node abstains from consensus on chunks that may be affected"
        )]
        public static partial void Damaged(ILogger logger, uint superblock, long from, long to);

        [LoggerMessage(LogLevel.Error, "Superblock {Superblock} was truncated: {Id} at {Offset} is lost")]
        public static partial void Shortened(ILogger logger, uint superblock, string id, long offset);

        [LoggerMessage(LogLevel.Warning, "Superblock {Superblock}: a write was interrupted at {End}; unacknowledged records are dropped")]
        public static partial void Torn(ILogger logger, uint superblock, long end);

        [LoggerMessage(LogLevel.Warning, "Superblock {Superblock}: the bytes of {Id} at {Offset} do not match their checksum")]
        public static partial void CorruptTail(ILogger logger, uint superblock, string id, long offset);
    }
}
