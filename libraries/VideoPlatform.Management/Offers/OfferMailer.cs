using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Accounts;
using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Branding;
using VideoPlatform.Management.Languages;
using VideoPlatform.Management.Mail;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Offers;

/// <summary>Mails offers, within daily limits for each sender and each recipient. A mail beyond a limit waits.</summary>
internal sealed partial class OfferMailer(
    OfferOutbox outbox,
    OfferLinks links,
    MailSender sender,
    SiteStore site,
    LanguageStore languages,
    RateBuckets buckets,
    Credentials credentials,
    IOptions<AccountOptions> accounts,
    ILogger<OfferMailer> logger
)
{
    private static readonly RateLimit _perAdmin = Daily("admin", 5000);
    private static readonly RateLimit _perManager = Daily("manager", 1000);
    private static readonly RateLimit _perOwner = Daily("owner", 50);
    private static readonly RateLimit _perRecipient = Daily("recipient", 5);

    public bool IsEnabled => links.SendsMail;

    public async Task PassAsync(CancellationToken ct)
    {
        while (IsEnabled && await outbox.ClaimAsync(ct) is var (offer, token))
        {
            await outbox.FinishAsync(token, await SendWithinLimitsAsync(offer, token, ct), ct);
        }
    }

    private static RateLimit Daily(string name, int mails) => new(name, (double)mails / TimeSpan.SecondsPerDay, mails);

    /// <returns>The mail's new state.</returns>
    private async Task<string> SendWithinLimitsAsync(Offer offer, string token, CancellationToken ct)
    {
        var perSender =
            offer.IsByAdmin ? _perAdmin
            : offer.Target.IsGroup ? _perManager
            : _perOwner;
        var recipient = credentials.PseudonymOf(EmailAddress.MailboxOf(offer.Email));
        return await WithinAsync($"{offer.CreatedBy}", perSender, () =>
            WithinAsync(recipient, _perRecipient, () => SendAsync(offer, token, ct))
        );

        // The kinds of senders count separately, so that strangers cannot hold up a group's mail.
        async Task<string> WithinAsync(string who, RateLimit limit, Func<Task<string>> send)
        {
            var key = $"offer {perSender.Policy} {who}";
            if (!(await buckets.TakeAsync(key, limit, ct)).Admitted)
            {
                return "pending";
            }

            var state = await send();
            if (state == "pending")
            {
                await buckets.ReturnAsync(key, limit, ct);
            }

            return state;
        }
    }

    private async Task<string> SendAsync(Offer offer, string token, CancellationToken ct)
    {
        var language = SiteLanguages.Find(await languages.FindForMailAsync(offer.Id, ct)) ?? SiteLanguages.English;
        var message = Write(offer, token, await site.GetAsync(ct), language);
        if (await sender.SendAsync(offer.Email, message, MailOutbox.Lease / 4, ct) is not { } failure)
        {
            return "sent";
        }

        var reason = failure.Reason.Replace(token, "..."); // a spam filter's refusal can quote the link
        Log.Failed(logger, offer.Id, !failure.IsPermanent, reason);
        return failure.IsPermanent ? "failed" : "pending";
    }

    /// <summary>Names a group, because only admins choose that name. A title would be of use to spammers.</summary>
    private (string Subject, string Text) Write(Offer offer, string token, SiteSettings settings, Language language)
    {
        var name = settings.Name ?? new Uri(accounts.Value.PublicUrl).Host;
        var request = offer.Target.IsGroup
            ? language.Say("Open this link to join the group {0}:", offer.Title)
            : language.Say("Open this link to see what was shared with you:");
        var text = LinkMessage.BodyOf(request, links.UrlOf(token), offer.ExpiresAt, language);
        return (language.Say("Your invitation to {0}", name), text + LinkMessage.SignatureOf(settings, language));
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The mail for offer {OfferId} was not sent (retry: {Retries}): {Reason}")]
        public static partial void Failed(ILogger logger, Guid offerId, bool retries, string reason);
    }
}
