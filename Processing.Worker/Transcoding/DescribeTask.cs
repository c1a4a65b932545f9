using Lifecycle.Store.AudioDescriptions;
using Processing.Worker.Tasks;

namespace Processing.Worker.Transcoding;

/// <summary>Checks an uploaded audio description, and encodes it for the served version.</summary>
internal sealed class DescribeTask(
    DescribeJobs jobs,
    SourceCache sources,
    MediaPlanner planner,
    AudioEncoder encoder,
    TaskFiles files,
    TaskOutcomes outcomes,
    FaultPoints faults
) : ITaskHandler
{
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, progress, ct) = context;
        if (await jobs.FindAsync(task.JobId, ct) is not { } order)
        {
            return await outcomes.CompleteJobAsync(task, ct);
        }

        using var source = await sources.OpenKeyAsync(order.Key, ct);
        var file = await ProbeAsync(context, source.File);
        var range = DescriptionPlanner.RangeOf(file, order);
        if (!range.Covers(order.Shown))
        {
            return await outcomes.CompleteDescriptionAsync(task, new(range, null), ct);
        }

        // No token is issued twice, so a segment's name never gets other bytes.
        var plan = DescriptionPlanner.Plan(file, order, range, $"described-{task.LeaseToken}");
        var input = plan.Normalized is { } normalized ? new(normalized.PathIn(scratch)) : source.File;
        await faults.PassAsync(FaultPoint.TaskAudio, ct);
        var result = await encoder.EncodeAsync(plan, input, scratch, progress, offer: null, ct);
        await files.PutAsync(context, result.Files);
        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        var track = context.Describe(plan).Build(result.Tracks, plan.DurationSeconds).Audio[0];
        return await outcomes.CompleteDescriptionAsync(task, new(range, track), ct);
    }

    private async Task<MediaPlan> ProbeAsync(TaskContext context, SourceFile source)
    {
        try
        {
            return await planner.PlanAsync(source, context.Scratch, new(), progress: null, context.Stop);
        }
        catch (MediaUnusableException refusal) // its words are about videos
        {
            throw new MediaUnusableException("The file is not audio, or is damaged. Use MP3, M4A, WAV, FLAC or Opus.", refusal.Message);
        }
    }
}
