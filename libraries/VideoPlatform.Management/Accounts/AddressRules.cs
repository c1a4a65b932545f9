using System.Diagnostics.CodeAnalysis;
using Lifecycle.Contracts.Addresses;

namespace VideoPlatform.Management.Accounts;

/// <summary>Decides which email addresses an account can get.</summary>
internal static class AddressRules
{
    public const int MaxLength = EmailAddress.MaxLength;

    public static ProblemResult NoAddress { get; } =
        Problems.InvalidField.ToResult($"email must be an address like name@example.com, with at most {MaxLength} characters.");

    public static bool IsAddress([NotNullWhen(true)] string? email) => EmailAddress.IsValid(email);

    /// <summary>Treats the configured admin's address as taken, so that no one else can get it first.</summary>
    /// <returns>The refusal, or <see langword="null"/> if the address is allowed.</returns>
    public static ProblemResult? Refuse(this AccountOptions options, string? email, bool isAdmin = false) =>
        !IsAddress(email) ? NoAddress
        : options.HasDomains && !IsInDomains(email, options.ListDomains())
            ? Problems.RegistrationClosed.ToResult($"Only addresses at {string.Join(", ", options.ListDomains())} are allowed.")
        : !isAdmin && email.Equals(options.AdminEmail, StringComparison.OrdinalIgnoreCase) ? Problems.EmailTaken.ToResult()
        : null;

    /// <summary>Some mail servers forward to another domain that the local part names after <c>%</c> or before <c>!</c>.</summary>
    private static bool IsInDomains(string email, IEnumerable<string> domains) =>
        email.Split('@') is [var local, var domain]
        && !local.AsSpan().ContainsAny('%', '!')
        && domains.Contains(domain, StringComparer.OrdinalIgnoreCase);
}
