namespace VideoPlatform.Media;

/// <summary>Positions in a source, without the end.</summary>
public sealed record ChunkExtent(long Start, long End);

/// <param name="SegmentEnds">For each segment, the position up to which the source is read for its video and audio.</param>
/// <param name="MediaEnd">The position after the media data. The index can follow there.</param>
public sealed record SourceLayout(IReadOnlyList<long> SegmentEnds, long MediaEnd)
{
    /// <summary>How much of the beginning ffmpeg reads to open the file.</summary>
    public long ProbedBytes { get; init; }

    /// <summary>The frames that each chunk reads. <see langword="null"/> in plans of earlier releases.</summary>
    public IReadOnlyList<ChunkExtent>? Chunks { get; init; }

    /// <summary>Returns the bytes that are needed to encode the first <paramref name="segments"/> segments.</summary>
    public IEnumerable<(long Start, long End)> RangesOf(int segments) => [(0, SegmentEnds[segments - 1]), (MediaEnd, long.MaxValue)];

    public IEnumerable<(long Start, long End)> RangesOf(ChunkPlan chunk) =>
        Chunks?[chunk.Index] is var (start, end)
            ? [(0, ProbedBytes), (start, end), (MediaEnd, long.MaxValue)]
            : RangesOf(chunk.FirstSegment + chunk.SegmentCount);
}
