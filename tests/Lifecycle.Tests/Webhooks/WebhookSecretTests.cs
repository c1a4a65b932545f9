using Lifecycle.Store.Database;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using VideoPlatform.Accounts;
using VideoPlatform.Management.Webhooks;

namespace Lifecycle.Tests.Webhooks;

/// <summary>The replacement of <c>Accounts:Secret</c>, under which webhooks' secrets are stored.</summary>
public sealed class WebhookSecretTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string OldSecret = "the old secret, as long as it has to be";
    private const string NewSecret = "the new secret, as long as it has to be";

    [Fact]
    public async Task A_webhook_keeps_its_secret_while_the_platform_s_is_replaced()
    {
        var account = await TestAccount.RegisterAsync(await shared.HostAsync(), Ct);
        var (old, both, renewed) = (Secrets(OldSecret), Secrets($"{NewSecret}|{OldSecret}"), Secrets(NewSecret));
        var webhooks = shared.Store.Get<WebhookStore>();
        var id = Guid.CreateVersion7();
        Assert.NotNull(
            await webhooks.CreateAsync(
                id,
                account.Id,
                "https://example.com",
                new Dictionary<string, bool>(),
                old.Encrypt(id, "its own"),
                Ct
            )
        );
        Assert.Null(renewed.Decrypt(id, await StoredAsync(id)));
        Assert.Equal("its own", both.Decrypt(id, await StoredAsync(id)));

        await new WebhookSecretRenewal(shared.Store.Get<LifecycleDatabase>(), both, NullLogger<WebhookSecretRenewal>.Instance).PassAsync(
            Ct
        );
        Assert.Equal("its own", renewed.Decrypt(id, await StoredAsync(id)));
    }

    private static WebhookSecrets Secrets(string platform) => new(Options.Create(new AccountOptions { Secret = platform }));

    private Task<byte[]> StoredAsync(Guid webhook) =>
        shared.Store.ScalarAsync<byte[]>("select secret from webhooks where id = $1", webhook);
}
