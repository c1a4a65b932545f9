namespace Bench.Quality;

/// <summary>Compares the bytes of the served renditions with those that a peer's recipe needs for the same quality.</summary>
internal static class QualityBench
{
    /// <returns>The ratio by the less favourable metric.</returns>
    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        using EngineRun engine = new(session.Scratch);
        List<ClipCurves> clips = [];
        Session.Print("first version over the peer recipe: bytes at equal SSIM and XPSNR, and CPU time");
        foreach (var clip in await QualityClips.FindAsync(session, ct))
        {
            var curves = await ClipCurves.MeasureAsync(engine, clip, session.Scratch, ct);
            clips.Add(curves);
            Summarize(clip.Name, [curves]);
            foreach (
                var (served, ssim, xpsnr) in curves.First[1].Renditions.Zip(curves.Ratios(at => at.Ssim), curves.Ratios(at => at.Xpsnr))
            )
            {
                Session.Print(
                    $"  {served.Rendition, -6} {ssim:0.00} {xpsnr:0.00}; "
                        + $"served: {served.Bytes} bytes, SSIM {served.Ssim:0.0} dB, XPSNR {served.Xpsnr:0.0} dB"
                );
            }
        }

        var chart = Path.Combine(QualityClips.Cache, "quality.svg");
        await File.WriteAllTextAsync(chart, CurveChart.Draw(clips), ct);
        Session.Print($"curves: {chart}");
        var ratio = Summarize("geometric mean", clips);
        await OptimizeAsync(session, engine, clips, ct);
        return ratio;
    }

    private static async Task OptimizeAsync(Session session, EngineRun engine, List<ClipCurves> clips, CancellationToken ct)
    {
        Session.Print("optimised version over the peer recipe (aim at most 0.6), and over the first version (aim at most 1)");
        List<OptimizedClip> all = [];
        foreach (var curves in clips)
        {
            var clip = await OptimizedClip.MeasureAsync(engine, curves, session.Scratch, ct);
            all.Add(clip);
            Print(curves.Clip.Name, [clip]);
            foreach (var (served, ssim, xpsnr) in clip.Renditions.Zip(clip.Ratios(at => at.Ssim), clip.Ratios(at => at.Xpsnr)))
            {
                Session.Print($"  {served.Rendition, -9} {ssim:0.00} {xpsnr:0.00}; {served.Bytes} bytes, SSIM {served.Ssim:0.0} dB");
            }
        }
        Print("optimised, geometric mean", all);

        static void Print(string name, List<OptimizedClip> some)
        {
            var ssim = RateCurve.GeometricMean(some.SelectMany(clip => clip.Ratios(point => point.Ssim)));
            var xpsnr = RateCurve.GeometricMean(some.SelectMany(clip => clip.Ratios(point => point.Xpsnr)));
            var cpu = RateCurve.GeometricMean(some.Select(clip => clip.CpuSeconds / clip.Curves.First[1].CpuSeconds));
            var worst = some.Max(clip => clip.OverFirst);
            Session.Print($"{name}: SSIM {ssim:0.000}, XPSNR {xpsnr:0.000}; of the first version: bytes at most {worst:0.00}, CPU {cpu:0}");
        }
    }

    private static double Summarize(string name, List<ClipCurves> clips)
    {
        var ssim = RateCurve.GeometricMean(clips.SelectMany(clip => clip.Ratios(point => point.Ssim)));
        var xpsnr = RateCurve.GeometricMean(clips.SelectMany(clip => clip.Ratios(point => point.Xpsnr)));
        var cpu = RateCurve.GeometricMean(clips.Select(clip => clip.CpuRatio));
        Session.Print($"{name}: SSIM {ssim:0.000}, XPSNR {xpsnr:0.000}, CPU {cpu:0.00}");
        return Math.Max(ssim, xpsnr);
    }
}
