using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Microsoft.Win32.SafeHandles;

namespace Streaming.Api.Segments;

/// <summary>
/// Keeps segments that memory has no room for in files. They are written in the background from a bounded queue: if the disk is too slow,
/// segments are dropped, and no request waits.
/// </summary>
public sealed partial class DiskTier(IOptions<StreamingOptions> options, StreamingMetrics metrics, ILogger<DiskTier> logger)
    : BackgroundService
{
    /// <summary>Segments that wait to be written. Their bytes are not part of the memory cache's budget.</summary>
    private const int QueueLength = 16;

    private readonly ScanResistantCache<DiskFile> _files = new(options.Value.DiskBytes, (_, file, gaveWay) =>
    {
        if (gaveWay)
        {
            metrics.Evicted("disk");
        }

        DiskFolder.TryDelete(file.Path);
    });
    private readonly ConcurrentDictionary<string, byte[]> _pending = new();
    private readonly Channel<string> _queue = Channel.CreateBounded<string>(QueueLength);

    /// <summary>Also holds the files of fetches that do not fit in memory.</summary>
    public DiskFolder Folder { get; } = new(options.Value.DiskPath);

    /// <summary>Opens a segment's file, which the caller must close. An evicted file stays readable while it is open.</summary>
    public bool TryOpen(ServedObject wanted, [NotNullWhen(true)] out SafeFileHandle? handle, out int hits)
    {
        handle = null;
        hits = 0;
        if (!_files.TryGet(wanted.Key, out var file))
        {
            return false;
        }

        try
        {
            handle = File.OpenHandle(file.Path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            if (RandomAccess.GetLength(handle) == wanted.Bytes)
            {
                hits = Interlocked.Increment(ref file.Hits);
                return true;
            }
        }
        catch (IOException)
        {
            // Evicted meanwhile, or deleted from outside.
        }

        handle?.Dispose();
        _files.Remove(wanted.Key);
        return false;
    }

    public bool Contains(string key) => _pending.ContainsKey(key) || _files.Contains(key);

    /// <summary>Finds a segment that waits to be written.</summary>
    public bool TryGetPending(string key, [NotNullWhen(true)] out byte[]? bytes) => _pending.TryGetValue(key, out bytes);

    /// <summary>Adds a segment that memory has evicted.</summary>
    public void Spill(string key, byte[] bytes)
    {
        if (options.Value.DiskBytes > 0 && !_files.Contains(key) && _pending.TryAdd(key, bytes) && !_queue.Writer.TryWrite(key))
        {
            _pending.TryRemove(key, out _);
        }
    }

    /// <summary>Adds a complete file of <see cref="Folder"/> to the cache.</summary>
    public void Adopt(string key, string path, long bytes)
    {
        if (!_files.TryAdd(key, new(path), bytes))
        {
            DiskFolder.TryDelete(path);
        }
    }

    public void Remove(string key)
    {
        _pending.TryRemove(key, out _);
        _files.Remove(key);
    }

    public override void Dispose()
    {
        base.Dispose();
        Folder.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var key in _queue.Reader.ReadAllAsync(stoppingToken))
        {
            if (_pending.TryGetValue(key, out var bytes))
            {
                await WriteAsync(key, bytes, stoppingToken);
                _pending.TryRemove(key, out _);
            }
        }
    }

    private async Task WriteAsync(string key, byte[] bytes, CancellationToken ct)
    {
        var path = Folder.NextFile();
        try
        {
            using (var handle = DiskFolder.Create(path))
            {
                await RandomAccess.WriteAsync(handle, bytes, 0, ct);
            }

            if (_pending.ContainsKey(key))
            {
                Adopt(key, path, bytes.Length);
            }
            else
            {
                DiskFolder.TryDelete(path); // the video was deleted meanwhile
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Log.NotWritten(logger, key, exception.Message);
            DiskFolder.TryDelete(path);
        }
    }

    private sealed class DiskFile(string path)
    {
        public string Path => path;

        public int Hits;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "{Key} could not be written to the disk cache: {Reason}")]
        public static partial void NotWritten(ILogger logger, string key, string reason);
    }
}
