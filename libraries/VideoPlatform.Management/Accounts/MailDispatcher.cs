using VideoPlatform.Management.Languages;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Accounts;

/// <summary>Sends the outbox's mails. Retries each until its link expires, unless the server refuses the recipient permanently.</summary>
public sealed class MailDispatcher(
    MailOutbox outbox,
    MailSender sender,
    Letterheads letterheads,
    LanguageStore languages,
    PollPace pace,
    TimeProvider time,
    ILogger<MailDispatcher> logger
) : Mailer<IssuedLink>("Mail for link", sender, pace, time, logger)
{
    protected override TimeSpan? DelayAfter(int attempt) => Doubling(attempt, firstSeconds: 10, maxSeconds: 640);

    protected override Task<IssuedLink?> ClaimAsync(CancellationToken ct) => outbox.ClaimAsync(ct);

    protected override async Task<AttemptOutcome> AttemptAsync(IssuedLink item, long claimedAt, CancellationToken ct)
    {
        var message = LinkMessage.Create(item, await letterheads.ForAsync(await languages.FindForMailAsync(item.Id, ct), ct));
        return await SendAsync(item.Link.Email, message, item.Token, ct);
    }

    protected override Task FinishAsync(IssuedLink mail, AttemptOutcome outcome, CancellationToken ct) =>
        outbox.FinishAsync(mail, outcome, ct);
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
                    mail.IsEnabled
                    || accounts.Value is not { HasDomains: true, PasswordLogin: true, Registration: null or RegistrationMode.Open },
                "Open registration with Accounts:EmailDomains needs Mail:Host, to verify addresses."
            );
        return services
            .AddSingleton<MailOutbox>()
            .AddSingleton<MailTokens>()
            .AddSingleton<MailSender>()
            .AddSingleton<Letterheads>()
            .AddHostedService<MailDispatcher>();
    }
}
