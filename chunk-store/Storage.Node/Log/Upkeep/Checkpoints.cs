using Storage.Node.Log.Superblocks;

namespace Storage.Node.Log.Upkeep;

/// <summary>Keeps starts short: checkpoints sealed superblocks completely, and the active one from time to time.</summary>
public sealed partial class Checkpoints(LogFolder folder, ILogger logger)
{
    /// <summary>Maximum bytes of the active superblock that a start has to scan.</summary>
    private const long UncoveredBytes = 32 << 20;

    private readonly Lock _lock = new();

    public void TakeDue() => Take(UncoveredBytes);

    /// <summary>Checkpoints all that have changed.</summary>
    public void TakeAll() => Take(activeSlackBytes: 0);

    private void Take(long activeSlackBytes)
    {
        lock (_lock)
        {
            var active = folder.Active;
            bool IsDue(Superblock superblock) => superblock.End - superblock.CheckpointedTo > (superblock == active ? activeSlackBytes : 0);

            foreach (var superblock in folder.All().Where(superblock => superblock.Gaps.Count == 0 && IsDue(superblock)))
            {
                try
                {
                    Checkpoint.Take(folder.Disk, superblock);
                }
                catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ObjectDisposedException)
                {
                    // Without a checkpoint, the next start scans the file. A disposed one was deleted meanwhile.
                    Log.NotTaken(logger, superblock.Number, exception.Message);
                }
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Superblock {Superblock} could not be checkpointed: {Reason}")]
        public static partial void NotTaken(ILogger logger, uint superblock, string reason);
    }
}
