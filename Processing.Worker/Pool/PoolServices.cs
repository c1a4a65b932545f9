namespace Processing.Worker.Pool;

internal static class PoolServices
{
    public static IServiceCollection AddPool(this IServiceCollection services) =>
        services
            .AddHealthChecks()
            .AddCheck<FirstFitnessCheck>("first-check")
            .Services.AddSingleton<PoolSlots>()
            .AddSingleton<FfmpegCheck>()
            .AddSingleton<WorkerFitness>()
            .AddSingleton<TaskRunner>()
            .AddSingleton<WorkNotifications>()
            .AddHostedService(provider => provider.GetRequiredService<WorkNotifications>())
            .AddHostedService<WorkLoop>()
            .AddSingleton<DrainSignal>()
            .AddHostedService(provider => provider.GetRequiredService<DrainSignal>());
}
