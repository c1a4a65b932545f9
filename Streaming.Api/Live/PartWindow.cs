using Lifecycle.Contracts.Live;
using Streaming.Api.Playlists;
using Streaming.Api.Segments;

namespace Streaming.Api.Live;

/// <summary>The newest parts of a stream; immutable. It is empty unless the stream has low latency.</summary>
/// <param name="rows">Oldest first.</param>
internal sealed class PartWindow(LivePartRow[] rows)
{
    /// <summary>In a part's address, in place of the generation: a preload hint cannot know whether another one begins.</summary>
    public const int Version = 0;

    private readonly ILookup<(long, int, string), LivePartRow> _bySegment = rows.ToLookup(row =>
        (row.File.Sequence, row.File.Generation, row.File.Track)
    );

    public static PartWindow Empty { get; } = new([]);

    public LivePartRow? Newest => rows.LastOrDefault();

    public int NewestNumber => Newest?.Number ?? -1;

    /// <param name="openSequence">Later parts are left for the next read, which also has the segment before them.</param>
    public PartWindow With(IReadOnlyList<LivePartRow> added, long openSequence)
    {
        LivePartRow[] all = [.. rows, .. added.TakeWhile(row => row.File.Sequence <= openSequence)];
        return all.Length == rows.Length ? this : new(Array.FindAll(all, row => row.Number > all[^1].Number - LowLatency.ServedParts));
    }

    /// <returns><see langword="null"/> if the segments continue without parts.</returns>
    public LiveEdge? EdgeAfter(TimelineSegment last) =>
        Newest?.File is { } file && (file.Sequence > last.Sequence || file.Generation == last.Generation.Number)
            ? new(file.Sequence, Of(file.Sequence, file.Generation, file.Track).Count() - 1)
            : null;

    public IEnumerable<LivePartRow> Of(long sequence, int generation, string track) => _bySegment[(sequence, generation, track)];

    public ServedObject? Find(SegmentId id) =>
        Array.FindLast(rows, row => row.Number == id.Index && row.File.Track == id.Track) is { } part ? new(part.File.Object) : null;
}
