using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace Lifecycle.Store.Playback;

/// <summary>
/// Verifies what a request shows in its address. The owner's public keys are read at most every five seconds, so segments need no query
/// and revoked keys are refused soon. A token with an unknown key waits for the next read, so that a new key works immediately. While the
/// database is unavailable, the last keys count for a while, so that playback outlasts a restart.
/// </summary>
public sealed partial class PlaybackAccess(SigningKeyStore store, GrantedRoles roles, TimeProvider time, ILogger<PlaybackAccess> logger)
{
    private const int MaxOwners = 10_000;

    /// <summary>Tokens whose signature is remembered: verifying one takes longer than sending a small segment.</summary>
    private const int MaxVerified = 10_000;

    private static readonly TimeSpan _freshFor = TimeSpan.FromSeconds(5);

    /// <summary>The interval between reads for unknown keys, which anyone can make up.</summary>
    private static readonly TimeSpan _readEvery = TimeSpan.FromMilliseconds(100);

    /// <summary>How long a token outlasts the access for which it was handed out. Each viewer costs one query in this time.</summary>
    private static readonly TimeSpan _holdsFor = TimeSpan.FromSeconds(20);

    private readonly ConcurrentDictionary<Guid, CachedRead<IReadOnlyDictionary<Guid, byte[]>>> _owners = new();
    private readonly ConcurrentDictionary<string, VerifiedToken> _verified = new();

    /// <summary>Decides whether a request may watch. A token counts only where one is needed, so open media stays cacheable.</summary>
    /// <param name="caller">Default: no account.</param>
    /// <returns>The viewer with its grant, or <see langword="null"/> if it may not.</returns>
    public async ValueTask<Principal?> WatchAsync(AccessResource media, HttpRequest request, CancellationToken ct, Principal? caller = null)
    {
        caller ??= Principal.Anonymous;
        var viewer =
            media.Visibility.NeedsToken() ? await WithTokenAsync(caller, media, request, ct)
            : media.Entitlement is { } secret && request.Query["entitlement"] is [{ } sent]
                ? caller with
                {
                    KnowsSecret = CryptographicOperations.FixedTimeEquals(HashOf(sent), HashOf(secret)),
                }
            : caller;
        return viewer.May(AccessAction.Watch, media) ? viewer : null;

        static byte[] HashOf(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text)); // the comparison needs equal lengths
    }

    /// <summary>Adds the grant of the token in the request's query, if that is valid for this media and request.</summary>
    /// <exception cref="TimeoutException">The database is unavailable, and the token was not checked recently.</exception>
    public async ValueTask<Principal> WithTokenAsync(Principal caller, AccessResource media, HttpRequest request, CancellationToken ct) =>
        (string?)request.Query["token"] is { } token
        && media.OwnerId is { } ownerId
        && await VerifyAsync(token, ownerId, ct) is { Claims: var claims } verified
        && claims.Allow(media, time.GetUtcNow(), request.HttpContext.Connection.RemoteIpAddress, request.Headers.Referer)
        && await HoldsAsync(verified, ct)
            ? caller with
            {
                Grant = new(token, claims.MaxHeight, claims.Download == true) { IssuedAt = claims.IssuedAt },
            }
            : caller;

    private async ValueTask<VerifiedToken?> VerifyAsync(string token, Guid ownerId, CancellationToken ct)
    {
        if (_verified.TryGetValue(token, out var known))
        {
            // Its key may have been revoked, or belong to another owner.
            return (await KeysAsync(ownerId, known.KeyId, ct)).ContainsKey(known.KeyId) ? known : null;
        }

        if (
            PlaybackToken.KeyOf(token) is not { } keyId
            || !(await KeysAsync(ownerId, keyId, ct)).TryGetValue(keyId, out var publicKey)
            || PlaybackToken.Verify(token, publicKey) is not { } claims
        )
        {
            return null;
        }

        Bound(_verified, MaxVerified);
        return _verified[token] = new(keyId, claims, (claims.UserId ?? claims.LinkId) is null ? null : HoldingSince(claims.IssuedAt));
    }

    /// <summary>Access was checked when the token was issued, so the posters of a page that was just loaded need no query.</summary>
    private CachedRead<bool> HoldingSince(double? issuedAt)
    {
        CachedRead<bool> holds = new(time);
        if (time.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0 - issuedAt is { } age && age >= 0 && age < _holdsFor.TotalSeconds)
        {
            var checkedAt = time.GetTimestamp() - (long)(age * time.TimestampFrequency);
            holds.Last = new(true, checkedAt, checkedAt);
        }

        return holds;
    }

    private ValueTask<bool> HoldsAsync(VerifiedToken token, CancellationToken ct) =>
        token.Holds switch
        {
            null => new(true),
            { Recent: { } last } when time.GetElapsedTime(last.At) < _holdsFor => new(last.Value),
            // The read of the owner's keys has logged an outage.
            var stale => new(stale.RefreshAsync(within => roles.StillHoldsAsync(token.Claims, within), TimeSpan.Zero, _ => { }, ct)),
        };

    private ValueTask<IReadOnlyDictionary<Guid, byte[]>> KeysAsync(Guid ownerId, Guid keyId, CancellationToken ct)
    {
        if (!_owners.TryGetValue(ownerId, out var owner))
        {
            Bound(_owners, MaxOwners);
            owner = _owners.GetOrAdd(ownerId, static (_, time) => new(time), time);
        }

        return owner.Recent is { } last && last.Value.ContainsKey(keyId) && time.GetElapsedTime(last.At) < _freshFor
            ? new(last.Value)
            : new(ReadKeysAsync(owner, ownerId, keyId, ct));
    }

    private async Task<IReadOnlyDictionary<Guid, byte[]>> ReadKeysAsync(
        CachedRead<IReadOnlyDictionary<Guid, byte[]>> owner,
        Guid ownerId,
        Guid keyId,
        CancellationToken ct
    )
    {
        await owner.RefreshAsync(
            within => store.PublicKeysAsync(ownerId, within),
            _readEvery,
            why => Log.KeysKept(logger, ownerId, why),
            ct
        );

        // The key can be newer than those that were kept: each share link has its own. A refusal would end its viewer's playback.
        var (keys, _, _, areKept) = owner.Last!;
        return areKept && !keys.ContainsKey(keyId) ? throw new TimeoutException("A playback token's key could not be read.") : keys;
    }

    /// <summary>Empties a full cache: everything in it can be read or computed again.</summary>
    private static void Bound<TKey, TValue>(ConcurrentDictionary<TKey, TValue> cache, int most)
        where TKey : notnull
    {
        if (cache.Count >= most)
        {
            cache.Clear();
        }
    }

    /// <param name="Holds">Whether its account or share link still has access. Null if it names neither.</param>
    private sealed record VerifiedToken(Guid KeyId, PlaybackClaims Claims, CachedRead<bool>? Holds);

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Warning,
            "The signing keys of account {OwnerId} could not be read again; the last ones still count: {Reason}"
        )]
        public static partial void KeysKept(ILogger logger, Guid ownerId, string reason);
    }
}
