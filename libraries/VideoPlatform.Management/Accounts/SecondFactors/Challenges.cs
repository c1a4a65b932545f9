using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <summary>What a client has proved before the code. Each way has its own limit of guesses.</summary>
internal enum SignInWay
{
    Password,
    Link,
    Provider,
    Launch,
}

/// <summary>A sign-in or a setup that waits for a code. Clients get it encrypted, so any replica can continue it.</summary>
/// <param name="Secret">Of the app that is being set up.</param>
/// <param name="LoginId">The login that sets it up. Null during a sign-in.</param>
internal sealed record Challenge(SignInWay Way, string? Secret = null, Guid? LoginId = null)
{
    public DateTimeOffset ExpiresAt { get; init; }

    public string? PasswordStamp { get; init; }
}

internal sealed class Challenges(UserStore users, IOptions<AccountOptions> options, TimeProvider time)
    : SecretCipher(options.Value.KeysFor("totp-challenge"))
{
    /// <summary>Enough to install an app.</summary>
    private static readonly TimeSpan _life = TimeSpan.FromMinutes(15);

    /// <summary>Changes with the password. The version of the API key would not do, because anybody with a key can raise that.</summary>
    public async Task<string> PasswordStampAsync(Guid userId, CancellationToken ct) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{await users.FindPasswordHashAsync(userId, ct)}")), 0, 8);

    /// <param name="user">As it was before the proof was checked.</param>
    public async Task<string> WriteAsync(User user, Challenge challenge, CancellationToken ct)
    {
        var stamp = await PasswordStampAsync(user.Id, ct);
        var isCurrent = (await users.FindAsync(user.Id, ct))?.ApiKeyVersion == user.ApiKeyVersion; // or the stamp may be a new password's
        challenge = challenge with { ExpiresAt = time.GetUtcNow() + _life, PasswordStamp = isCurrent ? stamp : null };
        var text = JsonSerializer.Serialize(challenge, TotpJson.Default.Challenge);
        return $"{user.Id:N}.{Base64Url.EncodeToString(Encrypt(user.Id, text))}";
    }

    /// <returns>Null unless it is ours and still valid.</returns>
    public async Task<(User User, Challenge Challenge)?> ReadAsync(string? token, CancellationToken ct) =>
        token?.Split('.') is [var id, var encrypted]
        && Guid.TryParseExact(id, "N", out var userId)
        && Base64Url.IsValid(encrypted)
        && Decrypt(userId, Base64Url.DecodeFromChars(encrypted)) is { } text
        && JsonSerializer.Deserialize(text, TotpJson.Default.Challenge) is { } challenge
        && challenge.ExpiresAt > time.GetUtcNow()
        && await users.FindAsync(userId, ct) is { IsSuspended: false } user
        && challenge.PasswordStamp == await PasswordStampAsync(userId, ct)
            ? (user, challenge)
            : null;
}
