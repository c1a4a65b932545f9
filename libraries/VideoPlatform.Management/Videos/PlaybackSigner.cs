using System.Collections.Concurrent;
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

    private const int MaxDerived = 2000;

    /// <summary>One for each accepted <c>Accounts:Secret</c>. New keys come from the first one.</summary>
    private readonly byte[][] _secrets = options.Value.KeysFor("playback-key");

    /// <summary>Private keys by id, so that a list need not derive one for each owner. Postgres says which is current.</summary>
    private readonly ConcurrentDictionary<Guid, DerivedKey> _derived = new();

    public async Task<string> SignAsync(Guid ownerId, PlaybackClaims claims, CancellationToken ct) =>
        (await KeyOfAsync(ownerId, ct)).Sign(claims, time.GetUtcNow());

    /// <summary>Signs several tokens. The keys of all owners are read with one statement.</summary>
    public async Task<IReadOnlyList<string>> SignAllAsync(IReadOnlyList<(Guid OwnerId, PlaybackClaims Claims)> tokens, CancellationToken ct)
    {
        Guid[] owners = [.. tokens.Select(token => token.OwnerId).Distinct()];
        var stored = owners.Length == 0 ? [] : await keys.FindPlatformKeysAsync(owners, ct);
        Dictionary<Guid, DerivedKey> current = [];
        foreach (var owner in owners)
        {
            current[owner] = stored.TryGetValue(owner, out var known) && Derive(known) is { } key ? key : await KeyOfAsync(owner, ct);
        }

        return [.. tokens.Select(token => current[token.OwnerId].Sign(token.Claims, time.GetUtcNow()))];
    }

    private async Task<DerivedKey> KeyOfAsync(Guid ownerId, CancellationToken ct)
    {
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            if (await keys.FindPlatformKeyAsync(ownerId, ct) is { } known)
            {
                if (Derive(known) is { } key)
                {
                    return key;
                }

                await keys.RevokeAsync(ownerId, known.Id, ct); // the secret that it came from is no longer accepted
            }

            var id = Guid.CreateVersion7();
            using var created = PrivateKeyOf(_secrets[0], id);
            await keys.AddPlatformKeyAsync(ownerId, id, created.ExportSubjectPublicKeyInfo(), ct);
        }

        throw new InvalidOperationException("The account's key keeps changing. Accounts:Secret must be the same in every replica.");
    }

    /// <returns>Null if the key came from no accepted secret.</returns>
    private DerivedKey? Derive(SigningKey known)
    {
        if (_derived.TryGetValue(known.Id, out var cached))
        {
            return cached;
        }

        if (_derived.Count >= MaxDerived)
        {
            _derived.Clear(); // a request can still be signing with one, so their finalizers free them
        }

        foreach (var secret in _secrets)
        {
            var key = PrivateKeyOf(secret, known.Id);
            if (key.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(known.PublicKey))
            {
                return _derived[known.Id] = new(known.Id, key);
            }

            key.Dispose();
        }

        return null;
    }

    /// <summary>Throws for one id in 2^32, whose number is no valid key. The next request tries another id.</summary>
    internal static ECDsa PrivateKeyOf(byte[] secret, Guid id) =>
        ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = HMACSHA256.HashData(secret, id.ToByteArray()) });

    private sealed class DerivedKey(Guid id, ECDsa key)
    {
        private readonly Lock _gate = new(); // ECDsa is not thread-safe

        public string Sign(PlaybackClaims claims, DateTimeOffset now)
        {
            lock (_gate)
            {
                return PlaybackToken.Sign(claims, id, key, now);
            }
        }
    }
}
