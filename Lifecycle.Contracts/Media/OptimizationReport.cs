namespace Lifecycle.Contracts.Media;

/// <summary>What an optimised version has gained over the first one of the same content.</summary>
/// <param name="Loudness">The audio tracks that are normalised.</param>
public sealed record OptimizationReport(
    double TargetSsim,
    IReadOnlyList<RenditionQuality> Renditions,
    IReadOnlyList<TrackLoudness> Loudness
);

/// <summary>A rendition beside the first version's one of the same size.</summary>
/// <param name="Codec">h264 or av1.</param>
/// <param name="VideoRange">SDR, PQ or HLG.</param>
/// <param name="Crf">The rate factor. Absent if the first version's rendition was kept.</param>
/// <param name="Ssim">Of the sample segments against the source at this size; 1 is identical.</param>
/// <param name="Bytes">Of all segments.</param>
public sealed record RenditionQuality(
    string Name,
    int Width,
    int Height,
    string Codec,
    string VideoRange,
    double? Crf,
    double Ssim,
    long Bytes,
    double FirstSsim,
    long FirstBytes
);

/// <param name="SourceLufs">The integrated loudness without the gain.</param>
public sealed record TrackLoudness(string Name, double SourceLufs, double GainDb);
