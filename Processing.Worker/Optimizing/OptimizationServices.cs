using Lifecycle.Store.Optimizing;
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
            .AddSingleton<OptimizationScheduler>()
            .AddPeriodicService<OptimizationScheduler>("choice of videos to optimise", TimeSpan.FromSeconds(15), (scheduler, ct) =>
                scheduler.PassAsync(ct)
            );
}
