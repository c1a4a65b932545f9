using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Accounts;

/// <summary>Encrypts a secret with AES-256-GCM, bound to its row's id. The result is the nonce, the tag and the ciphertext.</summary>
/// <param name="keys">One for each accepted <c>Accounts:Secret</c>. The first one encrypts.</param>
public abstract class SecretCipher(byte[][] keys)
{
    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    /// <summary>Whether stored secrets can be encrypted under an older <c>Accounts:Secret</c>.</summary>
    public bool AreRenewed => keys.Length > 1;

    public byte[] Encrypt(Guid id, string secret)
    {
        var text = Encoding.UTF8.GetBytes(secret);
        var stored = new byte[NonceBytes + TagBytes + text.Length];
        RandomNumberGenerator.Fill(stored.AsSpan(0, NonceBytes));
        using AesGcm aes = new(keys[0], TagBytes);
        aes.Encrypt(
            stored.AsSpan(0, NonceBytes),
            text,
            stored.AsSpan(NonceBytes + TagBytes),
            stored.AsSpan(NonceBytes, TagBytes),
            id.ToByteArray()
        );
        return stored;
    }

    /// <returns>The secret, or <see langword="null"/> if it was encrypted under another <c>Accounts:Secret</c>.</returns>
    public string? Decrypt(Guid id, ReadOnlySpan<byte> stored)
    {
        foreach (var key in keys)
        {
            if (Decrypt(key, id, stored) is { } secret)
            {
                return secret;
            }
        }

        return null;
    }

    /// <returns>The secret encrypted under the current <c>Accounts:Secret</c>, or <see langword="null"/> if it already is, or cannot be
    /// read.</returns>
    public byte[]? Renew(Guid id, ReadOnlySpan<byte> stored) =>
        Decrypt(keys[0], id, stored) is null && Decrypt(id, stored) is { } secret ? Encrypt(id, secret) : null;

    private static string? Decrypt(byte[] key, Guid id, ReadOnlySpan<byte> stored)
    {
        if (stored.Length < NonceBytes + TagBytes)
        {
            return null;
        }

        var text = new byte[stored.Length - NonceBytes - TagBytes];
        using AesGcm aes = new(key, TagBytes);
        try
        {
            aes.Decrypt(
                stored[..NonceBytes],
                stored[(NonceBytes + TagBytes)..],
                stored.Slice(NonceBytes, TagBytes),
                text,
                id.ToByteArray()
            );
            return Encoding.UTF8.GetString(text);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
