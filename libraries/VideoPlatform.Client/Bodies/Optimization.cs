namespace VideoPlatform.Client;

/// <param name="Status">none, queued, processing, paused, failed, optimized or unchanged.</param>
public sealed record OptimizationInfo(
    string Status,
    string? Reason,
    bool? NormalizeLoudness,
    Job? Job,
    long? SavedBytes,
    double? SavedPercent,
    OptimizationResultInfo? Result
);

public sealed record OptimizationResultInfo(double TargetSsim, IReadOnlyList<QualityInfo> Renditions, IReadOnlyList<LoudnessInfo> Loudness);

public sealed record QualityInfo(string Name, string Codec, string VideoRange, double Ssim, long Bytes, double FirstSsim, long FirstBytes);

public sealed record LoudnessInfo(string Name, double SourceLufs, double GainDb);
