using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Signs the tool's messages. The key is made at its first use, and again if <c>Accounts:Secret</c> cannot decrypt it.</summary>
internal sealed class ToolKey(LtiKeyStore store, LifecycleDatabase database, IOptions<AccountOptions> options, TimeProvider time)
    : SecretCipher(options.Value.KeysFor("lti-key"))
{
    private const int Bits = 2048;
    private const int MessageSeconds = 300;

    private static readonly JsonWebTokenHandler _tokens = new();

    private RsaSecurityKey? _last;

    public async Task<string> SignAsync(JsonObject claims, CancellationToken ct)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        (claims["iat"], claims["exp"]) = (now - 5, now + MessageSeconds); // a platform whose clock is behind refuses the future
        return _tokens.CreateToken(claims.ToJsonString(), new SigningCredentials(await GetAsync(ct), SecurityAlgorithms.RsaSha256));
    }

    public async Task<RsaSecurityKey> GetAsync(CancellationToken ct)
    {
        var stored = await store.FindAsync(ct);
        if (Open(stored) is { } key)
        {
            return key;
        }

        using var created = RSA.Create(Bits);
        var id = Guid.CreateVersion7();
        await store.ReplaceAsync(stored, new(id, Encrypt(id, created.ExportPkcs8PrivateKeyPem())), ct);
        return Open(await store.FindAsync(ct)) ?? throw new InvalidOperationException("Accounts:Secret must be the same in every replica.");
    }

    public async Task<string> PublicPemAsync(CancellationToken ct)
    {
        using var rsa = RSA.Create((await GetAsync(ct)).Parameters);
        return rsa.ExportSubjectPublicKeyInfoPem();
    }

    public Task RenewAsync(CancellationToken ct) => RenewAsync(database.Source, "lti_key", "id", "private_key", ct);

    private RsaSecurityKey? Open(StoredLtiKey? stored)
    {
        if (_last is { } last && last.KeyId == $"{stored?.Id}")
        {
            return last;
        }

        if (stored is null || Decrypt(stored.Id, stored.Encrypted) is not { } pem)
        {
            return null;
        }

        using var rsa = RSA.Create();
        rsa.ImportFromPem(pem);
        return _last = new(rsa.ExportParameters(includePrivateParameters: true)) { KeyId = $"{stored.Id}" };
    }
}
