using Lifecycle.Store.Accounts;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace VideoPlatform.Management.Mail;

/// <summary>Sends the outbox's mails. Retries each until its link expires, unless the server refuses the recipient permanently.</summary>
public sealed partial class MailDispatcher(
    MailOutbox outbox,
    IOptions<MailOptions> options,
    IOptions<AccountOptions> accounts,
    TimeProvider time,
    ILogger<MailDispatcher> logger
)
{
    private static readonly TimeSpan _sendWithin = MailOutbox.Lease / 4;

    public bool IsEnabled => options.Value.IsEnabled;

    public async Task PassAsync(CancellationToken ct)
    {
        while (IsEnabled && await outbox.ClaimAsync(ct) is { } issued)
        {
            string? error = null;
            var retries = false;
            try
            {
                await SendAsync(issued, ct);
            }
            catch (Exception exception) when (!ct.IsCancellationRequested) // sockets, TLS, SASL and SMTP share no base exception
            {
                // A spam filter's refusal can quote the link.
                error =
                    exception is OperationCanceledException
                        ? "Timeout at the mail server."
                        : exception.Message.Replace(issued.Token, "...");
                retries =
                    exception
                        is not (
                            ParseException
                            or SmtpCommandException
                            {
                                ErrorCode: SmtpErrorCode.RecipientNotAccepted,
                                StatusCode: >= SmtpStatusCode.CommandUnrecognized
                            }
                        );
                Log.Failed(logger, issued.Link.Id, retries, error);
            }

            await outbox.FinishAsync(issued, error, retries, ct);
        }
    }

    private async Task SendAsync(IssuedLink issued, CancellationToken ct)
    {
        var server = options.Value;
        var security = server.Security switch
        {
            MailSecurity.None => SecureSocketOptions.None,
            MailSecurity.Tls => SecureSocketOptions.SslOnConnect,
            _ => SecureSocketOptions.StartTls,
        };
        using var message = LinkMessage.Create(issued, server.From, accounts.Value.PublicUrl);
        using CancellationTokenSource timeout = new(_sendWithin, time);
        using var within = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        // As in HttpClient. Most private certificate authorities publish no revocation list.
        using SmtpClient client = new() { CheckCertificateRevocation = false };
        await client.ConnectAsync(server.Host, server.Port, security, within.Token);
        if (server.Username.Length > 0)
        {
            await client.AuthenticateAsync(server.Username, server.Password, within.Token);
        }

        await client.SendAsync(message, within.Token);
        await client.DisconnectAsync(quit: true, within.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // it was accepted
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The mail for link {LinkId} was not sent (retry: {Retries}): {Reason}")]
        public static partial void Failed(ILogger logger, Guid linkId, bool retries, string reason);
    }
}

internal static class MailServices
{
    public static IServiceCollection AddMail(this IServiceCollection services)
    {
        services
            .AddValidatedOptions<MailOptions>(MailOptions.Section)
            .Validate<IOptions<AccountOptions>>(
                (mail, accounts) => !mail.IsEnabled || accounts.Value.PublicUrl.Length > 0,
                "Mail:Host needs Accounts:PublicUrl, from which the links in mails are built."
            )
            .Validate<IOptions<AccountOptions>>(
                (mail, accounts) =>
                    mail.IsEnabled || accounts.Value is not { HasDomains: true, PasswordLogin: true, Registration: RegistrationMode.Open },
                "Open registration with Accounts:EmailDomains needs Mail:Host, to verify addresses."
            );
        return services
            .AddSingleton<MailOutbox>()
            .AddSingleton<MailDispatcher>()
            .AddPeriodicService<MailDispatcher>("mail", TimeSpan.FromSeconds(2), (mail, ct) => mail.PassAsync(ct), mail => mail.IsEnabled);
    }
}
