using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Optimizing;

/// <param name="Settings">Range, preset and caps.</param>
/// <param name="Lufs">The loudness to normalise to, or <see langword="null"/> for the source's.</param>
public sealed record OptimizationGoal(MediaSettings Settings, double TargetSsim, bool HasAv1, double? Lufs)
{
    public const double DefaultSsim = 0.985;
    public const string DefaultPreset = "medium";
}

/// <summary>What the samples have shown. The plan that has this lists only the tracks that are encoded again.</summary>
/// <param name="ServedSsim">By rendition, like <paramref name="Ssim"/>. Empty if the served frames differ from the plan's.</param>
public sealed record OptimizationPlan(
    double TargetSsim,
    IReadOnlyDictionary<string, double> ServedSsim,
    IReadOnlyDictionary<string, double> Ssim,
    IReadOnlyList<TrackLoudness> Loudness
);

/// <summary>The version that an optimisation has to beat.</summary>
/// <param name="Copy">Appends one of its objects to a stream.</param>
public sealed record ServedMedia(Catalogue Catalogue, Func<StoredObject, Stream, CancellationToken, Task> Copy)
{
    /// <summary>Writes some segments of a track as one file that ffmpeg can read.</summary>
    internal async Task JoinAsync(Track track, Range segments, string path, CancellationToken ct)
    {
        await using var file = File.Create(path);
        foreach (var part in track.Segments.Take(segments).Select(segment => segment.Object).Prepend(track.Init))
        {
            await Copy(part, file, ct);
        }

        SandboxFiles.LetRead(path);
    }
}

public sealed record SampleScore(long Bytes, double Ssim);

/// <summary>The finished sample encodes, so that a plan task that was preempted or killed continues where it was.</summary>
/// <param name="Save">Called after each addition.</param>
public sealed record SampleLog(IDictionary<string, SampleScore> Scores, Func<CancellationToken, Task> Save);
