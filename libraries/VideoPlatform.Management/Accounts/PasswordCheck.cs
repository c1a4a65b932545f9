using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Addresses;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Accounts.SecondFactors;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Accounts;

/// <summary>
/// Checks an account's password, at login and before sensitive changes. Wrong passwords are limited per account, so that they cannot be
/// tried from many client addresses. Addresses without an account also have a bucket, so the responses do not reveal which accounts exist.
/// </summary>
internal sealed class PasswordCheck(
    UserStore users,
    IPasswordHasher<User> hasher,
    SecondFactorStore factors,
    GuessLimit guesses,
    RateLimits limits
)
{
    /// <summary>Verified if the account does not exist, so that the login takes the same time.</summary>
    private readonly string _absentHash = hasher.HashPassword(null!, Guid.NewGuid().ToString());

    /// <summary>Guards a sensitive change. With a second factor, the password and a key that it has fetched are not enough.</summary>
    public async Task<IResult?> RefuseAsync(User user, string? password, HttpResponse response, CancellationToken ct) =>
        Caller.Of(response.HttpContext.User)?.LoginId is null && await factors.FindAsync(user.Id, ct) is not null
            ? Problems.Forbidden.ToResult("An account with a second factor needs a login for this, not an API key.")
        : password is { Length: > 0 and <= PasswordRules.MaxLength } ? (await FindAsync(user.Email, [user], password, response, ct)).Refusal
        : Problems.InvalidField.ToResult("The account's current password is required.");

    /// <param name="email">The address as the client sent it.</param>
    /// <param name="accounts">Those with this address. The response does not reveal whether there are any.</param>
    /// <returns>Either the first account that has this password, or a refusal.</returns>
    public async Task<(User? User, IResult? Refusal)> FindAsync(
        string email,
        IReadOnlyList<User> accounts,
        string password,
        HttpResponse response,
        CancellationToken ct
    )
    {
        var bucket = accounts is [var first, ..]
            ? $"login {first.Id}"
            : $"login {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(EmailAddress.MailboxOf(email))))}";
        User? found = null;
        var refusal = await guesses.CheckAsync(
            bucket,
            limits.Login,
            async () => (found = await FirstWithAsync(accounts, password, ct)) is not null,
            Problems.WrongLogin,
            response,
            ct
        );
        return (found, refusal);
    }

    private async Task<User?> FirstWithAsync(IReadOnlyList<User> accounts, string password, CancellationToken ct)
    {
        foreach (var user in accounts.DefaultIfEmpty())
        {
            var hash = await users.FindPasswordHashAsync(user?.Id ?? Guid.Empty, ct);
            if (hasher.VerifyHashedPassword(null!, hash ?? _absentHash, password) != PasswordVerificationResult.Failed && hash is not null)
            {
                return user;
            }
        }

        return null;
    }
}
