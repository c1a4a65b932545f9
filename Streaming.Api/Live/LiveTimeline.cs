using Streaming.Api.Segments;

namespace Streaming.Api.Live;

/// <summary>One track of a generation.</summary>
internal sealed record TimelineTrack(LiveTrackRow Row, ServedObject Init)
{
    public string Name => Row.Name;
}

/// <summary>
/// The tracks of one input connection, with their own initialization segments and timestamps. Two generations are separated by a
/// discontinuity.
/// </summary>
/// <param name="Number">The version in the addresses of its segments.</param>
/// <param name="Earlier">The number of generations before it.</param>
/// <param name="Tracks">Video before audio, the best first.</param>
internal sealed record LiveGeneration(int Number, int Earlier, TimelineTrack[] Tracks)
{
    /// <summary>
    /// Finds the track that a playlist plays here. If none has that name, the best of its kind replaces it: a new input can have other
    /// tracks, and players must be able to continue.
    /// </summary>
    public int IndexFor(string name, bool isVideo)
    {
        var index = Array.FindIndex(Tracks, track => track.Name == name);
        return Math.Max(0, index >= 0 ? index : Array.FindIndex(Tracks, track => track.Row.IsVideo == isVideo));
    }
}

/// <param name="Microseconds">A whole number, so that replicas get the same window in any order of addition.</param>
/// <param name="At">When its first sample was captured.</param>
internal sealed record LiveFile(ServedObject Object, long Microseconds, DateTime At);

/// <summary>The segments of all tracks with one media sequence number.</summary>
/// <param name="Begins">Whether it is the first of its generation.</param>
/// <param name="Files">In the order of the generation's tracks.</param>
internal sealed record TimelineSegment(long Sequence, LiveGeneration Generation, bool Begins, LiveFile[] Files)
{
    public long Microseconds { get; } = Files.Max(file => file.Microseconds);
}

/// <summary>
/// The newest segments of a stream; immutable. The listed window depends only on the last segment, so all replicas that know it list the
/// same. As much is kept before the window, for players with an older playlist (RFC 8216, 6.2.2). Older segments are read from the
/// database.
/// </summary>
/// <param name="window">The minimum length of the window in microseconds, once the stream is that long.</param>
/// <param name="start">The position before the first segment that was added.</param>
/// <param name="kept">Oldest first.</param>
internal sealed class LiveTimeline(long window, LiveStart start, TimelineSegment[] kept, LiveGeneration[] generations)
{
    public TimelineSegment[] Kept => kept;

    public LiveGeneration[] Generations => generations;

    public PartWindow Parts { get; private init; } = PartWindow.Empty;

    /// <summary>The segments that playlists list.</summary>
    public ReadOnlyMemory<TimelineSegment> Window { get; } = kept.AsMemory(FirstOf(kept, window));

    /// <summary>Where the next read continues.</summary>
    public LivePosition Position =>
        new(
            kept is [.., var last] ? last.Sequence : start.After.Sequence,
            generations is [.., var newest] ? newest.Number : start.After.Generation,
            Parts.NewestNumber
        );

    public static LiveTimeline Begin(int windowSeconds, LiveStart start) => new(windowSeconds * 1_000_000L, start, [], []);

    /// <exception cref="KeyNotFoundException">The writer has not stored all tracks of a segment.</exception>
    public LiveTimeline With(LiveChanges changes)
    {
        var (_, newSegments, newParts, newTracks) = changes;
        List<LiveGeneration> all = [.. generations];
        foreach (var group in newTracks.GroupBy(track => track.Generation))
        {
            var earlier = all is [.., var newest] ? newest.Earlier + 1 : start.EarlierGenerations;
            all.Add(new(group.Key, earlier, [.. group.Select(row => new TimelineTrack(row, new(row.Init)))]));
        }

        var byNumber = all.ToDictionary(generation => generation.Number);
        List<TimelineSegment> segments = [.. kept];
        foreach (var group in newSegments.GroupBy(segment => segment.Sequence))
        {
            var generation = byNumber[group.First().Generation];
            var files = group.ToDictionary(
                row => row.Track,
                row => new LiveFile(new(row.Object), (long)Math.Round(row.Seconds * 1e6), row.At)
            );
            var begins = segments is [.., var last] ? last.Generation.Number != generation.Number : group.Key == 0;
            segments.Add(new(group.Key, generation, begins, [.. generation.Tracks.Select(track => files[track.Name])]));
        }

        segments.RemoveRange(0, FirstOf(segments, StreamOptions.KeptWindows * window));
        if (segments is [var oldest, ..])
        {
            all.RemoveAll(generation => generation.Number < oldest.Generation.Number);
        }

        return new(window, start, [.. segments], [.. all])
        {
            Parts = Parts.With(newParts, segments is [.., var closed] ? closed.Sequence + 1 : 0),
        };
    }

    /// <returns><see langword="null"/> if it is not kept here.</returns>
    public ServedObject? Find(SegmentId id)
    {
        if (id.Index is not { } sequence)
        {
            var generation = Array.Find(generations, generation => generation.Number == id.Version);
            return generation?.Tracks.FirstOrDefault(track => track.Name == id.Track)?.Init;
        }

        if (kept is not [var first, ..] || sequence < first.Sequence || sequence - first.Sequence >= kept.Length)
        {
            return null;
        }

        var segment = kept[sequence - first.Sequence];
        var index = Array.FindIndex(segment.Generation.Tracks, track => track.Name == id.Track);
        return index >= 0 && segment.Generation.Number == id.Version ? segment.Files[index].Object : null;
    }

    /// <summary>Whether the segment is newer than all that are here.</summary>
    public bool IsBehind(SegmentId id) => id.Index > Position.Sequence || id.Version > Position.Generation;

    /// <summary>Whether the segment is older than all that are here.</summary>
    public bool IsBefore(SegmentId id) =>
        kept is [var first, ..] && (id.Index is { } sequence ? sequence < first.Sequence : id.Version < first.Generation.Number);

    /// <summary>Returns the index of the first segment of the last <paramref name="microseconds"/>.</summary>
    private static int FirstOf(IReadOnlyList<TimelineSegment> segments, long microseconds)
    {
        var first = segments.Count;
        for (long sum = 0; first > 0 && sum < microseconds; first--)
        {
            sum += segments[first - 1].Microseconds;
        }

        return first;
    }
}
