using VideoPlatform.Media;

namespace Bench.Quality;

/// <summary>All renditions of a clip at one rate factor.</summary>
internal sealed record LadderPoint(double CpuSeconds, List<RatePoint> Renditions);

/// <summary>A clip's first version and the peer recipe, each at four rate factors. The second is the one that is served.</summary>
/// <param name="Plan">Encodes every rendition, also one that could be copied.</param>
internal sealed record ClipCurves(QualityClip Clip, MediaPlan Plan, List<LadderPoint> First, List<LadderPoint> Peer)
{
    /// <summary>PeerTube's options for x264, without its cap and with x264's own key frames.</summary>
    public const string PeerRecipe = "-c:v libx264 -preset veryfast -b_strategy 1 -bf 16 -pix_fmt yuv420p -threads 1";

    public double CpuRatio => First.Sum(each => each.CpuSeconds) / Peer.Sum(each => each.CpuSeconds);

    public static RateCurve Curve(List<LadderPoint> side, int rendition, Func<RatePoint, double> quality) =>
        new(side.Select(each => each.Renditions[rendition]), quality);

    /// <summary>Returns the first version's bytes over the peer's at equal quality, for each rendition.</summary>
    public List<double> Ratios(Func<RatePoint, double> quality) =>
        [.. Plan.Video!.Renditions.Select((_, i) => Curve(First, i, quality).Over(Curve(Peer, i, quality)))];

    public static async Task<ClipCurves> MeasureAsync(EngineRun engine, QualityClip clip, string folder, CancellationToken ct)
    {
        var settings = new MediaSettings().ForStreaming() with { CopiesVideo = false, StoryboardTiles = 0, PosterCandidates = 0 };
        ClipCurves curves = new(clip, await engine.PlanAsync(clip.Path, settings, ct), [], []);
        var video = curves.Plan.Video!;
        foreach (var crf in (double[])[settings.Crf - 3, settings.Crf, settings.Crf + 3, settings.Crf + 6])
        {
            var renditions = video.Renditions.Select(each => each with { Encoding = each.Encoding with { Crf = crf } });
            var plan = curves.Plan with { Video = video with { Renditions = [.. renditions] } };
            curves.First.Add(await PointAsync(() => engine.EncodeAsync(clip.Path, plan, ct), hasRepeats: true));
            var peer = video.Renditions.SelectMany(each =>
                $"-s {each.Width}x{each.Height} -fps_mode passthrough {PeerRecipe} -crf {crf} {each.Name}.mp4".Split(' ')
            );
            string[] command = [.. QualityMeter.Ffmpeg, "-filter_threads", "1", "-i", clip.Path, .. peer];
            curves.Peer.Add(await PointAsync(() => Tool.RunAsync(folder, command, ct), hasRepeats: false));
        }
        return curves;

        async Task<LadderPoint> PointAsync(Func<Task> encodeAsync, bool hasRepeats)
        {
            var before = EngineRun.CpuSeconds;
            await encodeAsync();
            return new(EngineRun.CpuSeconds - before, await QualityMeter.MeasureAsync(clip.Path, video, folder, hasRepeats, ct));
        }
    }
}
