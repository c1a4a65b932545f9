using System.Text.Json;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Optimizing;

namespace Media.Tests.Optimizing;

/// <summary>Runs the tasks of an optimisation as the workers do.</summary>
internal sealed record Optimizer(string Source, Published Served)
{
    public OptimizationGoal Goal { get; init; } =
        new(new() { Preset = "veryfast", Range = Served.Plan.Settings.Range }, OptimizationGoal.DefaultSsim, HasAv1: true, Lufs: null);

    public FfmpegRunner Ffmpeg { get; init; } = Pipeline.Ffmpeg;

    public Task<MediaPlan> PlanAsync(SampleLog log, string folder) =>
        new OptimizationPlanner(Ffmpeg).PlanAsync(
            new(Source),
            new(Served.Catalogue, async (stored, target, ct) => await target.WriteAsync(await File.ReadAllBytesAsync(stored.Key, ct), ct)),
            Goal,
            log,
            folder,
            Ct
        );

    public static SampleLog NewLog() => new(new Dictionary<string, SampleScore>(StringComparer.Ordinal), _ => Task.CompletedTask);

    /// <returns><see langword="null"/> if nothing is published.</returns>
    public async Task<Published?> RunAsync()
    {
        var (folder, json) = (Sources.NewFolder("optimized"), MediaEngineJson.Default.MediaPlan);
        var plan = JsonSerializer.Deserialize(JsonSerializer.Serialize(await PlanAsync(NewLog(), folder), json), json)!;
        SourceFile source = new(plan.Normalized?.PathIn(folder) ?? Source);
        List<ChunkResult> chunks = [];
        foreach (var chunk in plan.Chunks)
        {
            chunks.Add(await new FamilyEncoder(Ffmpeg).EncodeAsync(plan, chunk.Index, source, folder, Ct));
        }

        var audio = plan.NeedsAudioTask ? await new AudioEncoder(Ffmpeg).EncodeAsync(plan, source, folder, null, offer: null, Ct) : null;
        var encoded = MediaFinalizer.Finalize(plan, Served.Catalogue.Version + 1, chunks, audio, null, Stored);
        Assert.DoesNotContain(encoded.Report.Checks, check => !check.Passed);
        return OptimizedVersion.Merge(plan, new(Served.Catalogue, Served.Report), encoded) is var (catalogue, report)
            ? new(folder, plan, catalogue, report)
            : null;

        StoredObject Stored(MediaFile file) => new(file.PathIn(folder), file.Bytes, file.Sha256, file.ContentType);
    }
}
