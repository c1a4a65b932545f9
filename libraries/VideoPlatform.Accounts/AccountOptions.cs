using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.Accounts;

public enum RegistrationMode
{
    Open,

    /// <summary>Only with an admin's invitation.</summary>
    Invite,

    /// <summary>Not even with an invitation.</summary>
    Closed,

    /// <summary>Only in the configuration: an admin chooses on a page, and until then it is <see cref="Invite"/>.</summary>
    Page,
}

public enum SecondFactorRule
{
    None,
    Admins,
    Everyone,
}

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

    /// <summary>Null: an admin chooses on a page, and until then it is open. <see cref="RegistrationRule"/> says what applies.</summary>
    [EnumDataType(typeof(RegistrationMode), ErrorMessage = "Accounts:Registration must be open, invite, closed or page.")]
    public RegistrationMode? Registration { get; set; }

    /// <summary>The domains of new addresses, separated by commas. Empty: all, without verification.</summary>
    [RegularExpression(@" *[\w.-]+ *(, *[\w.-]+ *)*", ErrorMessage = "Accounts:EmailDomains must be like example.com,example.org.")]
    public string EmailDomains { get; set; } = "";

    /// <summary>False leaves only single sign-on.</summary>
    public bool PasswordLogin { get; set; } = true;

    /// <summary>Who must set up a second factor at their next sign-in.</summary>
    [EnumDataType(typeof(SecondFactorRule), ErrorMessage = "Accounts:RequireSecondFactor must be none, admins or everyone.")]
    public SecondFactorRule RequireSecondFactor { get; set; }

    /// <summary>The start of links. Never taken from a request, whose sender chooses its Host header.</summary>
    [RegularExpression(@"https?://[^\s/?#@]+/?", ErrorMessage = "Accounts:PublicUrl must be like https://video.example.com.")]
    public string PublicUrl { get; set; } = "";

    public bool HasDomains => EmailDomains.Length > 0;

    public string[] ListDomains() => EmailDomains.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>Whether any stranger can create an account while registration is open.</summary>
    public bool AdmitsStrangers => PasswordLogin && !HasDomains;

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
