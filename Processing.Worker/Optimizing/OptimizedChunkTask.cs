using System.Text.Json;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Optimizing;

namespace Processing.Worker.Optimizing;

/// <summary>Encodes one chunk of an optimised version. No player gets it before the version is published.</summary>
internal sealed class OptimizedChunkTask(
    SourceCache sources,
    TaskFiles files,
    FamilyEncoder encoder,
    TaskOutcomes outcomes,
    FaultPoints faults
) : ITaskHandler
{
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, _, ct) = context;
        var plan = await files.PlanAsync(task, ct);
        using var source = await sources.OpenAsync(context, plan, ct);
        await faults.PassAsync(FaultPoint.TaskChunk, ct);
        var result = await encoder.EncodeAsync(plan.Result, task.Ordinal - OutlineBuilder.FirstChunkOrdinal, source.File, scratch, ct);
        await files.PutAsync(context, result.Files);
        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        var output = JsonSerializer.Serialize(new(task.LeaseToken, result), TaskJson.Default.TaskOutputChunkResult);
        return await outcomes.CompletePartAsync(task, output, early: null, ct);
    }
}
