using Lifecycle.Contracts.Texts;
using Microsoft.AspNetCore.Identity;

namespace VideoPlatform.Management.Accounts;

/// <summary>Hashes a password in NFC, because keyboards differ in whether a letter and its accent are one character (RFC 8265).</summary>
internal sealed class NormalizingHasher(IOptions<PasswordHasherOptions> options) : PasswordHasher<User>(options)
{
    public override string HashPassword(User user, string password) => base.HashPassword(user, NormalForms.Composed(password));

    /// <summary>Also tries the forms that a hash of 1.0.0 can have, which is of the password as it was sent.</summary>
    public override PasswordVerificationResult VerifyHashedPassword(User user, string hashedPassword, string providedPassword) =>
        FormsOf(providedPassword)
            .Distinct()
            .Select(form => base.VerifyHashedPassword(user, hashedPassword, form))
            .FirstOrDefault(result => result != PasswordVerificationResult.Failed, PasswordVerificationResult.Failed);

    private static IEnumerable<string> FormsOf(string password)
    {
        yield return NormalForms.Composed(password);
        yield return password;
        yield return NormalForms.Decomposed(password);
    }
}
