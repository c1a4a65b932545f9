using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.Accounts;

public sealed class AccountOptions : IValidatableObject
{
    public const string Section = "Accounts";

    private const int MinSecretChars = 32;

    private string[] _secrets = [""];

    /// <summary>
    /// Tokens and default API keys are derived from it. Must be the same in every replica. Changing it invalidates all of them, unless the
    /// old secret follows after a <c>|</c>: then it is accepted too.
    /// </summary>
    [
        Required(ErrorMessage = "Accounts:Secret is not set. The AppHost generates it; elsewhere set 32 or more random characters."),
        MinLength(MinSecretChars, ErrorMessage = "Accounts:Secret must have at least 32 characters.")
    ]
    public string Secret
    {
        get => _secrets[0];
        set => _secrets = value.Split('|');
    }

    /// <summary>Lifetime of a login's token, in minutes.</summary>
    [Range(1, 60 * 24 * 30, ErrorMessage = "Accounts:TokenMinutes must be between 1 and 43200 (30 days).")]
    public int TokenMinutes { get; set; } = 24 * 60;

    /// <summary>Others cannot register this address, and an existing account with it becomes the admin's. Empty: no admin.</summary>
    public string AdminEmail { get; set; } = "";

    /// <summary>At least 8 characters. Required with <see cref="AdminEmail"/>.</summary>
    public string AdminPassword { get; set; } = "";

    /// <summary>Derives a key for one purpose from each accepted secret. The first one is for new credentials.</summary>
    public byte[][] KeysFor(string purpose) => [.. _secrets.Select(secret => Credentials.Derive(secret, purpose))];

    /// <summary>Also checks the secrets that are only accepted, because an empty one could be guessed.</summary>
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Array.Exists(_secrets, secret => secret.Length < MinSecretChars))
        {
            yield return new("Accounts:Secret must have at least 32 characters before and after each |.");
        }
    }
}
