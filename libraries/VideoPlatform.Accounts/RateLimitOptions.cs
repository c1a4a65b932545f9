using System.ComponentModel.DataAnnotations;
using Lifecycle.Store.Accounts;
using Lifecycle.Store.Limiting;
using Microsoft.Extensions.Options;

namespace VideoPlatform.Accounts;

/// <summary>A tier in section <c>ratelimit</c>.</summary>
public sealed class RateLimitTier
{
    public double RequestsPerSecond { get; set; } = 10;

    public int Burst { get; set; } = 20;
}

/// <summary>Section <c>ratelimit</c>. The names are those of the Transcoding API.</summary>
public sealed class RateLimitOptions : IValidatableObject
{
    public const string Section = "ratelimit";

    private const double MaxPerSecond = 1_000_000;
    private const int MaxBurst = 1_000_000;

    /// <summary>For the tier "default", and for each client address.</summary>
    public double RequestsPerSecond { get; set; } = 10;

    /// <summary>Requests that can arrive together.</summary>
    public int Burst { get; set; } = 20;

    /// <summary>Failed logins allowed per minute for one account name, from all addresses.</summary>
    [Range(0.01, 60_000, ErrorMessage = "ratelimit:loginsPerMinute must be between 0.01 and 60000.")]
    public double LoginsPerMinute { get; set; } = 10;

    /// <summary>Failed logins for one account name that can arrive together.</summary>
    [Range(1, MaxBurst, ErrorMessage = "ratelimit:loginBurst must be between 1 and 1000000.")]
    public int LoginBurst { get; set; } = 10;

    /// <summary>New accounts allowed per hour from one address.</summary>
    [Range(0.01, 1_000_000, ErrorMessage = "ratelimit:registrationsPerHour must be between 0.01 and 1000000.")]
    public double RegistrationsPerHour { get; set; } = 60;

    /// <summary>New accounts from one address that can be created together.</summary>
    [Range(1, MaxBurst, ErrorMessage = "ratelimit:registrationBurst must be between 1 and 1000000.")]
    public int RegistrationBurst { get; set; } = 100;

    /// <summary>People behind one address who can open a public page, or sign in, together.</summary>
    [Range(0, 100_000, ErrorMessage = "ratelimit:usersPerAddress must be between 0 and 100000.")]
    public int UsersPerAddress { get; set; } = 300;

    /// <summary>The limits of each tier, by the name in users.tier.</summary>
    public Dictionary<string, RateLimitTier> Tiers { get; set; } = [];

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var (name, tier) in Tiers.Append(new("", new() { RequestsPerSecond = RequestsPerSecond, Burst = Burst })))
        {
            var setting = name.Length == 0 ? Section : $"{Section}:tiers:{name}";
            if (tier is not { RequestsPerSecond: >= 0.01 and <= MaxPerSecond })
            {
                yield return new($"{setting}:requestsPerSecond must be between 0.01 and {MaxPerSecond}.");
            }

            if (tier is not { Burst: >= 1 and <= MaxBurst })
            {
                yield return new($"{setting}:burst must be between 1 and {MaxBurst}.");
            }

            if (name.Any(letter => !char.IsAsciiLetterOrDigit(letter) && letter is not ('-' or '_')))
            {
                yield return new($"{setting}: a tier's name can only contain letters, digits, - and _.");
            }
        }
    }
}

public sealed class RateLimits
{
    private const int RequestsPerVisit = 3;

    private readonly Dictionary<string, RateLimit> _tiers = [];
    private readonly RateLimit _default;

    public RateLimits(IOptions<RateLimitOptions> options)
    {
        var configured = options.Value;
        _default = new(User.DefaultTier, configured.RequestsPerSecond, configured.Burst);
        Address = new("address", configured.RequestsPerSecond, configured.Burst);
        Registration = new("registration", configured.RegistrationsPerHour / 3600, configured.RegistrationBurst);
        Login = new("login", configured.LoginsPerMinute / 60, configured.LoginBurst);
        var users = configured.UsersPerAddress;
        Public = new("public", Address.PerSecond + (users / 2.0), Address.Burst + (RequestsPerVisit * users));
        SignIn = new("sign-in", Address.PerSecond, Address.Burst + (RequestsPerVisit * users));
        FailedSignIn = new("failed-sign-in", (configured.LoginsPerMinute + (users / 10.0)) / 60, Login.Burst + users);
        _tiers[User.DefaultTier] = _default;
        foreach (var (name, tier) in configured.Tiers)
        {
            _tiers[name] = new(name, tier.RequestsPerSecond, tier.Burst);
        }
    }

    /// <summary>For one client address: other requests without an account.</summary>
    public RateLimit Address { get; }

    /// <summary>For one client address: reads that need no account.</summary>
    public RateLimit Public { get; }

    /// <summary>For one client address: requests that lead to an account. The rate is low, because most hash a password.</summary>
    public RateLimit SignIn { get; }

    /// <summary>For one client address: failed logins, so that one password cannot be tried with many names.</summary>
    public RateLimit FailedSignIn { get; }

    /// <summary>For one client address: new accounts, because each gets its own quota and share of the workers.</summary>
    public RateLimit Registration { get; }

    /// <summary>For one account name: failed logins.</summary>
    public RateLimit Login { get; }

    public IReadOnlyCollection<string> Tiers => _tiers.Keys;

    /// <summary>A tier that is no longer configured has the default's limits.</summary>
    public RateLimit OfTier(string tier) => _tiers.GetValueOrDefault(tier, _default);
}
