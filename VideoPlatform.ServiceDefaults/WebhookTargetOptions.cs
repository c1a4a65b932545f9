namespace VideoPlatform.ServiceDefaults;

/// <summary>The part of section <c>webhooks</c> that also applies to imports and restream targets.</summary>
public sealed class WebhookTargetOptions
{
    public const string Section = "webhooks";

    /// <summary>Allows loopback, private and link-local receivers. For development and closed networks.</summary>
    public bool AllowPrivateTargets { get; set; }

    /// <summary>Hosts that can have any address, written as in the webhooks' URLs.</summary>
    public IList<string> AllowedHosts { get; } = [];
}

public static class WebhookTargetServices
{
    public static IServiceCollection AddWebhookTargets(this IServiceCollection services) =>
        services.AddValidatedOptions<WebhookTargetOptions>(WebhookTargetOptions.Section).Services.AddSingleton<WebhookTargets>();
}
