using System.Text.Json.Serialization;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media;

public sealed record ChunkResult
{
    public required int Index { get; init; }

    /// <summary>In the plan's order.</summary>
    public required IReadOnlyList<TrackPart> Renditions { get; init; }

    /// <summary>The chunk's storyboard frames, as concatenated JPEG images.</summary>
    public MediaFile? Tiles { get; init; }

    public MediaFile? Poster { get; init; }

    /// <summary>Lower than planned only if the source is damaged.</summary>
    public required int Frames { get; init; }

    /// <summary>Whether holes in the picture were filled with the previous frame or with black.</summary>
    public bool HasHoles { get; init; }

    /// <summary>The end of the decoder's error messages. Empty for an undamaged source.</summary>
    public required string DecoderMessages { get; init; }

    [JsonIgnore]
    public IEnumerable<MediaFile> Files => Renditions.SelectMany(part => part.Files).Concat(new[] { Tiles, Poster }.OfType<MediaFile>());
}

public sealed record AudioResult
{
    /// <summary>Segmented tracks in the plan's order. Empty if the audio codec is not segmented.</summary>
    public required IReadOnlyList<TrackPart> Tracks { get; init; }

    /// <summary>Names of tracks that could not be decoded completely. The missing parts are silent.</summary>
    public IReadOnlyList<string> Damaged { get; init; } = [];

    /// <summary>In the plan's order. <see langword="null"/> if they were not measured, as by a worker of an earlier release.</summary>
    public IReadOnlyList<TrackLevels>? Levels { get; init; }

    /// <summary>Unsegmented tracks in the plan's order, with times on the encoders' clock (see OutputClock).</summary>
    public IReadOnlyList<MediaFile> Whole { get; init; } = [];

    [JsonIgnore]
    public IEnumerable<MediaFile> Files => Tracks.SelectMany(part => part.Files).Concat(Whole);

    /// <param name="parts">The results of all audio tasks, in order.</param>
    public static AudioResult Join(IReadOnlyList<AudioResult> parts) =>
        parts[0] with
        {
            Tracks = [.. parts[0].Tracks.Select((_, track) => TrackPart.Join([.. parts.Select(part => part.Tracks[track])]))],
            Damaged = [.. parts.SelectMany(part => part.Damaged ?? []).Distinct()],
            Levels = parts
                .Select(part => part.Levels)
                .Aggregate((sum, next) => sum is null || next is null ? null : [.. sum.Zip(next, (one, other) => one.Add(other))]),
        };
}

/// <summary>Tracks that were copied from the source. They replace the results of chunk and audio tasks.</summary>
/// <param name="Audio"><see langword="null"/> for a source without sound.</param>
public sealed record CopiedTracks(ChunkResult Video, AudioResult? Audio)
{
    internal IEnumerable<MediaFile> Files => [.. Video.Files, .. Audio?.Files ?? []];
}

/// <summary>Consecutive segments of one track, with the initialization segment that their task wrote.</summary>
/// <param name="Init">Its bytes are equal in all chunks.</param>
public sealed record TrackPart(string Name, string Codecs, int Timescale, MediaFile Init, IReadOnlyList<SegmentPart> Segments)
{
    /// <summary>Whether the segments hold the source's own frames.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCopied { get; init; }

    [JsonIgnore]
    public IEnumerable<MediaFile> Files => Segments.Select(segment => segment.File).Prepend(Init);

    internal double EndSeconds => (double)(Segments[^1].Start + Segments[^1].Duration) / Timescale;

    /// <param name="parts">Consecutive parts of one track.</param>
    internal static TrackPart Join(IReadOnlyList<TrackPart> parts) =>
        parts[0] with
        {
            Segments = [.. parts.SelectMany(part => part.Segments)],
            IsCopied = parts.All(part => part.IsCopied),
        };
}

/// <param name="Start">When it begins for a viewer, in the track's timescale.</param>
/// <param name="Duration">Sum of the sample durations, without the audio's priming.</param>
/// <param name="FirstPresented">Presentation time of the earliest sample.</param>
/// <param name="MaxGap">Largest distance between two neighbours in presentation order, in the track's timescale.</param>
/// <param name="KeyFrameBytes">Number of bytes up to the end of the first sample, which is a sync sample. 0 for audio.</param>
public sealed record SegmentPart(
    MediaFile File,
    long Start,
    long Duration,
    int Samples,
    long FirstPresented,
    long MaxGap,
    long KeyFrameBytes
)
{
    /// <summary>The largest gap or overlap between its samples in presentation order, or with its neighbours, as it was written.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Misfit { get; init; }
}

public sealed record StoryboardResult(MediaFile Sprite, StoryboardPlan Layout);

public sealed record FinalizedMedia(Catalogue Catalogue, ConformanceReport Report);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(MediaPlan))]
[JsonSerializable(typeof(ChunkResult))]
[JsonSerializable(typeof(AudioResult))]
[JsonSerializable(typeof(StoryboardResult))]
public sealed partial class MediaEngineJson : JsonSerializerContext;
