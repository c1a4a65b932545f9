using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Management.Webhooks;

/// <summary>Creates webhooks' secrets, and encrypts them for storage.</summary>
public sealed class WebhookSecrets(IOptions<AccountOptions> options) : SecretCipher(options.Value.KeysFor("webhook-secret"))
{
    /// <summary>Marks a secret for the libraries of Standard Webhooks. The key follows in base64.</summary>
    public const string Prefix = "whsec_";

    public static string New() => Prefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>Returns the Standard Webhooks signing key: the decoded base64 after the prefix, or otherwise the secret's bytes.</summary>
    public static byte[] StandardKey(string secret) =>
        secret.StartsWith(Prefix, StringComparison.Ordinal) && secret.Length > Prefix.Length && Base64.IsValid(secret.AsSpan(Prefix.Length))
            ? Convert.FromBase64String(secret[Prefix.Length..])
            : Encoding.UTF8.GetBytes(secret);
}
