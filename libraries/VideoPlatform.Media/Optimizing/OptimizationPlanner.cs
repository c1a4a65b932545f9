using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Optimizing;

/// <summary>
/// The plan task of an optimised version (ADR 56). The plan has the served version's sizes and cuts, so that each new rendition can be
/// compared with a served one, and played beside those that are kept.
/// </summary>
public sealed class OptimizationPlanner(FfmpegRunner ffmpeg)
{
    /// <summary>Below this, the served frames show something else, such as another crop by an earlier release.</summary>
    private const double MinServedSsim = 0.7;

    /// <summary>Below this, the cause can be grain, or frames that were processed otherwise.</summary>
    private const double MinTrustedSsim = 0.95;

    /// <summary>Of SSIM, between presets at one rate factor.</summary>
    private const double MaxRecipeDifference = 0.02;

    /// <summary>SVT-AV1 reads seconds of video before it writes a frame.</summary>
    internal const double StallSeconds = 900;

    /// <exception cref="MediaFailureException">See the failure's category.</exception>
    public async Task<MediaPlan> PlanAsync(
        SourceFile source,
        ServedMedia served,
        OptimizationGoal goal,
        SampleLog log,
        string scratchDir,
        CancellationToken ct
    )
    {
        var catalogue = served.Catalogue;
        var settings = goal.Settings with
        {
            SegmentStarts = catalogue.Video is [var top, ..] ? [.. top.Segments.Select(segment => segment.Start)] : null,
            ChunkSegments = 1,
            FitsLadder = true,
            PrimesAudio = catalogue.Video is [{ Delay: not null }, ..], // or it would be late against the renditions that are kept
            StoryboardTiles = 0,
            PosterCandidates = 0,
            StallTimeoutSeconds = StallSeconds,
        };
        var plan = await new MediaPlanner(ffmpeg).PlanAsync(source, scratchDir, settings, progress: null, ct);
        if (catalogue.Video is [{ Delay: { } delay }, ..] && delay > plan.Video?.Delay)
        {
            plan = plan.WithDelay(delay); // that of a copy, which the tracks that are kept have too
        }

        await source.FetchAllAsync(ct);
        var read = plan.Normalized is { } file ? new(Path.GetFullPath(file.PathIn(scratchDir))) : source;
        SampleEncodes samples = new(ffmpeg, plan, read, scratchDir, log);
        List<RenditionPlan> rungs = HasServedFrames(plan, catalogue) ? [.. catalogue.Video.Select(each => RungOf(plan, each))] : [];
        var scores = await samples.ServedAsync(rungs, served, ct);
        if (scores.Values.Any(score => score.Ssim < MinServedSsim))
        {
            scores.Clear();
            rungs.Clear();
        }

        var isHdr = plan.Video is { } video && RenditionFamily.RangeOf(video.Picture) is not null;
        var targets = await TargetsAsync(samples, rungs, scores, ct);
        var chosen = await new LadderSearch(samples, rungs, catalogue).ChooseAsync(goal, targets, isHdr, ct);
        var (audio, loudness) = await new LoudnessPlanner(ffmpeg).PlanAsync(plan, served, goal.Lufs, scratchDir, ct);
        return plan with
        {
            Cover = null,
            Audio = audio,
            Video = plan.Video is null ? null : plan.Video with { Renditions = chosen.ConvertAll(each => each.Rendition) },
            Chunks = chosen.Count > 0 ? plan.Chunks : [],
            Optimization = new(
                goal.TargetSsim,
                scores.ToDictionary(each => each.Key, each => each.Value.Ssim, StringComparer.Ordinal),
                chosen.ToDictionary(each => each.Rendition.Name, each => each.Ssim, StringComparer.Ordinal),
                loudness
            ),
        };
    }

    /// <summary>
    /// An earlier release can have converted colours otherwise. That lowers the score of a sharp rendition, and would admit a blurred one
    /// in its place. So a low score is raised to that of today's first version.
    /// </summary>
    private static async Task<Dictionary<string, SampleScore>> TargetsAsync(
        SampleEncodes samples,
        List<RenditionPlan> rungs,
        Dictionary<string, SampleScore> served,
        CancellationToken ct
    )
    {
        var today = await samples.EncodedAsync(rungs.FindAll(rung => served[rung.Name].Ssim < MinTrustedSsim), ct);
        return served.ToDictionary(
            each => each.Key,
            each =>
                today.TryGetValue(each.Key, out var score) && score.Ssim > each.Value.Ssim + MaxRecipeDifference
                    ? each.Value with
                    {
                        Ssim = score.Ssim,
                    }
                    : each.Value,
            StringComparer.Ordinal
        );
    }

    /// <summary>A change of size restarts the filters that compare frames.</summary>
    private static bool HasServedFrames(MediaPlan plan, Catalogue served) =>
        plan.Video is { Picture: { ChangesSize: false } picture } video
        && served.Video is [var top, ..]
        && top.Width <= picture.Width
        && top.Height <= picture.Height
        && top.Segments.Select(each => (each.Start, each.Samples)).SequenceEqual(video.Segments.Select(each => (each.Start, each.Frames)));

    private static RenditionPlan RungOf(MediaPlan plan, VideoRendition served) =>
        LadderPlanner.Plan(served.Width, served.Height, plan.Video!.FrameRate, plan.Settings)[0] with
        {
            Name = served.Name,
            Width = served.Width,
            Height = served.Height,
        };
}
