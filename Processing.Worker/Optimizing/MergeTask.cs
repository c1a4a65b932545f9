using Lifecycle.Store.Optimizing;
using Processing.Worker.Tasks;
using Processing.Worker.Transcoding;
using VideoPlatform.Media.Optimizing;

namespace Processing.Worker.Optimizing;

/// <summary>Publishes an optimised version, if it is better than the served one.</summary>
internal sealed class MergeTask(FinalizeTask finalizer, OptimizationStore store, TaskOutcomes outcomes) : ITaskHandler
{
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, ct) = (context.Task, context.Stop);
        var (plan, encoded) = await finalizer.JoinAsync(context);
        var documents = (await store.InputAsync(task, ct)).Served;
        var served = FinalizeTask.Read(documents);
        // Tracks that fail their checks fail the job, as those of any version do.
        if ((encoded.Report.Passed ? OptimizedVersion.Merge(plan, served, encoded) : encoded) is { } version)
        {
            return await finalizer.PublishAsync(context, version, documents.Media);
        }

        var reason = plan is { Video: not null, Optimization.ServedSsim.Count: 0 } ? "not_comparable" : "no_gain";
        return await outcomes.CompleteUnchangedAsync(task, reason, ct);
    }
}
