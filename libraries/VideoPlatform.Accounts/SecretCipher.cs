using System.Security.Cryptography;
using System.Text;
using Npgsql;
using VideoPlatform.Data;

namespace VideoPlatform.Accounts;

/// <summary>Encrypts a secret with AES-256-GCM, bound to its row's id. The result is the nonce, the tag and the ciphertext.</summary>
/// <param name="keys">One for each accepted <c>Accounts:Secret</c>. The first one encrypts.</param>
public abstract class SecretCipher(byte[][] keys)
{
    private const int NonceBytes = 12;
    private const int TagBytes = 16;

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

    /// <summary>While <c>Accounts:Secret</c> is being replaced, encrypts a column again, so that the old one is no longer needed.</summary>
    /// <returns>How many secrets it has renewed.</returns>
    public async Task<int> RenewAsync(NpgsqlDataSource database, string table, string idColumn, string column, CancellationToken ct)
    {
        var (read, count) = ($"select {idColumn}, {column} from {table} where {idColumn} > $1 order by {idColumn} limit 1000", 0);
        var replace = $"update {table} set {column} = $3 where {idColumn} = $1 and {column} = $2"; // unless it has changed meanwhile
        for (
            var after = Guid.Empty;
            keys.Length > 1 && await database.ListAsync(read, [after], Row, ct) is [.., var last] rows;
            after = last.Id
        )
        {
            foreach (var (id, stored) in rows)
            {
                if (Decrypt(keys[0], id, stored) is null && Decrypt(id, stored) is { } secret)
                {
                    count += await database.ExecuteAsync(replace, [id, stored, Encrypt(id, secret)], ct);
                }
            }
        }

        return count;

        static (Guid Id, byte[] Stored) Row(NpgsqlDataReader row) => (row.GetGuid(0), row.GetFieldValue<byte[]>(1));
    }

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
