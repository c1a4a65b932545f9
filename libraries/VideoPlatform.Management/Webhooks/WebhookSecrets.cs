using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Management.Webhooks;

/// <summary>
/// Encrypts webhooks' secrets for storage: AES-256-GCM under a key derived from <c>Accounts:Secret</c>, bound to the webhook's id. The
/// result is the nonce, the tag and the ciphertext.
/// </summary>
public sealed class WebhookSecrets(IOptions<AccountOptions> options)
{
    /// <summary>Marks a secret for the libraries of Standard Webhooks. The key follows in base64.</summary>
    public const string Prefix = "whsec_";

    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    /// <summary>One for each accepted <c>Accounts:Secret</c>. The first one encrypts.</summary>
    private readonly byte[][] _keys = options.Value.KeysFor("webhook-secret");

    /// <summary>Whether stored secrets can be encrypted under an older <c>Accounts:Secret</c>.</summary>
    public bool AreRenewed => _keys.Length > 1;

    public static string New() => Prefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>Returns the Standard Webhooks signing key: the decoded base64 after the prefix, or otherwise the secret's bytes.</summary>
    public static byte[] StandardKey(string secret) =>
        secret.StartsWith(Prefix, StringComparison.Ordinal) && secret.Length > Prefix.Length && Base64.IsValid(secret.AsSpan(Prefix.Length))
            ? Convert.FromBase64String(secret[Prefix.Length..])
            : Encoding.UTF8.GetBytes(secret);

    public byte[] Encrypt(Guid webhookId, string secret)
    {
        var text = Encoding.UTF8.GetBytes(secret);
        var stored = new byte[NonceBytes + TagBytes + text.Length];
        RandomNumberGenerator.Fill(stored.AsSpan(0, NonceBytes));
        using AesGcm aes = new(_keys[0], TagBytes);
        aes.Encrypt(
            stored.AsSpan(0, NonceBytes),
            text,
            stored.AsSpan(NonceBytes + TagBytes),
            stored.AsSpan(NonceBytes, TagBytes),
            webhookId.ToByteArray()
        );
        return stored;
    }

    /// <returns>The secret, or <see langword="null"/> if it was encrypted under another <c>Accounts:Secret</c>.</returns>
    public string? Decrypt(Guid webhookId, ReadOnlySpan<byte> stored)
    {
        foreach (var key in _keys)
        {
            if (Decrypt(key, webhookId, stored) is { } secret)
            {
                return secret;
            }
        }

        return null;
    }

    /// <returns>The secret encrypted under the current <c>Accounts:Secret</c>, or <see langword="null"/> if it already is, or cannot be
    /// read.</returns>
    public byte[]? Renew(Guid webhookId, ReadOnlySpan<byte> stored) =>
        Decrypt(_keys[0], webhookId, stored) is null && Decrypt(webhookId, stored) is { } secret ? Encrypt(webhookId, secret) : null;

    private static string? Decrypt(byte[] key, Guid webhookId, ReadOnlySpan<byte> stored)
    {
        var text = new byte[stored.Length - NonceBytes - TagBytes];
        using AesGcm aes = new(key, TagBytes);
        try
        {
            aes.Decrypt(
                stored[..NonceBytes],
                stored[(NonceBytes + TagBytes)..],
                stored.Slice(NonceBytes, TagBytes),
                text,
                webhookId.ToByteArray()
            );
            return Encoding.UTF8.GetString(text);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
