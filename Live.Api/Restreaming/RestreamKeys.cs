using VideoPlatform.Accounts;

namespace Live.Api.Restreaming;

/// <summary>Encrypts the keys of restream targets.</summary>
internal sealed class RestreamKeys(RestreamStore store, IOptions<AccountOptions> options)
    : SecretCipher(options.Value.KeysFor("restream-key"))
{
    /// <summary>Encrypts them again while <c>Accounts:Secret</c> is being replaced.</summary>
    public async Task RenewAllAsync(CancellationToken ct)
    {
        for (var after = Guid.Empty; AreRenewed && await store.ListKeysAsync(after, ct) is [.., var last] targets; after = last.Id)
        {
            foreach (var target in targets)
            {
                if (Renew(target.Id, target.EncryptedKey) is { } renewed)
                {
                    await store.ReplaceKeyAsync(target, renewed, ct);
                }
            }
        }
    }
}
