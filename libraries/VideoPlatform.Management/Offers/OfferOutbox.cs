using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Offers;

/// <summary>
/// Hands out the offers whose mail is due, like <see cref="MailOutbox"/>. It is a queue of its own, so that a password reset never waits
/// behind a whole school's invitations.
/// </summary>
public sealed class OfferOutbox(LifecycleDatabase database)
{
    public async Task<(Offer Offer, string Token)?> ClaimAsync(CancellationToken ct)
    {
        var token = AccountLink.NewToken();
        var offer = await database.Source.FirstAsync(
            $"""
            update offers o set mailed_hash = $1, mail_due = now() + $2, mail_attempts = mail_attempts + 1
            where id = (select id from offers where mail = 'pending' and mail_due <= now() and expires_at > now()
                order by mail_due limit 1 for update skip locked)
            returning {Offer.Columns}
            """,
            [AccountLink.HashOf(token), MailOutbox.Lease],
            Offer.Map,
            ct
        );
        return offer is null ? null : (offer, token);
    }

    /// <summary>Ends an attempt, unless another has begun. Retries wait 10 seconds at first, and at most three hours.</summary>
    /// <param name="mail"><c>sent</c>, <c>failed</c>, or <c>pending</c> for a retry.</param>
    public Task FinishAsync(string token, string mail, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update offers set mail = $2, mail_due = now() + interval '5 seconds' * 2 ^ least(mail_attempts, 11) where mailed_hash = $1",
            [AccountLink.HashOf(token), mail],
            ct
        );
}
