using System.Buffers.Text;

namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <summary>What somebody has proved before the code. Each way has its own limit of guesses.</summary>
internal enum SignInWay
{
    Password,
    Link,
    Provider,
    Launch,
}

/// <summary>A sign-in or a setup that waits for a code. Clients get it encrypted, so any replica can continue it.</summary>
/// <param name="KeyVersion">Rises with a new password and a suspension, which so end the challenge.</param>
/// <param name="Secret">Of the app that is being set up.</param>
/// <param name="LoginId">The login that sets it up. Null during a sign-in.</param>
internal sealed record Challenge(int KeyVersion, SignInWay Way, string? Secret = null, Guid? LoginId = null)
{
    public DateTimeOffset ExpiresAt { get; init; }
}

internal sealed class Challenges(UserStore users, IOptions<AccountOptions> options, TimeProvider time)
    : SecretCipher(options.Value.KeysFor("totp-challenge"))
{
    /// <summary>Enough to install an app.</summary>
    private static readonly TimeSpan _life = TimeSpan.FromMinutes(15);

    public string Write(Guid userId, Challenge challenge)
    {
        var text = JsonSerializer.Serialize(challenge with { ExpiresAt = time.GetUtcNow() + _life }, TotpJson.Default.Challenge);
        return $"{userId:N}.{Base64Url.EncodeToString(Encrypt(userId, text))}";
    }

    /// <returns>Null unless it is ours and still valid.</returns>
    public async Task<(User User, Challenge Challenge)?> ReadAsync(string? token, CancellationToken ct) =>
        token?.Split('.') is [var id, var encrypted]
        && Guid.TryParseExact(id, "N", out var userId)
        && Base64Url.IsValid(encrypted)
        && Decrypt(userId, Base64Url.DecodeFromChars(encrypted)) is { } text
        && JsonSerializer.Deserialize(text, TotpJson.Default.Challenge) is { } challenge
        && challenge.ExpiresAt > time.GetUtcNow()
        && await users.FindAsync(userId, ct) is { } user
        && user.ApiKeyVersion == challenge.KeyVersion
            ? (user, challenge)
            : null;
}
