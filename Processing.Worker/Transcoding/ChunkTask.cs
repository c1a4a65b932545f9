using System.Text.Json;
using Processing.Worker.Tasks;

namespace Processing.Worker.Transcoding;

/// <summary>
/// Encodes one chunk of the video. As soon as it is committed, players can load its segments. If viewers want some of its renditions, a run
/// makes only those, and leaves the others to the next (ADR 54).
/// </summary>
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
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, progress, ct) = context;
        var plan = await files.PlanAsync(task, ct);
        using var source = await sources.OpenAsync(context, plan, ct);
        await faults.PassAsync(FaultPoint.TaskChunk, ct);
        var started = time.GetTimestamp();
        var index = task.Ordinal - OutlineBuilder.FirstChunkOrdinal;
        var earlier = task.EarlierOutput is { } json ? JsonSerializer.Deserialize(json, TaskJson.Default.TaskOutputChunkResult) : null;
        var (run, isLastRun) = ChunkRuns.Next(plan.Result.Awaited(task.IsAwaited), index, earlier?.Result, task.WantedTracks);
        if (run.CopiesTop && await outcomes.HasRepeatedChunksAsync(task.JobId, ct))
        {
            run = run.WithoutCopy(); // some chunk could not copy its frames (ADR 55)
        }

        var encoding = encoder.EncodeAsync(run, index, source.File, scratch, isLastRun ? progress : null, ct);
        // Out of order, a chunk would download and hash all that precedes it. Later chunks make up for it.
        var isWanted = task.WantedTracks.Count > 0;
        await Task.WhenAll(encoding, isWanted ? Task.CompletedTask : HashAsync());
        var result = await encoding;
        metrics.Encoded(plan.Result.DurationSeconds * result.Frames / plan.Result.Video!.Frames, time.GetElapsedTime(started));
        await files.PutAsync(context, result.Files);

        var early = context.Describe(plan.Result).Early(plan.Result.Chunks[index].FirstSegment, result.Renditions);
        if (isWanted && isLastRun && index == plan.Result.Chunks.Count - 1)
        {
            await outcomes.PublishAsync(task, early, ct); // no later chunk can finish the digest, but the viewer need not wait for it
            await HashAsync();
        }

        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        TaskOutput<ChunkResult> joined = new(task.LeaseToken, ChunkRuns.Join(plan.Result, earlier?.Result, result))
        {
            OtherLeases = earlier?.Result.Files.ToDictionary(file => file.Name, earlier.LeaseOf),
        };
        var output = JsonSerializer.Serialize(joined, TaskJson.Default.TaskOutputChunkResult);
        return await (
            isLastRun ? outcomes.CompletePartAsync(task, output, early, ct) : outcomes.CompleteWantedAsync(task, output, early, ct)
        );

        Task HashAsync() => digest.BesideChunkAsync(task, plan.Result, index, source.File, encoding, ct);
    }
}
