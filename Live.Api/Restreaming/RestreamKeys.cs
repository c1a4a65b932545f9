using Lifecycle.Store.Database;
using VideoPlatform.Accounts;

namespace Live.Api.Restreaming;

/// <summary>Encrypts the keys of restream targets.</summary>
internal sealed class RestreamKeys(LifecycleDatabase database, IOptions<AccountOptions> options)
    : SecretCipher(options.Value.KeysFor("restream-key"))
{
    public Task RenewAllAsync(CancellationToken ct) => RenewAsync(database.Source, "restream_targets", "id", "encrypted_key", ct);
}
