using System.Diagnostics.CodeAnalysis;
using System.Net.Mail;

namespace Lifecycle.Contracts.Addresses;

public static class EmailAddress
{
    /// <summary>RFC 5321 allows a path of 256 characters, including its angle brackets.</summary>
    public const int MaxLength = 254;

    public static bool IsValid([NotNullWhen(true)] string? email) =>
        email is { Length: > 0 and <= MaxLength }
        && email.IsText()
        && MailAddress.TryCreate(email, out var parsed)
        && parsed.Address == email;
}
