using Lifecycle.Store.Accounts;
using MimeKit;
using MimeKit.Utils;

namespace VideoPlatform.Management.Mail;

/// <summary>Writes the mail for a link. It contains no text from the request, so it is of no use to spammers.</summary>
internal static class LinkMessage
{
    /// <exception cref="ParseException">SMTP cannot carry the recipient's address.</exception>
    public static MimeMessage Create(IssuedLink issued, string from, string publicUrl)
    {
        var site = new Uri(publicUrl).Host;
        var (subject, purpose) = issued.Link.Kind switch
        {
            LinkKind.Invitation => ($"Your invitation to {site}", "accept the invitation and create your account"),
            LinkKind.Registration => ($"Create your account at {site}", "choose a password and create your account"),
            LinkKind.Reset => ($"Reset your password at {site}", "choose a new password"),
            _ => ($"Confirm your address at {site}", "make this the address of your account"),
        };
        var sender = MailboxAddress.Parse(from);
        MailboxAddress recipient = new("", issued.Link.Email);
        return new()
        {
            From = { sender },
            To = { recipient },
            Subject = subject,
            MessageId = MimeUtils.GenerateMessageId(sender.Domain),
            Headers = { { "Auto-Submitted", "auto-generated" } }, // RFC 3834: no out-of-office reply should quote the link
            Body = new TextPart("plain")
            {
                Text = $"""
                    Open this link to {purpose}:

                    {issued.UrlAt(publicUrl)}

                    It works once, until {issued.Link.ExpiresAt.UtcDateTime:d MMMM yyyy, HH:mm} UTC.
                    If you did not expect this mail, you can ignore it.
                    """,
            },
        };
    }
}
