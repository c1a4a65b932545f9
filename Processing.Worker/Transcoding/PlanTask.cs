using System.Text.Json;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Jobs;
using Processing.Worker.Tasks;

namespace Processing.Worker.Transcoding;

/// <summary>Probes the source and plans the job's other tasks, unless another version has the frames that the job needs.</summary>
public sealed class PlanTask(
    FrameReuse reuse,
    SourceCache sources,
    SourceDigest digest,
    MediaPlanner planner,
    TaskFiles files,
    TaskOutcomes outcomes,
    JobStore jobs,
    FaultPoints faults,
    EncodingOptions encoding,
    WorkerOptions options
) : ITaskHandler
{
    /// <summary>Cost of encoding one second of audio, in the unit of <see cref="ChunkPlan.Cost"/>.</summary>
    private const double AudioCostPerSecond = 0.8;

    /// <summary>36 s of audio take less time to encode than a chunk in one small rendition, for which a viewer waits anyway.</summary>
    private const int AudioPartSegments = 6;

    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, progress, ct) = context;
        await faults.PassAsync(FaultPoint.TaskPlan, ct);
        if (await reuse.TryAsync(context) is { } end)
        {
            return end;
        }

        using var source = await sources.OpenAsync(task, ct);
        var settings =
            task.Job == JobKind.Ingest || task.Edit is not null ? encoding.WithCaps(JobSettings.Ingest(options))
            : task.Job == JobKind.Distribute ? JobSettings.Distribute(options)
            : JobSettings.Transcode(options, await jobs.TranscodeConfigAsync(task, ct));
        // Viewers have the old version until a later one is complete, so that needs no opening.
        settings = settings with { Range = task.Range, OpeningSegments = task.Edit is null ? settings.OpeningSegments : 0 };
        settings = settings with { AudioCorrection = task.AudioCorrection, EndsAtMaxDuration = task.IsRecording };
        var isSeekable = task.Job == JobKind.Ingest && task.Edit is null;
        settings = settings with { AudioPartSegments = isSeekable ? AudioPartSegments : 0 };
        var plan = await planner.PlanAsync(source.File, scratch, settings, progress, ct);
        await digest.AfterPlanAsync(task, plan, source.File, ct);
        await files.PutAsync(context, plan.Files);
        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        var output = JsonSerializer.Serialize(new(task.LeaseToken, plan), TaskJson.Default.TaskOutputMediaPlan);
        var work = Work(plan, task.Job) with { Outline = isSeekable ? OutlineBuilder.Build(plan, task.Version) : null };
        return await outcomes.CompletePlanAsync(task, output, work, ct);
    }

    internal static PlannedWork Work(MediaPlan plan, JobKind kind)
    {
        var slots = plan.Video?.Renditions.Max(each => TranscodeFormats.SlotsOf(each.Encoding.Codec, (long)each.Width * each.Height));
        return new(
            [.. plan.Chunks.Select(chunk => chunk.Cost)],
            plan.NeedsAudioTask ? AudioCostPerSecond * plan.DurationSeconds * plan.Audio.Count : null,
            slots ?? 1,
            kind == JobKind.Ingest ? JsonSerializer.Serialize(plan.Source, TaskJson.Default.SourceInfo) : null
        )
        {
            AudioOrdinals = [.. OutlineBuilder.AudioTasks(plan).Select(each => each.Ordinal)],
            VideoEncoders = [.. plan.Video?.Renditions.Select(each => each.Encoding.Codec).Distinct() ?? []],
            VideoFeatures = plan.Video switch
            {
                { RepeatsStills: true } => [WorkerFeatures.StillFrames], // a worker that has it also fits frames
                { Picture: { ChangesSize: true, FitsFrames: true } } => [WorkerFeatures.FittedFrames],
                _ => [],
            },
            AudioEncoders = [plan.Settings.AudioCodec],
        };
    }
}
