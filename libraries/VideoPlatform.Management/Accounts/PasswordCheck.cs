using System.Security.Cryptography;
using System.Text;
using Lifecycle.Store.Accounts;
using Lifecycle.Store.Limiting;
using Microsoft.AspNetCore.Identity;

namespace VideoPlatform.Management.Accounts;

/// <summary>
/// Checks an account's password, at login and before sensitive changes. Wrong passwords are limited per account, so that they cannot be
/// tried from many client addresses. An attempt takes a token before the check, which bounds parallel attempts too, and returns it if the
/// password was right. Addresses without an account also have a bucket, so the responses do not reveal which accounts exist.
/// </summary>
internal sealed class PasswordCheck(
    UserStore users,
    IPasswordHasher<User> hasher,
    RateBuckets buckets,
    RateLimits limits,
    RateLimitMetrics metrics
)
{
    /// <summary>Verified if the account does not exist, so that the login takes the same time.</summary>
    private readonly string _absentHash = hasher.HashPassword(null!, Guid.NewGuid().ToString());

    public Task<IResult?> RefuseAsync(User user, string? password, HttpResponse response, CancellationToken ct) =>
        password is { Length: > 0 and <= PasswordRules.MaxLength }
            ? RefuseAsync(user.Email, user, password, response, ct)
            : Task.FromResult<IResult?>(Problems.InvalidField.ToResult("The account's current password is required."));

    /// <param name="email">The address as the client sent it.</param>
    /// <param name="user">
    /// The account with this address, or <see langword="null"/> if there is none; the response does not reveal which.
    /// </param>
    /// <returns>The refusal, or <see langword="null"/> if the password is correct.</returns>
    public async Task<IResult?> RefuseAsync(string email, User? user, string password, HttpResponse response, CancellationToken ct)
    {
        var bucket = user is null
            ? $"login {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(email.ToLowerInvariant())))}"
            : $"login {user.Id}";
        var decision = await buckets.TakeAsync(bucket, limits.Login, ct);
        if (!decision.Admitted)
        {
            metrics.Refused(decision.Limit.Policy);
            response.Show(decision);
            return decision.ToRefusal();
        }

        var hash = await users.FindPasswordHashAsync(user?.Id ?? Guid.Empty, ct);
        var verified = hasher.VerifyHashedPassword(null!, hash ?? _absentHash, password);
        if (user is null || hash is null || verified == PasswordVerificationResult.Failed)
        {
            return Problems.WrongLogin.ToResult();
        }

        await buckets.ReturnAsync(bucket, decision.Limit, ct);
        return null;
    }
}
