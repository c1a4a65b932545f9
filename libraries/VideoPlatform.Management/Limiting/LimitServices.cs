using Lifecycle.Store.Limiting;
using Microsoft.AspNetCore.Diagnostics;

namespace VideoPlatform.Management.Limiting;

internal static class LimitServices
{
    public static IServiceCollection AddLimits(this IServiceCollection services)
    {
        services.AddRateLimits();
        services.AddValidatedOptions<QuotaOptions>(QuotaOptions.Section);
        services.AddSingleton(provider =>
        {
            var quota = provider.GetOptions<QuotaOptions>();
            return new QuotaPolicy(
                quota.DefaultDailyLimit,
                quota.ResetHour,
                quota.DailyBytes,
                quota.DailyMinutes,
                quota.AnonymousDailyLimit
            );
        });
        services.AddSingleton<QuotaMetrics>();
        // Must come first, because the handler for unexpected exceptions handles every exception.
        services.Insert(0, ServiceDescriptor.Singleton<IExceptionHandler, QuotaRefusals>());
        return services;
    }
}
