using System.Text.Json;
using Processing.Worker.Tasks;

namespace Processing.Worker.Transcoding;

/// <summary>Encodes one chunk of the video. As soon as it is committed, players can load its segments.</summary>
public sealed class ChunkTask(
    SourceCache sources,
    SourceDigest digest,
    TaskFiles files,
    ChunkEncoder encoder,
    TaskOutcomes outcomes,
    FaultPoints faults,
    TaskMetrics metrics,
    TimeProvider time
) : ITaskHandler
{
    private const int FirstOrdinal = 2;

    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, progress, ct) = context;
        var plan = await files.PlanAsync(task, ct);
        using var source = await sources.OpenAsync(context, plan, ct);
        await faults.PassAsync(FaultPoint.TaskChunk, ct);
        var started = time.GetTimestamp();
        var index = task.Ordinal - FirstOrdinal;
        var encoding = encoder.EncodeAsync(plan.Result, index, source.File, scratch, progress, ct);
        await Task.WhenAll(encoding, digest.BesideChunkAsync(task, plan.Result, index, source.File, encoding, ct));
        var result = await encoding;
        metrics.Encoded(plan.Result.DurationSeconds * result.Frames / plan.Result.Video!.Frames, time.GetElapsedTime(started));
        await files.PutAsync(context, result.Files);

        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        var output = JsonSerializer.Serialize(new(task.LeaseToken, result), TaskJson.Default.TaskOutputChunkResult);
        var early = context.Describe(plan.Result).Early(plan.Result.Chunks[result.Index].FirstSegment, result.Renditions);
        return await outcomes.CompletePartAsync(task, output, early, ct);
    }
}
