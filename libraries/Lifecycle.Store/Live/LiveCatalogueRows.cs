using Lifecycle.Contracts.Media;

namespace Lifecycle.Store.Live;

/// <summary>A reader's position in a stream.</summary>
/// <param name="Sequence">The sequence number of the last segment that was read.</param>
/// <param name="Generation">The last generation whose tracks were read.</param>
/// <param name="Part">The number of the last part that was read.</param>
public sealed record LivePosition(long Sequence, int Generation, int Part = -1)
{
    public static LivePosition Nothing { get; } = new(-1, -1);
}

/// <summary>The start for a reader that does not need the whole stream.</summary>
/// <param name="After">The position before the first segment to read.</param>
/// <param name="EarlierGenerations">How many generations ended before it: discontinuities that the reader never sees.</param>
public sealed record LiveStart(LivePosition After, int EarlierGenerations)
{
    public static LiveStart Beginning { get; } = new(LivePosition.Nothing, 0);
}

/// <summary>The state of a stream, as its viewers need it.</summary>
/// <param name="IsOpen">Whether the workflow has decided who can watch.</param>
/// <param name="HasEnded">Whether no segment can follow: no worker holds the lease, and none can claim it.</param>
/// <param name="IsSwept">Whether its segments were removed, or will be because the recording was deleted or edited.</param>
/// <param name="IsRecorded">Whether the recording is a READY video.</param>
/// <param name="HeldUntil">If set, no reader sees a later segment, or the end, before this time.</param>
public sealed record LiveStreamRow(
    StreamStatus Status,
    bool IsOpen,
    Guid VideoId,
    bool HasEnded,
    bool IsSwept,
    bool IsRecorded,
    AccessResource Resource,
    DateTimeOffset? HeldUntil
);

/// <param name="Bandwidth">The encoder's maximum bit rate, in bit/s.</param>
public sealed record LiveTrackRow(
    int Generation,
    string Name,
    bool IsVideo,
    StoredObject Init,
    string Codecs,
    int Bandwidth,
    int? Width,
    int? Height,
    double? FrameRate
);

/// <param name="At">When its first sample arrived.</param>
public sealed record LiveSegmentRow(long Sequence, string Track, int Generation, StoredObject Object, double Seconds, DateTime At);

/// <param name="Number">Counts the parts of the whole stream.</param>
/// <param name="File">Has the sequence number of the part's segment.</param>
public sealed record LivePartRow(int Number, bool IsIndependent, LiveSegmentRow File);

/// <param name="Segments">Ordered by sequence number, with all tracks of each.</param>
/// <param name="Tracks">Ordered by generation: video before audio, best first.</param>
public sealed record LiveChanges(
    LiveStreamRow Stream,
    IReadOnlyList<LiveSegmentRow> Segments,
    IReadOnlyList<LivePartRow> Parts,
    IReadOnlyList<LiveTrackRow> Tracks
);
