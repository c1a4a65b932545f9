using System.Security.Cryptography;
using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Videos;

/// <summary>
/// Signs playback tokens with a key of the video's owner. Only its public half is stored, in the list of the owner's signing keys. The
/// private half is derived from <c>Accounts:Secret</c> and the key's id.
/// </summary>
public sealed class PlaybackSigner(SigningKeyStore keys, IOptions<AccountOptions> options, TimeProvider time)
{
    /// <summary>The first finds no key, the second uses the created one. More are needed if the key is revoked meanwhile.</summary>
    private const int Attempts = 4;

    /// <summary>One for each accepted <c>Accounts:Secret</c>. New keys come from the first one.</summary>
    private readonly byte[][] _secrets = options.Value.KeysFor("playback-key");

    public async Task<string> SignAsync(Guid ownerId, PlaybackClaims claims, CancellationToken ct) =>
        (await SignAllAsync(ownerId, [claims], ct))[0];

    /// <summary>Signs several tokens. The key is read once.</summary>
    public async Task<IReadOnlyList<string>> SignAllAsync(Guid ownerId, IReadOnlyList<PlaybackClaims> claims, CancellationToken ct)
    {
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            if (await keys.FindPlatformKeyAsync(ownerId, ct) is { } known)
            {
                foreach (var secret in _secrets)
                {
                    using var key = PrivateKeyOf(secret, known.Id);
                    if (key.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(known.PublicKey))
                    {
                        return [.. claims.Select(each => PlaybackToken.Sign(each, known.Id, key, time.GetUtcNow()))];
                    }
                }

                await keys.RevokeAsync(ownerId, known.Id, ct); // the secret that it came from is no longer accepted
            }

            var id = Guid.CreateVersion7();
            using var created = PrivateKeyOf(_secrets[0], id);
            await keys.AddPlatformKeyAsync(ownerId, id, created.ExportSubjectPublicKeyInfo(), ct);
        }

        throw new InvalidOperationException("The account's key keeps changing. Accounts:Secret must be the same in every replica.");
    }

    /// <summary>Throws for one id in 2^32, whose number is no valid key. The next request tries another id.</summary>
    internal static ECDsa PrivateKeyOf(byte[] secret, Guid id) =>
        ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = HMACSHA256.HashData(secret, id.ToByteArray()) });
}
