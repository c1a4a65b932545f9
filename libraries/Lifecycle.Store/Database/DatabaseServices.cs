using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Lifecycle.Store.Database;

public static class DatabaseServices
{
    /// <summary>Adds what every store needs, once. Requires an NpgsqlDataSource.</summary>
    public static IServiceCollection AddLifecycleDatabase(this IServiceCollection services)
    {
        if (services.Any(service => service.ServiceType == typeof(LifecycleDatabase)))
        {
            return services;
        }

        services.TryAddSingleton(TimeProvider.System);
        services.AddOptions<LeaseOptions>().BindConfiguration(LeaseOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        return services
            .AddStore<OutboxSignal>()
            .AddStore<WebhookSignal>()
            .AddStore<FaultPoints>()
            .AddStore<LifecycleDatabase>()
            .AddStore<ClockSteps>();
    }

    /// <summary>Adds a store, unless another feature has already added it.</summary>
    internal static IServiceCollection AddStore<T>(this IServiceCollection services)
        where T : class
    {
        services.TryAddSingleton<T>();
        return services;
    }
}
