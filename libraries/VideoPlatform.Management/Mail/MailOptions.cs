using System.ComponentModel.DataAnnotations;
using MimeKit;

namespace VideoPlatform.Management.Mail;

public enum MailSecurity
{
    /// <summary>Refuses a server that does not offer STARTTLS.</summary>
    StartTls,

    /// <summary>TLS from the first byte, usually on port 465.</summary>
    Tls,

    None,
}

/// <summary>Section <c>Mail</c>: the SMTP server for invitations, verification and password resets.</summary>
public sealed class MailOptions : IValidatableObject
{
    public const string Section = "Mail";

    /// <summary>Empty: no mail is sent.</summary>
    public string Host { get; set; } = "";

    [Range(1, 65535, ErrorMessage = "Mail:Port must be between 1 and 65535.")]
    public int Port { get; set; } = 587;

    [EnumDataType(typeof(MailSecurity), ErrorMessage = "Mail:Security must be StartTls, Tls or None.")]
    public MailSecurity Security { get; set; }

    public string Username { get; set; } = "";

    public string Password { get; set; } = "";

    public string From { get; set; } = "";

    public bool IsEnabled => Host.Length > 0;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (IsEnabled && !(MailboxAddress.TryParse(From, out var sender) && sender.Domain.Length > 0))
        {
            yield return new("Mail:From must be an address, such as Videos <videos@example.com>.");
        }
    }
}
