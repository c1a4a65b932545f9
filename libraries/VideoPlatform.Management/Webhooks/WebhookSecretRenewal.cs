namespace VideoPlatform.Management.Webhooks;

/// <summary>
/// Encrypts webhooks' secrets again while <c>Accounts:Secret</c> is being replaced. Afterwards the old one is not needed to read them.
/// </summary>
public sealed partial class WebhookSecretRenewal(WebhookStore webhooks, WebhookSecrets secrets, ILogger<WebhookSecretRenewal> logger)
{
    private const int Batch = 1000;

    public async Task PassAsync(CancellationToken ct)
    {
        var renewed = 0;
        for (Guid? last = secrets.AreRenewed ? Guid.Empty : null; last is { } after; )
        {
            var stored = await webhooks.ListSecretsAsync(after, Batch, ct);
            foreach (var (id, secret) in stored)
            {
                if (secrets.Renew(id, secret) is { } replacement)
                {
                    await webhooks.ReplaceSecretAsync(id, secret, replacement, ct);
                    renewed++;
                }
            }

            last = stored.Count == Batch ? stored[^1].Id : null;
        }

        if (renewed > 0)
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
