using Lifecycle.Contracts.Addresses;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;
using MimeKit.Utils;

namespace VideoPlatform.Management.Mail;

/// <param name="Reason">The step that failed and the server's words, without our secrets.</param>
/// <param name="IsPermanent">Whether the recipient can never get mail.</param>
public sealed record MailFailure(string Reason, bool IsPermanent);

/// <summary>Hands one mail to the SMTP server.</summary>
public sealed class MailSender(IOptions<MailOptions> options, MailTokens tokens, TimeProvider time)
{
    public static readonly TimeSpan Lease = TimeSpan.FromMinutes(2);

    public bool IsEnabled => options.Value.IsEnabled;

    /// <returns><see langword="null"/> if the server has accepted it.</returns>
    public async Task<MailFailure?> SendAsync(string to, (string Subject, string Text) content, TimeSpan limit, CancellationToken ct)
    {
        var (server, step, token) = (options.Value, "Writing the mail", "");
        var security = server.Security switch
        {
            MailSecurity.None => SecureSocketOptions.None,
            MailSecurity.Tls => SecureSocketOptions.SslOnConnect,
            _ => SecureSocketOptions.StartTls,
        };
        using CancellationTokenSource timeout = new(limit, time);
        using var within = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        // As in HttpClient. Most private certificate authorities publish no revocation list.
        using SmtpClient client = new() { CheckCertificateRevocation = false };
        try
        {
            using var message = Write(MailboxAddress.Parse(server.From), to, content);
            step = "Getting a token from Mail:TokenUrl";
            token = server.TokenUrl.Length > 0 ? await tokens.GetAsync(within.Token) : "";
            step = $"Connecting to {server.Host}:{server.Port}";
            await client.ConnectAsync(server.Host, server.Port, security, within.Token);
            step = $"Logging in as {server.Username}";
            await (
                token.Length > 0 ? client.AuthenticateAsync(new SaslMechanismOAuth2(server.Username, token), within.Token)
                : server.Username.Length > 0 ? client.AuthenticateAsync(server.Username, server.Password, within.Token)
                : Task.CompletedTask
            );
            step = "Sending the mail";
            await client.SendAsync(new SmtpSendRequest(message), within.Token);
        }
        catch (Exception exception) when (!ct.IsCancellationRequested) // sockets, TLS, SASL and SMTP share no base exception
        {
            tokens.Forget();
            var cause = new[] { token, server.Password, server.ClientSecret, server.RefreshToken }
                .Where(secret => secret.Length > 0)
                .Aggregate(exception is OperationCanceledException ? "Timeout." : exception.Message, (text, secret) =>
                    text.Replace(secret, "...")
                );
            return new(
                $"{step} failed: {cause.ReplaceLineEndings(" ").Trim()}",
                exception
                    is ParseException
                        or SmtpCommandException
                        {
                            ErrorCode: SmtpErrorCode.RecipientNotAccepted,
                            StatusCode: >= SmtpStatusCode.CommandUnrecognized
                        }
            );
        }

        await client.DisconnectAsync(quit: true, within.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // it was accepted
        return null;
    }

    /// <exception cref="ParseException">SMTP cannot carry the recipient's address.</exception>
    private static MimeMessage Write(MailboxAddress sender, string to, (string Subject, string Text) content) =>
        new()
        {
            From = { sender },
            To = { new MailboxAddress("", EmailAddress.Clean(to)) },
            Subject = content.Subject,
            MessageId = MimeUtils.GenerateMessageId(sender.Domain),
            Headers = { { "Auto-Submitted", "auto-generated" } }, // RFC 3834: no out-of-office reply should quote a link
            Body = new TextPart("plain") { Text = content.Text },
        };
}
