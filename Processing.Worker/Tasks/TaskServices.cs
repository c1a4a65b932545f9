using VideoPlatform.ServiceDefaults;

namespace Processing.Worker.Tasks;

internal static class TaskServices
{
    /// <summary>Adds what all kinds of tasks need.</summary>
    public static IServiceCollection AddTasks(this IServiceCollection services)
    {
        services.AddValidatedOptions<WorkerOptions>(WorkerOptions.Section);
        services.AddValidatedOptions<TranscoderOptions>(TranscoderOptions.Section);
        services.AddValidatedOptions<EncodingOptions>(EncodingOptions.Section);
        return services
            .AddSingleton(provider => provider.GetOptions<WorkerOptions>())
            .AddSingleton(provider => provider.GetOptions<TranscoderOptions>())
            .AddSingleton(provider => provider.GetOptions<EncodingOptions>())
            .AddSingleton(provider =>
                provider.GetRequiredService<WorkerOptions>().RetryDelaysSeconds is { Count: > 0 } delays
                    ? new RetrySchedule { Delays = [.. delays.Select(TimeSpan.FromSeconds)] }
                    : new()
            )
            // The media engine. It reads and writes local files only.
            .AddSingleton(provider =>
                provider.GetRequiredService<TranscoderOptions>().Programs with
                {
                    MemoryBytes = provider.GetRequiredService<WorkerOptions>().MemoryOfTask,
                }
            )
            .AddSingleton<FfmpegRunner>()
            .AddSingleton<MediaPlanner>()
            .AddSingleton<ChunkEncoder>()
            .AddSingleton<AudioEncoder>()
            .AddSingleton<StoryboardBuilder>()
            .AddSingleton<OutputMuxer>()
            .AddSingleton<ScratchSpace>()
            .AddSingleton<SourceCache>()
            .AddSingleton<TaskFiles>()
            .AddSingleton<TaskMetrics>();
    }
}
