using Microsoft.Win32.SafeHandles;

namespace Streaming.Api.Segments;

/// <summary>
/// A segment in memory, in a file or in a running fetch: exactly one of the three is set. Disposing closes the file or leaves the fetch.
/// </summary>
public readonly record struct OpenSegment(byte[]? Memory, SafeFileHandle? File, SegmentFetch? Fetch) : IDisposable
{
    public void Dispose()
    {
        File?.Dispose();
        Fetch?.Leave();
    }
}

/// <summary>Reads from memory, then disk, then the store. Requests for the same object share one fetch.</summary>
public sealed partial class SegmentCache(
    DiskTier disk,
    SegmentFetcher fetcher,
    IOptions<StreamingOptions> options,
    StreamingMetrics metrics,
    ILogger<SegmentCache> logger
) : IAsyncDisposable
{
    /// <summary>Larger objects are kept only on disk, so that one does not evict many others.</summary>
    private const long MaxInMemory = 16L << 20;
    private const int MaxShare = 8;

    /// <summary>After this many reads from disk, a segment is loaded into memory again.</summary>
    private const int PromoteAfter = 2;

    private readonly ScanResistantCache<byte[]> _memory = new(options.Value.MemoryBytes, (key, bytes, gaveWay) =>
    {
        if (gaveWay)
        {
            metrics.Evicted("memory");
            disk.Spill(key, bytes);
        }
    });
    private readonly ConcurrentDictionary<string, SegmentFetch> _fetches = new();
    private readonly ConcurrentDictionary<SegmentFetch, Task> _running = new();
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly long _maxInMemory = Math.Min(MaxInMemory, options.Value.MemoryBytes / MaxShare);

    public OpenSegment Open(ServedObject wanted)
    {
        if (OpenCached(wanted) is { } cached)
        {
            return cached;
        }

        lock (_gate)
        {
            if (_fetches.TryGetValue(wanted.Key, out var running) && running.TryJoin())
            {
                metrics.Read("joined");
                return new(null, null, running);
            }

            if (OpenCached(wanted) is { } fetched) // a fetch ended between the two checks
            {
                return fetched;
            }

            metrics.Read("store");
            return new(null, null, Begin(wanted, isAhead: false));
        }
    }

    /// <summary>
    /// Fetches the segment after <paramref name="sent"/> if a player is moving along its track: the one before is still in memory. Leaves
    /// half of the fetch slots to requests.
    /// </summary>
    public void ReadAhead(ServedObject sent)
    {
        if (
            sent.Neighbours is not ({ } before, { } after)
            || after.Bytes > _maxInMemory
            || IsCached(after)
            || !_memory.Contains(before.Key)
        )
        {
            return;
        }

        lock (_gate)
        {
            if (_fetches.Count < options.Value.ConcurrentFetches / 2 && !_fetches.ContainsKey(after.Key) && !IsCached(after))
            {
                metrics.Read("ahead");
                Begin(after, isAhead: true);
            }
        }
    }

    /// <summary>Removes the objects of a deleted video.</summary>
    public void Remove(IEnumerable<string> keys)
    {
        foreach (var key in keys)
        {
            _memory.Remove(key);
            disk.Remove(key);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(_running.Values);
        _stopping.Dispose();
    }

    private bool IsCached(ServedObject wanted) => _memory.Contains(wanted.Key) || disk.Contains(wanted.Key);

    /// <param name="isAhead">Whether no request waits for it. The cache itself is then the fetch's first reader.</param>
    private SegmentFetch Begin(ServedObject wanted, bool isAhead)
    {
        SegmentFetch fetch = new(wanted, wanted.Bytes <= _maxInMemory ? null : disk.Folder.NextFile());
        _fetches[wanted.Key] = fetch;
        _running[fetch] = Task.Run(() => RunAsync(fetch, isAhead), CancellationToken.None);
        return fetch;
    }

    private OpenSegment? OpenCached(ServedObject wanted)
    {
        if (_memory.TryGet(wanted.Key, out var bytes) || disk.TryGetPending(wanted.Key, out bytes))
        {
            metrics.Read("memory");
            return new(bytes, null, null);
        }

        if (!disk.TryOpen(wanted, out var file, out var hits))
        {
            return null;
        }

        metrics.Read("disk");
        return hits != PromoteAfter || wanted.Bytes > _maxInMemory ? new(null, file, null)
            : Promote(wanted, file) is { } promoted ? new(promoted, null, null)
            : null;
    }

    /// <summary>Loads a file into memory.</summary>
    /// <returns><see langword="null"/> if the file was truncated; it is then fetched again.</returns>
    private byte[]? Promote(ServedObject wanted, SafeFileHandle file)
    {
        using (file)
        {
            var bytes = GC.AllocateUninitializedArray<byte>((int)wanted.Bytes);
            if (RandomAccess.Read(file, bytes, 0) != bytes.Length)
            {
                disk.Remove(wanted.Key);
                return null;
            }

            _memory.TryAdd(wanted.Key, bytes, bytes.Length);
            return bytes;
        }
    }

    private async Task RunAsync(SegmentFetch fetch, bool isAhead)
    {
        FetchFailedException? failure = null;
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(fetch.Abandoned, _stopping.Token);
        try
        {
            await fetcher.FillAsync(fetch, ended.Token);
        }
        catch (OperationCanceledException)
        {
            failure = new(FetchFailure.Unavailable, "The fetch was cancelled.");
        }
        catch (FetchFailedException exception)
        {
            Log.FetchFailed(logger, fetch.Object.Key, exception.Message);
            failure = exception;
        }
        catch (Exception exception)
        {
            Log.FetchBroke(logger, exception, fetch.Object.Key);
            failure = new(FetchFailure.Unavailable, exception.Message, exception);
        }

        Keep(fetch, isWhole: failure is null, isAhead);
        lock (_gate)
        {
            _fetches.TryRemove(new(fetch.Object.Key, fetch));
            _running.TryRemove(fetch, out _);
        }

        fetch.End(failure);
        if (isAhead)
        {
            fetch.Leave();
        }
    }

    /// <summary>Runs before the fetch leaves the table, so that the next request finds either of them.</summary>
    private void Keep(SegmentFetch fetch, bool isWhole, bool isAhead)
    {
        if (isWhole && fetch.Memory is { } bytes)
        {
            _memory.TryAdd(fetch.Object.Key, bytes, bytes.Length, isAhead);
        }
        else if (isWhole)
        {
            disk.Adopt(fetch.Object.Key, fetch.Path!, fetch.Object.Bytes);
        }
        else if (fetch.Path is { } path)
        {
            DiskFolder.TryDelete(path);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Fetching {Key} failed: {Reason}")]
        public static partial void FetchFailed(ILogger logger, string key, string reason);

        [LoggerMessage(LogLevel.Error, "Fetching {Key} failed unexpectedly")]
        public static partial void FetchBroke(ILogger logger, Exception exception, string key);
    }
}
