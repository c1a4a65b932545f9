namespace Streaming.Api.Live;

internal static class LivePlaybackServices
{
    /// <summary>Adds the playlists and segments of live streams.</summary>
    public static IServiceCollection AddLiveStreams(this IServiceCollection services)
    {
        services.AddValidatedOptions<LiveOptions>(LiveOptions.Section);
        services.Configure<RouteOptions>(routes => routes.SetParameterPolicy<StreamIdConstraint>(StreamIdConstraint.Name));
        services.AddLiveCatalogue();
        services.AddSingleton<AudienceEndpoints>().AddSingleton<ViewerTally>();
        services.AddPeriodicService<ViewerTally>("live viewers", _ => TimeSpan.FromSeconds(4), (viewers, ct) => viewers.FlushAsync(ct));
        services
            .AddSingleton<LivePlaybackMetrics>()
            .AddSingleton<LiveReading>()
            .AddSingleton<LiveStreamCache>()
            .AddSingleton<LiveEndpoints>();
        return services.AddPeriodicService<LiveStreamCache>("idle live streams", Every, (streams, _) =>
        {
            streams.DropIdle();
            return Task.CompletedTask;
        });

        // A stream is dropped at most a sixth later than configured.
        static TimeSpan Every(IServiceProvider provider) => TimeSpan.FromSeconds(provider.GetOptions<LiveOptions>().IdleSeconds / 6.0);
    }
}
