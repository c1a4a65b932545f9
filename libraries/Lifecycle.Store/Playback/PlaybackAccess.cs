using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace Lifecycle.Store.Playback;

/// <summary>
/// Verifies what a request shows in its address. The owner's public keys are read at most every five seconds, so segments need no query
/// and revoked keys are refused soon. A token with an unknown key waits for the next read, so that a new key works immediately. While the
/// database is unavailable, the last keys count, because cached videos still play.
/// </summary>
public sealed partial class PlaybackAccess(SigningKeyStore store, TimeProvider time, ILogger<PlaybackAccess> logger)
{
    private const int MaxOwners = 10_000;

    /// <summary>Tokens whose signature is remembered: verifying one takes longer than sending a small segment.</summary>
    private const int MaxVerified = 10_000;

    private static readonly TimeSpan _freshFor = TimeSpan.FromSeconds(5);

    /// <summary>The interval between reads for unknown keys, which anyone can make up.</summary>
    private static readonly TimeSpan _readEvery = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan _readWithin = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<Guid, OwnerKeys> _owners = new();
    private readonly ConcurrentDictionary<string, (Guid KeyId, PlaybackClaims Claims)> _verified = new();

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
    /// <exception cref="TimeoutException">The owner's keys are unknown, and the database is unavailable.</exception>
    public async ValueTask<Principal> WithTokenAsync(Principal caller, AccessResource media, HttpRequest request, CancellationToken ct) =>
        (string?)request.Query["token"] is { } token
        && media.OwnerId is { } ownerId
        && await VerifyAsync(token, ownerId, ct) is { } claims
        && claims.Allow(media, time.GetUtcNow(), request.HttpContext.Connection.RemoteIpAddress, request.Headers.Referer)
            ? caller with
            {
                Grant = new(token, claims.MaxHeight, claims.Download == true) { IssuedAt = claims.IssuedAt },
            }
            : caller;

    private async ValueTask<PlaybackClaims?> VerifyAsync(string token, Guid ownerId, CancellationToken ct)
    {
        if (_verified.TryGetValue(token, out var known))
        {
            // Its key may have been revoked, or belong to another owner.
            return (await KeysAsync(ownerId, known.KeyId, ct)).ContainsKey(known.KeyId) ? known.Claims : null;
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
        _verified[token] = (keyId, claims);
        return claims;
    }

    private ValueTask<IReadOnlyDictionary<Guid, byte[]>> KeysAsync(Guid ownerId, Guid keyId, CancellationToken ct)
    {
        if (!_owners.TryGetValue(ownerId, out var owner))
        {
            Bound(_owners, MaxOwners);
            owner = _owners.GetOrAdd(ownerId, static _ => new());
        }

        return owner.Keys is { } keys && keys.ContainsKey(keyId) && time.GetElapsedTime(owner.ReadAt) < _freshFor
            ? new(keys)
            : new(owner.ReadOnce(() => ReadAsync(ownerId, owner)).WaitAsync(ct));
    }

    private async Task<IReadOnlyDictionary<Guid, byte[]>> ReadAsync(Guid ownerId, OwnerKeys owner)
    {
        try
        {
            if (owner.Keys is not null && _readEvery - time.GetElapsedTime(owner.ReadAt) is var wait && wait > TimeSpan.Zero)
            {
                await Task.Delay(wait, time);
            }

            using CancellationTokenSource within = new(_readWithin, time);
            return owner.Keys = await store.PublicKeysAsync(ownerId, within.Token);
        }
        catch (Exception exception) when (Outages.IsOutage(exception) || exception is OperationCanceledException)
        {
            if (owner.Keys is not { } last)
            {
                throw new TimeoutException("The keys for playback tokens could not be read.", exception);
            }

            Log.KeysKept(logger, ownerId, exception.Message);
            return last;
        }
        finally
        {
            owner.ReadAt = time.GetTimestamp(); // also after a failure, so that not every request waits for the next
        }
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

    private sealed class OwnerKeys
    {
        private readonly Lock _gate = new();
        private Task<IReadOnlyDictionary<Guid, byte[]>>? _reading;

        public volatile IReadOnlyDictionary<Guid, byte[]>? Keys;

        public long ReadAt;

        /// <summary>Starts a read, or joins the running one. It does not use a request's token, because all requests share it.</summary>
        public Task<IReadOnlyDictionary<Guid, byte[]>> ReadOnce(Func<Task<IReadOnlyDictionary<Guid, byte[]>>> read)
        {
            lock (_gate)
            {
                return _reading is { IsCompleted: false } running ? running : _reading = Task.Run(read);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Warning,
            "The signing keys of account {OwnerId} could not be read again; the last ones still count: {Reason}"
        )]
        public static partial void KeysKept(ILogger logger, Guid ownerId, string reason);
    }
}
