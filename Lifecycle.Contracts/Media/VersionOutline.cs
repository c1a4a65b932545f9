namespace Lifecycle.Contracts.Media;

/// <summary>All segments that a version will have, known from its plan. It never changes.</summary>
/// <param name="Tracks">In the order of the finished catalogue.</param>
/// <param name="FirstVariant">The rendition that is encoded first, if one is.</param>
public sealed record VersionOutline(int Version, int TargetSeconds, IReadOnlyList<OutlinedTrack> Tracks, string? FirstVariant);

/// <param name="Bandwidth">The planned maximum, in bit/s.</param>
/// <param name="Seconds">The duration of each segment.</param>
/// <param name="Tasks">For each segment, the ordinal of the chunk or audio task that makes it.</param>
public sealed record OutlinedTrack(string Name, string Codecs, int Bandwidth, IReadOnlyList<double> Seconds, IReadOnlyList<int> Tasks)
{
    public OutlinedVideo? Video { get; init; }

    public OutlinedAudio? Audio { get; init; }
}

public sealed record OutlinedVideo(int Width, int Height, double FrameRate);

public sealed record OutlinedAudio(string Label, string Language, int Channels, bool IsDefault, bool IsDescription = false);
