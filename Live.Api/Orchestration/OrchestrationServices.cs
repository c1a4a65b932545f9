namespace Live.Api.Orchestration;

internal static class OrchestrationServices
{
    public static IServiceCollection AddOrchestration(this IServiceCollection services)
    {
        services.AddValidatedOptions<OrchestrationOptions>(OrchestrationOptions.Section);
        services.AddSingleton(provider =>
        {
            var streams = provider.GetOptions<StreamOptions>();
            return new IngestUrls([streams.IngestUrl, streams.IngestPullUrl], streams.AllowedHosts);
        });
        services
            .AddSingleton<OrchestrationMetrics>()
            .AddSingleton<ProvisionSteps>()
            .AddSingleton<Orchestrator>()
            .AddSingleton<WakeListener>();
        // Streams start at a given time, also while nothing else happens.
        services.AddPeriodicService<Orchestrator>(
            "stream-orchestrator",
            Orchestrator.Poll,
            (orchestrator, ct) => orchestrator.PassAsync(ct),
            isKept: orchestrator => orchestrator.HasWorkSoon
        );
        return services.AddHostedService(provider => provider.GetRequiredService<WakeListener>());
    }
}
