using System.Diagnostics.CodeAnalysis;

namespace VideoPlatform.Media;

/// <summary>Writes the bytes from <paramref name="start"/> up to <paramref name="end"/> to the same place in the local file.</summary>
public delegate Task RangeDownload(long start, long end, CancellationToken ct);

/// <summary>
/// A local copy of a source that is downloaded as far as it is needed (ADR 32). The file has its full length from the start; what has not
/// been fetched reads as zeros. Tasks can share it.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "A SemaphoreSlim whose wait handle is never used holds no resource.")]
public sealed class SourceFile
{
    private const int BlockBytes = 64 << 10;

    /// <summary>16 MiB.</summary>
    private const int MaxRequestBlocks = 256;

    /// <summary>Stores limit the rate of a connection.</summary>
    private const int ParallelRequests = 4;

    private readonly SemaphoreSlim _downloading = new(1);
    private readonly RangeDownload? _download;
    private readonly bool[] _missing;

    /// <param name="path">An existing file with the source's length.</param>
    /// <param name="download"><see langword="null"/> if the file has all its bytes.</param>
    public SourceFile(string path, RangeDownload? download = null)
    {
        (Path, Bytes, _download) = (System.IO.Path.GetFullPath(path), new FileInfo(path).Length, download);
        _missing = new bool[(Bytes + BlockBytes - 1) / BlockBytes];
        Array.Fill(_missing, download is not null);
    }

    public string Path { get; }

    public long Bytes { get; }

    public bool IsComplete => !_missing.Contains(true);

    public Task FetchAllAsync(CancellationToken ct) => FetchAsync([(0, Bytes)], ct);

    /// <summary>Downloads what is missing of these ranges. After a failure or a cancellation, the next call continues.</summary>
    /// <param name="ranges">In bytes, without their ends. They can overlap, and exceed the file.</param>
    public async Task FetchAsync(IEnumerable<(long Start, long End)> ranges, CancellationToken ct)
    {
        var wanted = new bool[_missing.Length];
        foreach (var (start, end) in ranges)
        {
            for (var block = start / BlockBytes; block < wanted.Length && block * BlockBytes < end; block++)
            {
                wanted[block] = true;
            }
        }

        // Callers take turns, so that a task which needs a little does not wait for the end of another's long download.
        while (Requests(wanted).Any())
        {
            await _downloading.WaitAsync(ct);
            try
            {
                await Task.WhenAll(Requests(wanted).Take(ParallelRequests).Select(DownloadAsync));
            }
            finally
            {
                _downloading.Release();
            }
        }

        async Task DownloadAsync((int First, int End) blocks)
        {
            await _download!((long)blocks.First * BlockBytes, Math.Min((long)blocks.End * BlockBytes, Bytes), ct);
            Array.Clear(_missing, blocks.First, blocks.End - blocks.First);
        }
    }

    /// <summary>Returns the runs of blocks that are wanted and missing.</summary>
    private IEnumerable<(int First, int End)> Requests(bool[] wanted)
    {
        for (int first = 0, end; first < wanted.Length; first = Math.Max(end, first + 1))
        {
            end = first;
            while (end < wanted.Length && end - first < MaxRequestBlocks && wanted[end] && _missing[end])
            {
                end++;
            }
            if (end > first)
            {
                yield return (first, end);
            }
        }
    }
}
