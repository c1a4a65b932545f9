using System.Collections.Frozen;

namespace VideoPlatform.Management.Accounts;

/// <summary>Refuses short and commonly guessed passwords (NIST SP 800-63B, 3.1.1.2). Requires no character classes.</summary>
internal sealed class PasswordRules(IHostEnvironment environment)
{
    public const int MinLength = 8;

    /// <summary>Bounds the hashing time, because PBKDF2 processes the whole password.</summary>
    public const int MaxLength = 256;

    /// <summary>Examples in the specifications. Accepted in development, so that they work as printed.</summary>
    private static readonly string[] _examples = ["password123", "secure_password_123"];

    private static readonly Lazy<FrozenSet<string>> _common = new(ReadCommon);

    /// <returns>The refusal, or <see langword="null"/> if the password is acceptable.</returns>
    public IResult? Refuse(string? password, string email)
    {
        if (password is not { Length: >= MinLength and <= MaxLength })
        {
            return Problems.InvalidField.ToResult($"password must have {MinLength} to {MaxLength} characters.");
        }

        if (environment.IsDevelopment() && _examples.Contains(password))
        {
            return null;
        }

        // Refuses 'aaaaaaaa', common passwords in any case, beginnings of the address, and passwords that begin with it.
        return
            password.Distinct().Count() < 3
            || _common.Value.Contains(password)
            || email.StartsWith(password, StringComparison.OrdinalIgnoreCase)
            || password.StartsWith(email, StringComparison.OrdinalIgnoreCase)
            ? Problems.InvalidField.ToResult(
                "This password is too easy to guess. Choose one that others do not use, for example several unrelated words."
            )
            : null;
    }

    private static FrozenSet<string> ReadCommon()
    {
        using StreamReader reader = new(typeof(PasswordRules).Assembly.GetManifestResourceStream("common-passwords.txt")!);
        return reader
            .ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => line[0] != '#')
            .ToFrozenSet(StringComparer.OrdinalIgnoreCase);
    }
}
