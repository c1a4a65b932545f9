using VideoPlatform.Management.Branding;
using VideoPlatform.Management.Languages;
using VideoPlatform.Management.Mail;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Accounts;

/// <summary>Sends the outbox's mails. Retries each until its link expires, unless the server refuses the recipient permanently.</summary>
public sealed partial class MailDispatcher(
    MailOutbox outbox,
    IOptions<MailOptions> options,
    IOptions<AccountOptions> accounts,
    MailSender sender,
    SiteStore site,
    LanguageStore languages,
    ILogger<MailDispatcher> logger
)
{
    private static readonly TimeSpan _sendWithin = MailOutbox.Lease / 4;

    public bool IsEnabled => options.Value.IsEnabled;

    public async Task PassAsync(CancellationToken ct)
    {
        while (IsEnabled && await outbox.ClaimAsync(ct) is { } issued)
        {
            var language = SiteLanguages.Find(await languages.FindForMailAsync(issued.Link.Id, ct)) ?? SiteLanguages.English;
            var message = LinkMessage.Create(issued, accounts.Value.PublicUrl, await site.GetAsync(ct), language);
            var failure = await sender.SendAsync(issued.Link.Email, message, _sendWithin, ct);
            var error = failure?.Reason.Replace(issued.Token, "..."); // a spam filter's refusal can quote the link
            var retries = failure is { IsPermanent: false };
            if (error is not null)
            {
                Log.Failed(logger, issued.Link.Id, retries, error);
            }

            await outbox.FinishAsync(issued, error, retries, ct);
        }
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
            .AddSingleton<MailTokens>()
            .AddSingleton<MailSender>()
            .AddSingleton<MailDispatcher>()
            .AddPeriodicService<MailDispatcher>("mail", TimeSpan.FromSeconds(2), (mail, ct) => mail.PassAsync(ct), mail => mail.IsEnabled);
    }
}
