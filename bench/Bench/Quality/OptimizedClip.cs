using Lifecycle.Contracts.Media;
using VideoPlatform.Media;
using VideoPlatform.Media.Optimizing;

namespace Bench.Quality;

/// <summary>What a player with AV1 gets of a clip's optimised version, with the default settings.</summary>
/// <param name="Renditions">The smallest of each size.</param>
/// <param name="CpuSeconds">Of samples and final encodes.</param>
internal sealed record OptimizedClip(ClipCurves Curves, List<RatePoint> Renditions, double CpuSeconds)
{
    /// <summary>The highest share of its first version's bytes that a rendition has.</summary>
    public double OverFirst => Renditions.Zip(Curves.First[1].Renditions, (now, first) => (double)now.Bytes / first.Bytes).Max();

    /// <summary>Returns each rendition's bytes over those that the peer needs for its quality.</summary>
    public IEnumerable<double> Ratios(Func<RatePoint, double> quality) =>
        Renditions.Select((each, i) => each.Bytes / ClipCurves.Curve(Curves.Peer, i, quality).BytesAt(quality(each)));

    public static async Task<OptimizedClip> MeasureAsync(EngineRun engine, ClipCurves curves, string folder, CancellationToken ct)
    {
        SourceFile source = new(curves.Clip.Path);
        var first = await EncodeAsync(curves.Plan, 1);
        var before = EngineRun.CpuSeconds;
        var plan = await new OptimizationPlanner(engine.Ffmpeg).PlanAsync(
            source,
            new(first.Catalogue, CopyAsync),
            new(new() { Preset = OptimizationGoal.DefaultPreset }, OptimizationGoal.DefaultSsim, HasAv1: true, Lufs: null),
            new(new Dictionary<string, SampleScore>(StringComparer.Ordinal), _ => Task.CompletedTask),
            folder,
            ct
        );
        var served = (OptimizedVersion.Merge(plan, first, await EncodeAsync(plan, 2)) ?? first).Catalogue;
        var cpu = EngineRun.CpuSeconds - before;

        List<RenditionPlan> smallest = [];
        foreach (var rung in curves.Plan.Video!.Renditions)
        {
            var track = served.Tracks.Last(each => each.Name == rung.Name || each.Name == rung.Name + RenditionFamily.Av1.Suffix);
            await new ServedMedia(served, CopyAsync).JoinAsync(track, .., Path.Combine(folder, $"{track.Name}.mp4"), ct);
            smallest.Add(rung with { Name = track.Name });
        }
        var video = curves.Plan.Video with { Renditions = smallest };
        return new(curves, await QualityMeter.MeasureAsync(source.Path, video, folder, hasRepeats: true, ct), cpu);

        async Task<FinalizedMedia> EncodeAsync(MediaPlan wanted, int version)
        {
            var scratch = Directory.CreateDirectory(Path.Combine(folder, $"v{version}")).FullName;
            List<ChunkResult> chunks = [];
            foreach (var chunk in wanted.Chunks)
            {
                chunks.Add(await new FamilyEncoder(engine.Ffmpeg).EncodeAsync(wanted, chunk.Index, source, scratch, ct));
            }
            return MediaFinalizer.Finalize(wanted, version, chunks, null, null, file =>
                new(file.PathIn(scratch), file.Bytes, file.Sha256, "")
            );
        }
    }

    private static async Task CopyAsync(StoredObject stored, Stream target, CancellationToken ct) =>
        await target.WriteAsync(await File.ReadAllBytesAsync(stored.Key, ct), ct);
}
