using Storage.Node.Log.Frames;

namespace Storage.Node.Log.Upkeep;

/// <summary>Reads all records slowly, to find decayed ones before all copies of a chunk have decayed.</summary>
public sealed partial class Scrub(LogIndex index, ChunkLog log, ILogger logger)
{
    /// <summary>Reads all records once, in the order of the files.</summary>
    /// <returns>The number of corrupt records.</returns>
    public async Task<int> RunAsync(long bytesPerSecond, TimeProvider time, CancellationToken ct)
    {
        var corrupt = 0;
        var buffer = new byte[Frame.MaxPayloadBytes];
        foreach (var (kind, id, entry) in index.All().OrderBy(record => (record.Entry.Superblock.Number, record.Entry.Offset)))
        {
            ct.ThrowIfCancellationRequested();
            try
            {
                if (index.Find(kind, id) == entry)
                {
                    log.Verify(id, entry, buffer.AsSpan(0, entry.Length));
                }
            }
            catch (InvalidDataException exception)
            {
                corrupt++;
                Log.Corrupt(logger, exception.Message);
            }
            catch (ObjectDisposedException)
            {
                continue; // moved meanwhile, and verified when it was copied
            }
            catch (IOException exception)
            {
                corrupt++;
                entry.IsCorrupt = true;
                Log.Unreadable(logger, id, entry.Superblock.Number, exception.Message);
            }

            await Task.Delay(TimeSpan.FromSeconds((double)entry.TotalBytes / bytesPerSecond), time, ct);
        }

        return corrupt;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "Scrub: {Reason}")]
        public static partial void Corrupt(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "Scrub: {Id} in superblock {Superblock} cannot be read: {Reason}")]
        public static partial void Unreadable(ILogger logger, string id, uint superblock, string reason);
    }
}
