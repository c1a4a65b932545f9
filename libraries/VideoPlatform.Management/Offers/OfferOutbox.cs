using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Offers;

/// <summary>Not a record, so that it cannot print its token into a log.</summary>
public sealed class ClaimedOffer(Offer offer, string token, int attempt) : IDueItem
{
    public Guid Id => offer.Id;

    public Offer Offer => offer;

    public string Token => token;

    public int Attempt => attempt;
}

/// <summary>Hands out the offers whose mail is due, like <see cref="MailOutbox"/>.</summary>
public sealed class OfferOutbox(LifecycleDatabase database)
{
    public Task<ClaimedOffer?> ClaimAsync(CancellationToken ct)
    {
        var token = AccountLink.NewToken();
        return database.Source.FirstAsync(
            $"""
            update offers o set mailed_hash = $1, mail_due = now() + $2, mail_attempts = mail_attempts + 1
            where id = (select id from offers where mail = 'pending' and mail_due <= now() and expires_at > now()
                order by mail_due limit 1 for update skip locked)
            returning {Offer.Columns}, mail_attempts
            """,
            [AccountLink.HashOf(token), MailSender.Lease],
            row => new ClaimedOffer(Offer.Map(row), token, row.GetNullable<int>("mail_attempts")),
            ct
        );
    }

    /// <summary>Ends an attempt, unless another has begun.</summary>
    public Task FinishAsync(ClaimedOffer claimed, AttemptOutcome outcome, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update offers set mail = case $2 when 'Done' then 'sent' when 'Retry' then 'pending' else 'failed' end, mail_due = now() + $3
            where mailed_hash = $1
            """,
            [AccountLink.HashOf(claimed.Token), $"{outcome.End}", outcome.Delay],
            ct
        );
}
