using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Archiving;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Versions;
using Lifecycle.Store.Workers;
using Processing.Worker.Archiving;
using Processing.Worker.Captions;
using Processing.Worker.Distribution;
using Processing.Worker.Edge;
using Processing.Worker.Optimizing;
using Processing.Worker.Pool;
using Processing.Worker.Rewriting;
using Processing.Worker.Slides;
using Processing.Worker.Tasks;
using Processing.Worker.Transcoding;

namespace Processing.Worker;

internal static class WorkerServices
{
    public static IServiceCollection AddTaskKinds(this IServiceCollection services) =>
        services
            .AddCaptionTasks()
            .AddSlideTasks()
            .AddSingleton<DescribeJobs>()
            .AddSingleton<ArchiveJobs>()
            .AddSingleton<SourceDigest>()
            .AddSingleton<FinalizeTask>()
            .AddSingleton<BaseVersions>()
            .AddSingleton<FrameReuse>()
            .AddSingleton(provider => Handlers(type => (ITaskHandler)ActivatorUtilities.GetServiceOrCreateInstance(provider, type)));

    public static TaskHandlers Handlers(Func<Type, ITaskHandler> create) =>
        new TaskHandlers(create)
            .Add<PlanTask, ChunkTask, AudioTask, FinalizeTask>(JobKind.Ingest)
            .Add<PlanTask, ChunkTask, AudioTask, FinalizeTask>(JobKind.Repair)
            .Add<PlanTask, ChunkTask, AudioTask, MuxTask>(JobKind.Transcode)
            .Add<PlanTask, ChunkTask, AudioTask, DistributeTask>(JobKind.Distribute)
            .Add<SamplingTask, OptimizedChunkTask, AudioTask, MergeTask>(JobKind.Optimize)
            .Add<EdgeTask>(JobKind.Edge)
            .Add<SubtitlesTask>(JobKind.Subtitles)
            .Add<TranscribeTask>(JobKind.Transcribe)
            .Add<DescribeTask>(JobKind.Describe)
            .Add<ArchiveTask>(JobKind.Archive)
            .Add<SlidesTask>(JobKind.Slides)
            .Covering(JobKind.All);

    public static IServiceCollection AddTestClip(this IServiceCollection services) =>
        services.AddSingleton<TestClip>().AddSingleton<TrialEncoding>(provider => provider.GetRequiredService<TestClip>().EncodeAsync);

    public static IServiceCollection AddMaintenance(this IServiceCollection services) =>
        services
            .AddPeriodicService<StalledWorkRecovery>("task recovery", TimeSpan.FromSeconds(2), (recovery, ct) => recovery.PassAsync(ct))
            .AddPeriodicService<StalledWorkRecovery>("cleanup of turns", TimeSpan.FromMinutes(1), (recovery, ct) =>
                recovery.ForgetTurnsAsync(ct)
            )
            // What was deleted or became private must not be served for longer than a minute.
            .AddPeriodicService<ObjectCleanup>(
                "object cleanup",
                TimeSpan.FromSeconds(5),
                (cleanup, ct) => cleanup.PassAsync(ct),
                isKept: _ => true
            )
            .AddSingleton<RepairJobs>()
            .AddSingleton<RepairScheduler>()
            .AddPeriodicService<RepairScheduler>("choice of videos to repair", TimeSpan.FromSeconds(15), (scheduler, ct) =>
                scheduler.PassAsync(ct)
            )
            .AddPeriodicService<WorkerRegistry>("worker registry", TimeSpan.FromMinutes(1), (registry, ct) => registry.ForgetAsync(ct));
}
