using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Processing.Worker.Pool;

/// <summary>Delays readiness until the worker has checked itself, so that a ready worker's <c>/health</c> has the result.</summary>
internal sealed class FirstFitnessCheck(WorkerFitness fitness) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(
            fitness.Fault == WorkerFault.Unchecked
                ? HealthCheckResult.Unhealthy("The worker is encoding its test clip.")
                : HealthCheckResult.Healthy()
        );
}
