using Lifecycle.Store.Optimizing;
using Processing.Worker.Transcoding;
using VideoPlatform.Media.Optimizing;

namespace Processing.Worker.Optimizing;

internal static class OptimizationServices
{
    public static IServiceCollection AddOptimizing(this IServiceCollection services) =>
        services
            .AddSingleton<OptimizationStore>()
            .AddSingleton<OptimizationJobs>()
            .AddSingleton<OptimizationPlanner>()
            .AddSingleton<FamilyEncoder>()
            .AddSingleton<FinalizeTask>()
            .AddSingleton<OptimizationScheduler>()
            .AddPeriodicService<OptimizationScheduler>("choice of videos to optimise", TimeSpan.FromSeconds(15), (scheduler, ct) =>
                scheduler.PassAsync(ct)
            );
}
