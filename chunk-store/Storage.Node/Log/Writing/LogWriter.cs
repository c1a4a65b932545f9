using System.Diagnostics;
using System.Threading.Channels;
using Storage.Node.Log.Files;
using Storage.Node.Log.Superblocks;

namespace Storage.Node.Log.Writing;

/// <summary>
/// The only writer of frames. Records that arrive during a write form the next batch: many records, one write, one fsync. They are
/// acknowledged and indexed only after the fsync.
/// </summary>
/// <remarks>
/// Copying large chunks takes as long as their fsync, so the next ones are written meanwhile. They wait for an fsync of their own. Other
/// records take no part in this: it would leave a start unsure of one more batch, and damage to an acceptor's state must be recognized.
/// </remarks>
public sealed partial class LogWriter : IAsyncDisposable
{
    private const int QueueLength = 256;

    /// <summary>Limits of one batch. They bound what a start has to verify, and how long the first record waits for the last.</summary>
    private const int BatchBytes = 16 << 20;
    private const int BatchRecords = 1024;

    private const int LargeBytes = 256 << 10;

    private readonly Channel<Append> _queue = Channel.CreateBounded<Append>(new BoundedChannelOptions(QueueLength) { SingleReader = true });

    /// <summary>The keys of the records that have left the queue and are not yet durable.</summary>
    private readonly HashSet<(bool, string)> _keys = [];
    private readonly LogFolder _folder;
    private readonly LogIndex _index;
    private readonly NodeMetrics _metrics;
    private readonly ILogger _logger;
    private readonly Task _running;
    private volatile bool _isFailing;

    public LogWriter(LogFolder folder, LogIndex index, NodeMetrics metrics, ILogger logger)
    {
        (_folder, _index, _metrics, _logger) = (folder, index, metrics, logger);
        _running = Task.Run(RunAsync);
    }

    /// <summary>Whether the last batch could not be written.</summary>
    public bool IsFailing => _isFailing;

    private bool IsLargeNext => _queue.Reader.TryPeek(out var next) && IsLarge(next);

    /// <param name="ct">Cancels only the wait for a place in the queue: the writer reads the buffer of a queued record.</param>
    /// <returns>See <see cref="Append.Ended"/>.</returns>
    /// <exception cref="IOException">The record is not durable. A <see cref="DiskFullException"/> if there is no room.</exception>
    public async Task<bool> AppendAsync(Append append, CancellationToken ct)
    {
        try
        {
            await _queue.Writer.WriteAsync(append, ct);
        }
        catch (ChannelClosedException exception)
        {
            throw new IOException("The node is stopping.", exception);
        }

        return await append.Ended;
    }

    /// <summary>Completes when everything that was queued is written.</summary>
    public async ValueTask DisposeAsync()
    {
        _queue.Writer.TryComplete();
        await _running;
    }

    private async Task RunAsync()
    {
        List<Append> written = [];
        while (written.Count > 0 || await _queue.Reader.WaitToReadAsync())
        {
            written = await CommitAsync(written);
        }
    }

    /// <param name="batch">The records that were written during the last fsync. Waiting ones are added.</param>
    /// <returns>The records that were written during this one.</returns>
    private async Task<List<Append>> CommitAsync(List<Append> batch)
    {
        var written = batch.Count;
        if (written == 0 || !IsLargeNext)
        {
            Collect(batch, BatchRecords);
        }

        if (batch.Count == 0)
        {
            return batch;
        }

        Superblock? superblock = null;
        List<Append> next = [];
        Exception? nextFailure = null;
        var isWritten = false;
        var started = Stopwatch.GetTimestamp();
        try
        {
            superblock = written > 0 ? _folder.Active! : _folder.Writable();
            Write(superblock, batch[written..], written > 0 ? batch[written - 1].Frame.End : superblock.End);
            isWritten = true;
            if (batch.TrueForAll(IsLarge))
            {
                var flushing = Task.Run(superblock.File.Flush);
                nextFailure = await WriteNextAsync(superblock, next, batch[^1].Frame.End, flushing);
                await flushing;
            }
            else
            {
                superblock.File.Flush();
            }
        }
        catch (Exception exception) // any failure: the log continues, the callers get it
        {
            Refuse([.. batch, .. next], superblock, isWritten, exception);
            return [];
        }

        Acknowledge(batch, superblock, started);
        if (nextFailure is null)
        {
            return next;
        }

        Refuse(next, superblock, isWritten: false, nextFailure);
        return [];
    }

    /// <summary>Moves records from the queue to a batch, until it has <paramref name="most"/>.</summary>
    private void Collect(List<Append> batch, int most, bool isLargeOnly = false)
    {
        var bytes = batch.Sum(append => append.Bytes.Length);
        while (
            batch.Count < most
            && _queue.Reader.TryPeek(out var next)
            && (bytes == 0 || bytes + next.Bytes.Length <= BatchBytes)
            && (!isLargeOnly || IsLarge(next))
            && !_keys.Contains(next.Key)
            && _queue.Reader.TryRead(out next)
        )
        {
            if (!next.IsWanted)
            {
                next.End(isWritten: false);
                continue;
            }

            _keys.Add(next.Key);
            batch.Add(next);
            bytes += next.Bytes.Length;
        }
    }

    /// <summary>Writes large chunks as they arrive, one at a time, so that the fsync's records are acknowledged soon after it.</summary>
    /// <returns>The failure of a write. It must not end the fsync's batch.</returns>
    private async Task<Exception?> WriteNextAsync(Superblock superblock, List<Append> next, long end, Task flushing)
    {
        while (!flushing.IsCompleted && _folder.HasRoomAt(end))
        {
            var count = next.Count;
            if (await Task.WhenAny(flushing, _queue.Reader.WaitToReadAsync().AsTask()) != flushing)
            {
                Collect(next, count + 1, isLargeOnly: true);
            }

            if (next.Count == count)
            {
                break;
            }

            try
            {
                Write(superblock, next[count..], end);
                end = next[count].Frame.End;
            }
            catch (Exception exception) // any failure: its callers get it
            {
                return exception;
            }
        }

        return null;
    }

    private static bool IsLarge(Append append) => append is { Key.IsAcceptor: false, Bytes.Length: >= LargeBytes };

    private static void Write(Superblock superblock, List<Append> records, long offset)
    {
        var end = offset;
        foreach (var append in records)
        {
            append.Place(superblock.Identity, end, durableBefore: superblock.End);
            end = append.Frame.End;
        }

        if (records.Count > 0)
        {
            superblock.File.Write([.. records.Select(append => append.Bytes)], offset);
        }
    }

    private void Acknowledge(List<Append> batch, Superblock superblock, long started)
    {
        superblock.End = batch[^1].Frame.End;
        _isFailing = false;
        _metrics.Committed(batch.Count, superblock.End - batch[0].Frame.Offset, Stopwatch.GetElapsedTime(started));
        foreach (var append in batch)
        {
            _index.Apply(append.Frame, superblock);
            _keys.Remove(append.Key);
            append.End(isWritten: true);
        }
    }

    private void Refuse(List<Append> batch, Superblock? superblock, bool isWritten, Exception exception)
    {
        _isFailing = true;
        _metrics.CommitFailed();
        if (superblock is null)
        {
            Log.NotBegun(_logger, batch.Count, exception.Message);
        }
        else if (exception is DiskFullException && !isWritten && TryCutBack(superblock))
        {
            Log.DiskFull(_logger, batch.Count);
        }
        else
        {
            Log.TakenOut(_logger, exception, superblock.Number, superblock.End, batch.Count);
            _folder.TakeOut(superblock);
            TryBegin();
        }

        var refusal = exception as IOException ?? new IOException(exception.Message, exception);
        _keys.Clear();
        foreach (var append in batch)
        {
            append.Fail(refusal);
        }
    }

    /// <summary>Removes the traces of a write that found no room. Without them, the superblock stays usable.</summary>
    private static bool TryCutBack(Superblock superblock)
    {
        try
        {
            superblock.File.Truncate(superblock.End);
            superblock.File.Flush();
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>
    /// Begins the next superblock immediately, because its header has the fence. Otherwise the refused records could reappear after a
    /// restart.
    /// </summary>
    private void TryBegin()
    {
        try
        {
            _folder.Writable();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Log.NotBegun(_logger, 0, exception.Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "No new superblock could be created; {Records} records were refused: {Reason}")]
        public static partial void NotBegun(ILogger logger, int records, string reason);

        [LoggerMessage(LogLevel.Warning, "The disk is full; {Records} records were refused")]
        public static partial void DiskFull(ILogger logger, int records);

        [LoggerMessage(
            LogLevel.Error,
            "Superblock {Superblock} could not be written and is now read-only up to {End}; {Records} records were refused"
        )]
        public static partial void TakenOut(ILogger logger, Exception exception, uint superblock, long end, int records);
    }
}
