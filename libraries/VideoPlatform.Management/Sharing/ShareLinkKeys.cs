using System.Security.Cryptography;
using System.Text;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary>
/// Derives a link's secret, the proof of its password and its signing key from <c>Accounts:Secret</c> and the link's id. None is stored.
/// </summary>
internal sealed class ShareLinkKeys(ShareLinkStore links, IOptions<AccountOptions> options)
{
    private const int SecretBytes = 16;

    private readonly byte[][] _secretKeys = options.Value.KeysFor("share-secret");
    private readonly byte[][] _proofKeys = options.Value.KeysFor("share-proof");
    private readonly byte[][] _signingKeys = options.Value.KeysFor("share-key");

    public (byte[] SecretHash, byte[] PublicKey) Create(Guid id)
    {
        using var key = PlaybackSigner.PrivateKeyOf(_signingKeys[0], id);
        return (Credentials.HashOf(Derive(_secretKeys[0], id)), key.ExportSubjectPublicKeyInfo());
    }

    /// <returns>Null if the link was made with an <c>Accounts:Secret</c> that is no longer accepted.</returns>
    public string? SecretOf(ShareLink link) =>
        _secretKeys.Select(key => Derive(key, link.Id)).FirstOrDefault(each => Credentials.HashOf(each).SequenceEqual(link.SecretHash));

    public string ProofOf(ShareLink link) => Derive(_proofKeys[0], link.Id);

    public bool IsProof(ShareLink link, string proof) =>
        Array.Exists(_proofKeys, key =>
            CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(Derive(key, link.Id)), Encoding.UTF8.GetBytes(proof))
        );

    /// <summary>Returns the link's private key. It gets a new one if <c>Accounts:Secret</c> was replaced.</summary>
    public async Task<ECDsa> SigningKeyOfAsync(ShareLink link, CancellationToken ct)
    {
        foreach (var secret in _signingKeys)
        {
            var key = PlaybackSigner.PrivateKeyOf(secret, link.Id);
            if (key.ExportSubjectPublicKeyInfo().SequenceEqual(link.PublicKey))
            {
                return key;
            }

            key.Dispose();
        }

        await links.ReplaceKeyAsync(link.Id, Create(link.Id).PublicKey, ct);
        return PlaybackSigner.PrivateKeyOf(_signingKeys[0], link.Id);
    }

    // Hexadecimal, because mail and chat programs cut a hyphen or an underscore from the end of a link.
    private static string Derive(byte[] key, Guid id) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(key, id.ToByteArray()).AsSpan(0, SecretBytes));
}
