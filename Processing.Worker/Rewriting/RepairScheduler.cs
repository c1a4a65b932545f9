using Lifecycle.Store.Versions;
using Processing.Worker.Tasks;

namespace Processing.Worker.Rewriting;

internal sealed class RepairScheduler(RepairJobs jobs, EncodingOptions options)
{
    public Task PassAsync(CancellationToken ct) => jobs.StartNextAsync(options.RepairSpareBytes, ct);
}
