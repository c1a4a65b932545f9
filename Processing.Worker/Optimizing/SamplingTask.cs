using System.Text.Json;
using System.Text.Json.Serialization;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Optimizing;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;
using Processing.Worker.Transcoding;
using VideoPlatform.Media.Optimizing;

namespace Processing.Worker.Optimizing;

[JsonSerializable(typeof(Dictionary<string, SampleScore>), TypeInfoPropertyName = "Scores")]
internal sealed partial class SampleJson : JsonSerializerContext;

/// <summary>Plans an optimised version from sample encodes.</summary>
internal sealed class SamplingTask(
    SourceCache sources,
    ObjectStore objects,
    OptimizationStore store,
    OptimizationPlanner planner,
    TaskFiles files,
    TaskOutcomes outcomes,
    WorkerFitness fitness,
    FaultPoints faults,
    EncodingOptions options
) : ITaskHandler
{
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, _, ct) = context;
        await faults.PassAsync(FaultPoint.TaskPlan, ct);
        var input = await store.InputAsync(task, ct);
        var scores = JsonSerializer.Deserialize(input.Samples ?? "{}", SampleJson.Default.Scores)!;
        SampleLog log = new(scores, stop =>
            store.SaveSamplesAsync(task, JsonSerializer.Serialize(scores, SampleJson.Default.Scores), stop)
        );
        ServedMedia served = new(JsonSerializer.Deserialize(input.Served.Catalogue, MediaJson.Default.Catalogue)!, CopyAsync);

        // Always one thread, whatever Worker:Threads says, so that every machine makes the same bytes.
        OptimizationGoal goal = new(
            options.WithCaps(
                new()
                {
                    Preset = options.Preset,
                    Range = task.Range,
                    AudioCorrection = task.AudioCorrection,
                }
            ),
            options.TargetSsim,
            fitness.Encoders.Contains(RenditionFamily.Av1Encoder),
            (input.Normalizes ?? options.NormalizeLoudness) ? options.LoudnessLufs : null
        );
        using var source = await sources.OpenAsync(task, ct);
        var plan = await planner.PlanAsync(source.File, served, goal, log, scratch, ct);
        await files.PutAsync(context, plan.Files);
        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        var output = JsonSerializer.Serialize(new(task.LeaseToken, plan), TaskJson.Default.TaskOutputMediaPlan);
        var work = PlanTask.Work(plan.Chunks.Count > 0 ? plan : plan with { Video = null }, task.Job);
        return await outcomes.CompletePlanAsync(task, output, work, ct);
    }

    private async Task CopyAsync(StoredObject stored, Stream target, CancellationToken ct)
    {
        if (!await objects.CopyToAsync(stored.Key, target, ct))
        {
            throw new MediaFailureException(new(FailureCategory.Storage, "A segment of the current version is missing from the store."));
        }
    }
}
