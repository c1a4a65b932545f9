namespace VideoPlatform.Management.Webhooks;

internal static class WebhookServices
{
    public static IServiceCollection AddWebhooks(this IServiceCollection services)
    {
        services.AddValidatedOptions<WebhookOptions>(WebhookOptions.Section);
        services.AddSingleton<WebhookStore>().AddSingleton<DeliveryLog>().AddSingleton<DeliveryQueue>().AddSingleton<ProgressReports>();
        return services
            .AddSingleton<WebhookSecrets>()
            .AddWebhookTargets()
            .AddSingleton<WebhookSender>()
            .AddSingleton<WebhookMetrics>()
            .AddHostedService<WebhookDispatcher>()
            .AddPeriodicService<ProgressReports>(
                "webhook progress",
                provider => TimeSpan.FromSeconds(provider.GetOptions<WebhookOptions>().ProgressSeconds),
                (reports, ct) => reports.PassAsync(ct)
            )
            .AddSingleton<WebhookSecretRenewal>()
            .AddPeriodicService<WebhookSecretRenewal>("renewal of webhook secrets", TimeSpan.FromMinutes(1), (renewal, ct) =>
                renewal.PassAsync(ct)
            )
            .AddSingleton<WebhookRetention>()
            .AddPeriodicService<WebhookRetention>("webhook retention", TimeSpan.FromMinutes(10), (retention, ct) =>
                retention.PassAsync(ct)
            );
    }
}

/// <summary>Deletes ended deliveries after <see cref="WebhookOptions.KeepDays"/>.</summary>
public sealed class WebhookRetention(DeliveryLog log, IOptions<WebhookOptions> options)
{
    public Task PassAsync(CancellationToken ct) => log.ForgetAsync(TimeSpan.FromDays(options.Value.KeepDays), ct);
}
