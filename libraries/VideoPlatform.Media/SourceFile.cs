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
    /// <summary>Half a second of video at 2 Mbit/s, and more than most single frames.</summary>
    public const int DefaultMinSkippedBytes = 128 << 10;

    private const int BlockBytes = 64 << 10;
    private const int MaxRequestBytes = 16 << 20;

    /// <summary>Stores limit the rate of a connection, and small requests mostly wait.</summary>
    private const int ParallelRequests = 16;

    /// <summary>Callers take turns, so that a task which needs a little does not wait for the end of another's long download.</summary>
    private const int TurnBytes = 4 * MaxRequestBytes;

    private const int TurnRanges = 4 * ParallelRequests;

    private readonly SemaphoreSlim _downloading = new(1);
    private readonly RangeDownload? _download;
    private readonly MissingRanges _missing;

    /// <param name="path">An existing file with the source's length.</param>
    /// <param name="download"><see langword="null"/> if the file has all its bytes.</param>
    public SourceFile(string path, RangeDownload? download = null)
    {
        (Path, Bytes, _download) = (System.IO.Path.GetFullPath(path), new FileInfo(path).Length, download);
        _missing = new(download is null ? 0 : Bytes);
    }

    public string Path { get; }

    public long Bytes { get; }

    public bool IsComplete => _missing.IsEmpty;

    /// <summary>The smallest gap between two samples that is worth another request.</summary>
    public long MinSkippedBytes { get; init; } = DefaultMinSkippedBytes;

    /// <summary>Called with the size of the copies that are about to be written beside the file. Throws if they would not fit.</summary>
    public Action<long>? AdmitCopies { get; init; }

    public Task FetchAllAsync(CancellationToken ct) => FetchAsync([(0, Bytes)], ct);

    /// <summary>Downloads what is missing of the blocks with these ranges. After a failure, the next call continues.</summary>
    /// <param name="ranges">In bytes, without their ends. They can overlap, and exceed the file.</param>
    public Task FetchAsync(IEnumerable<(long Start, long End)> ranges, CancellationToken ct) =>
        DownloadAsync(Join(ranges.Select(range => (Floor(range.Start), Floor(Math.Min(range.End, Bytes) + BlockBytes - 1))), 1), ct);

    /// <summary>Downloads many small ranges, and the gaps between them that are below <see cref="MinSkippedBytes"/>.</summary>
    public Task FetchSamplesAsync(IEnumerable<(long Start, long End)> ranges, CancellationToken ct) =>
        DownloadAsync(Join(ranges, MinSkippedBytes), ct);

    private static long Floor(long position) => position / BlockBytes * BlockBytes;

    private List<(long Start, long End)> Join(IEnumerable<(long Start, long End)> ranges, long minGap)
    {
        List<(long Start, long End)> joined = [];
        foreach (var (start, end) in ranges.Select(range => (range.Start, Math.Min(range.End, Bytes))).Order())
        {
            if (joined is [.., var last] && start - last.End < minGap)
            {
                joined[^1] = (last.Start, Math.Max(last.End, end));
            }
            else
            {
                joined.Add((start, end));
            }
        }
        return joined;
    }

    private async Task DownloadAsync(List<(long Start, long End)> ranges, CancellationToken ct)
    {
        foreach (var turn in Turns(ranges).Where(turn => turn.SelectMany(_missing.Within).Any()))
        {
            await _downloading.WaitAsync(ct);
            try
            {
                await Parallel.ForEachAsync(
                    turn.SelectMany(_missing.Within),
                    new ParallelOptions { MaxDegreeOfParallelism = ParallelRequests, CancellationToken = ct },
                    async (range, stop) =>
                    {
                        await _download!(range.Start, range.End, stop);
                        _missing.Remove(range.Start, range.End);
                    }
                );
            }
            finally
            {
                _downloading.Release();
            }
        }
    }

    private static IEnumerable<List<(long Start, long End)>> Turns(List<(long Start, long End)> ranges)
    {
        List<(long Start, long End)> turn = [];
        foreach (var (first, end) in ranges)
        {
            for (var start = first; start < end; start += MaxRequestBytes)
            {
                turn.Add((start, Math.Min(end, start + MaxRequestBytes)));
                if (turn.Count == TurnRanges || turn.Sum(range => range.End - range.Start) >= TurnBytes)
                {
                    yield return turn;
                    turn = [];
                }
            }
        }
        yield return turn;
    }
}
