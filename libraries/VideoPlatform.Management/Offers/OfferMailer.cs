using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Languages;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Offers;

/// <summary>Mails offers, within daily limits for each sender and each recipient. A mail beyond a limit waits.</summary>
internal sealed class OfferMailer(
    OfferOutbox outbox,
    OfferLinks links,
    MailSender sender,
    Letterheads letterheads,
    LanguageStore languages,
    RateBuckets buckets,
    Credentials credentials,
    PollPace pace,
    TimeProvider time,
    ILogger<OfferMailer> logger
) : Mailer<ClaimedOffer>("Mail for offer", sender, pace, time, logger)
{
    private static readonly RateLimit _perAdmin = Daily("admin", 5000);
    private static readonly RateLimit _perManager = Daily("manager", 1000);
    private static readonly RateLimit _perOwner = Daily("owner", 50);
    private static readonly RateLimit _perRecipient = Daily("recipient", 5);

    protected override TimeSpan? DelayAfter(int attempt) => Doubling(attempt, firstSeconds: 10, maxSeconds: 10_240);

    protected override Task<ClaimedOffer?> ClaimAsync(CancellationToken ct) => outbox.ClaimAsync(ct);

    protected override Task FinishAsync(ClaimedOffer mail, AttemptOutcome outcome, CancellationToken ct) =>
        outbox.FinishAsync(mail, outcome, ct);

    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedOffer item, long claimedAt, CancellationToken ct)
    {
        var (offer, token) = (item.Offer, item.Token);
        var perSender =
            offer.IsByAdmin ? _perAdmin
            : offer.Target.IsGroup ? _perManager
            : _perOwner;
        var recipient = credentials.PseudonymOf(EmailAddress.MailboxOf(offer.Email));
        return await WithinAsync($"{offer.CreatedBy}", perSender, () =>
            WithinAsync(recipient, _perRecipient, () => SendAsync(offer, token, ct))
        );

        // The kinds of senders count separately, so that strangers cannot hold up a group's mail.
        async Task<AttemptOutcome> WithinAsync(string who, RateLimit limit, Func<Task<AttemptOutcome>> send)
        {
            var key = $"offer {perSender.Policy} {who}";
            if (!(await buckets.TakeAsync(key, limit, ct)).Admitted)
            {
                return new(AttemptEnd.Retry);
            }

            var outcome = await send();
            if (outcome.End == AttemptEnd.Retry)
            {
                await buckets.ReturnAsync(key, limit, ct);
            }

            return outcome;
        }
    }

    private static RateLimit Daily(string name, int mails) => new(name, (double)mails / TimeSpan.SecondsPerDay, mails);

    /// <summary>Names a group, because only admins choose that name. A title would be of use to spammers.</summary>
    private async Task<AttemptOutcome> SendAsync(Offer offer, string token, CancellationToken ct)
    {
        var (language, site, _, signature) = await letterheads.ForAsync(await languages.FindForMailAsync(offer.Id, ct), ct);
        var request = offer.Target.IsGroup
            ? language.Say("Open this link to join the group {0}:", offer.Title)
            : language.Say("Open this link to see what was shared with you:");
        var text = LinkMessage.BodyOf(request, links.UrlOf(token), offer.ExpiresAt, language);
        return await SendAsync(offer.Email, (language.Say("Your invitation to {0}", site), text + signature), token, ct);
    }
}
