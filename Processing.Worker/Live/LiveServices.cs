using Lifecycle.Store.Live;

namespace Processing.Worker.Live;

public static class LiveServices
{
    public static IServiceCollection AddLive(this IServiceCollection services) =>
        services
            .AddLiveStore()
            .AddSingleton<LiveMetrics>()
            .AddHostedService<LiveCapacity>()
            // One connection: probe, encode, publish.
            .AddSingleton<SegmentPublisher>()
            .AddSingleton<GenerationRunner>()
            .AddSingleton<ConnectionRunner>()
            // One session: its connections, then its recording.
            .AddSingleton<BroadcastRunner>()
            .AddSingleton<RecordedParts>()
            .AddSingleton<RecordingJoiner>()
            .AddSingleton<RecordingRunner>()
            .AddHostedService<LiveLoop>()
            .AddPeriodicService<LiveStreamCleanup>("cleanup of live streams", TimeSpan.FromSeconds(10), (cleanup, ct) =>
                cleanup.PassAsync(ct)
            );
}
