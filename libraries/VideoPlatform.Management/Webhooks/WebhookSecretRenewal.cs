namespace VideoPlatform.Management.Webhooks;

/// <summary>
/// Encrypts webhooks' secrets again while <c>Accounts:Secret</c> is being replaced. Afterwards the old one is not needed to read them.
/// </summary>
public sealed partial class WebhookSecretRenewal(LifecycleDatabase database, WebhookSecrets secrets, ILogger<WebhookSecretRenewal> logger)
{
    public async Task PassAsync(CancellationToken ct)
    {
        if (await secrets.RenewAsync(database.Source, "webhooks", "id", "secret", ct) is > 0 and var renewed)
        {
            Log.Renewed(logger, renewed);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "{Count} webhook secrets were encrypted under the current Accounts:Secret")]
        public static partial void Renewed(ILogger logger, int count);
    }
}
