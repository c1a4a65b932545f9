using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Optimizing;
using Processing.Worker.Tasks;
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
            .AddKeyedSingleton<ITaskHandler, SamplingTask>((EditKind.Optimize, TaskKind.Plan))
            .AddKeyedSingleton<ITaskHandler, OptimizedChunkTask>((EditKind.Optimize, TaskKind.Chunk))
            .AddKeyedSingleton<ITaskHandler, AudioTask>((EditKind.Optimize, TaskKind.Audio))
            .AddKeyedSingleton<ITaskHandler, MergeTask>((EditKind.Optimize, TaskKind.Finalize))
            .AddSingleton<OptimizationScheduler>()
            .AddPeriodicService<OptimizationScheduler>("choice of videos to optimise", TimeSpan.FromSeconds(15), (scheduler, ct) =>
                scheduler.PassAsync(ct)
            );
}
