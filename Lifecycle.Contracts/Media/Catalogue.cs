using System.Text.Json.Serialization;

namespace Lifecycle.Contracts.Media;

/// <summary>
/// Describes one READY version of a video: every object with its size, checksum and measured properties. The finalizing task writes it once
/// and commits it with the transition to READY. It never changes afterwards, and playlists are rendered from it alone.
/// </summary>
public sealed record Catalogue
{
    /// <summary>The version that this catalogue describes. It starts at 1 and grows with each re-encoding.</summary>
    public required int Version { get; init; }

    /// <summary>Presentation duration in seconds: the sum of the segment durations of the longest rendition.</summary>
    public required double DurationSeconds { get; init; }

    /// <summary>
    /// The target duration of its playlists in seconds. It must not change while a playlist grows, so the plan decides it. 0 in catalogues
    /// of earlier versions of the platform: then the longest segment decides.
    /// </summary>
    public int TargetSeconds { get; init; }

    /// <summary>How much of the version this is. A stored catalogue is whole.</summary>
    [JsonIgnore]
    public Extent Extent { get; init; }

    /// <summary>Best first. Empty for a source without video.</summary>
    public required IReadOnlyList<VideoRendition> Video { get; init; }

    /// <summary>The default track first. Empty for a source without audio.</summary>
    public required IReadOnlyList<AudioRendition> Audio { get; init; }

    /// <summary>AV1 and HDR renditions. They are apart from <see cref="Video"/>, whose readers expect what every device plays.</summary>
    public IReadOnlyList<VideoRendition>? Alternatives { get; init; }

    public OptimizationReport? Optimization { get; init; }

    /// <summary>Whether the larger renditions were left out, until a viewer wants them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsArchived { get; init; }

    /// <summary>The names of the renditions that the archiving left out.</summary>
    public IReadOnlyList<string>? RemovedRenditions { get; init; }

    public StoredObject? Poster { get; init; }

    public Storyboard? Storyboard { get; init; }
}

/// <summary>How much of a version a catalogue lists.</summary>
public enum Extent
{
    Whole,

    /// <summary>What is finished so far. The rest follows.</summary>
    Growing,

    /// <summary>What was finished when the processing failed.</summary>
    Abandoned,
}

/// <param name="Key">The full object key. It contains the token of the lease that wrote the object.</param>
/// <param name="Bytes">Size in bytes.</param>
/// <param name="Sha256">Lower-case hexadecimal SHA-256 of the content.</param>
/// <param name="ContentType">The media type that the object is served with.</param>
public sealed record StoredObject(string Key, long Bytes, string Sha256, string ContentType);

/// <summary>One CMAF segment: a moof box and its mdat, which starts with a sync sample.</summary>
/// <param name="Start">When it begins for a viewer, in the track's timescale.</param>
/// <param name="Duration">Sum of the sample durations without <see cref="AudioRendition.Priming"/>, in the track's timescale.</param>
/// <param name="Samples">Number of samples (video frames or audio access units).</param>
/// <param name="KeyFrameBytes">Bytes up to the end of the first sample: the range in an I-frame playlist. 0 for audio.</param>
public sealed record Segment(StoredObject Object, long Start, long Duration, int Samples, long KeyFrameBytes);

/// <summary>
/// The properties of every track. The name is unique in a catalogue and appears in URIs: lower-case letters, digits and hyphens.
/// </summary>
public abstract record Track
{
    public required string Name { get; init; }

    /// <summary>RFC 6381 codec string, read from the initialization segment.</summary>
    public required string Codecs { get; init; }

    /// <summary>Ticks per second, as in the track's mdhd box.</summary>
    public required int Timescale { get; init; }

    /// <summary>Measured peak segment bit rate: the largest of bytes x 8 / duration over all segments, in bit/s.</summary>
    public required int PeakBandwidth { get; init; }

    /// <summary>Measured average bit rate over all segments, in bit/s.</summary>
    public required int AverageBandwidth { get; init; }

    public required StoredObject Init { get; init; }

    public required IReadOnlyList<Segment> Segments { get; init; }

    /// <summary>Returns the segment's duration in seconds.</summary>
    public double SecondsOf(Segment segment) => (double)segment.Duration / Timescale;
}

/// <summary>A rendition of the ladder, named after its height: <c>720p</c>.</summary>
public sealed record VideoRendition : Track
{
    public required int Width { get; init; }

    public required int Height { get; init; }

    /// <summary>Frames per second, with at most 3 decimals. For a variable frame rate, the highest sustained rate.</summary>
    public required double FrameRate { get; init; }

    /// <summary>Ticks that its edit list skips. <see langword="null"/> if an earlier release timed its samples otherwise.</summary>
    public int? Delay { get; init; }

    /// <summary>PQ or HLG, or <see langword="null"/> for SDR.</summary>
    public string? VideoRange { get; init; }
}

/// <summary>One audio track of the source, encoded once.</summary>
public sealed record AudioRendition : Track
{
    /// <summary>The RFC 5646 language tag, or <c>und</c> if the source names none.</summary>
    public required string Language { get; init; }

    /// <summary>The name that a player shows in its menu.</summary>
    public required string Label { get; init; }

    public required int Channels { get; init; }

    public required bool IsDefault { get; init; }

    /// <summary>Whether it also describes what is seen.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDescription { get; init; }

    /// <summary>Returns the label of an audio description. Our player translates the added words.</summary>
    /// <param name="name">A title or the name of a language, if there is one.</param>
    public static string DescribedLabel(string? name) => name is null ? "Audio description" : $"{name} (audio description)";

    /// <summary>Ticks of silence at the start of its first segment, which its edit list skips.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Priming { get; init; }
}

/// <summary>Preview images: one sprite and the WebVTT file that maps times to its tiles.</summary>
/// <param name="Sprite">The JPEG sprite.</param>
/// <param name="TileWidth">Width of a tile in pixels.</param>
/// <param name="TileHeight">Height of a tile in pixels.</param>
/// <param name="Count">Tiles in use.</param>
/// <param name="IntervalSeconds">Seconds of video per tile.</param>
public sealed record Storyboard(
    StoredObject Sprite,
    int Columns,
    int Rows,
    int TileWidth,
    int TileHeight,
    int Count,
    double IntervalSeconds
);

/// <summary>The result of one conformance check, which a version must pass before READY.</summary>
public sealed record ConformanceCheck(string Name, bool Passed, string Detail);

/// <summary>All checks of a version; served as the video's conformance report.</summary>
public sealed record ConformanceReport(IReadOnlyList<ConformanceCheck> Checks)
{
    /// <summary>Absent, like the comparisons and warnings, for videos of earlier releases.</summary>
    public IReadOnlyList<SourceEntry>? Source { get; init; }

    public IReadOnlyList<SourceComparison>? Comparisons { get; init; }

    public IReadOnlyList<MediaWarning>? Warnings { get; init; }

    [JsonIgnore]
    public bool Passed => Checks.All(check => check.Passed);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(VersionOutline))]
[JsonSerializable(typeof(Catalogue))]
[JsonSerializable(typeof(ConformanceReport))]
[JsonSerializable(typeof(AudioCorrection))]
[JsonSerializable(typeof(IReadOnlyList<TrackLevels>))]
[JsonSerializable(typeof(IReadOnlyList<MediaWarning>))]
public sealed partial class MediaJson : JsonSerializerContext;
