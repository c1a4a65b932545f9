using Lifecycle.Contracts.Addresses;

namespace VideoPlatform.Management.Accounts;

/// <summary>Decides which email addresses an account can get.</summary>
internal static class AddressRules
{
    public const int MaxLength = EmailAddress.MaxLength;

    public static ProblemResult NoAddress { get; } =
        Problems.InvalidField.ToResult($"email must be an address like name@example.com, with at most {MaxLength} characters.");

    /// <summary>Treats the configured admin's address as taken, so that no one else can get it first.</summary>
    /// <returns>The refusal, or <see langword="null"/> if the address is allowed.</returns>
    public static ProblemResult? Refuse(this AccountOptions options, string? email, bool isAdmin = false) =>
        EmailAddress.IsValid(email) ? options.RefuseStored(email, isAdmin) : NoAddress;

    /// <summary>Checks the address of an open link, which 1.0.0 may have issued.</summary>
    public static ProblemResult? RefuseStored(this AccountOptions options, string email, bool isAdmin = false) =>
        options.HasDomains && !IsInDomains(email, options.ListDomains())
            ? Problems.RegistrationClosed.ToResult($"Only addresses at {string.Join(", ", options.ListDomains())} are allowed.")
        : !isAdmin && EmailAddress.AreSame(email, options.AdminEmail) ? Problems.EmailTaken.ToResult()
        : null;

    /// <summary>Some mail servers forward to another domain that the local part names after <c>%</c> or before <c>!</c>.</summary>
    private static bool IsInDomains(string email, IEnumerable<string> domains) =>
        EmailAddress.MailboxOf(email).Split('@') is [var local, _]
        && !local.AsSpan().ContainsAny('%', '!')
        && domains.Any(domain => EmailAddress.AreSame(email, $"{local}@{domain}"));
}
