using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Accounts;

/// <summary>
/// Hands out the links whose mail is due. Each attempt gets a new token, so the queue holds nothing secret. If a sender dies, the mail is
/// sent again after its lease, and only the last mail's link works.
/// </summary>
public sealed class MailOutbox(LifecycleDatabase database)
{
    public Task<IssuedLink?> ClaimAsync(CancellationToken ct)
    {
        var token = AccountLink.NewToken();
        return database.Source.FirstAsync(
            $"""
            update account_links set mailed_hash = $1, mail_due = now() + $2, mail_attempts = mail_attempts + 1
            where id = (select id from account_links where mail_due <= now() and expires_at > now()
                order by mail_due limit 1 for update skip locked)
            returning {AccountLink.Columns}, mail_attempts
            """,
            [AccountLink.HashOf(token), MailSender.Lease],
            row => new IssuedLink(AccountLink.Map(row), token) { Attempt = row.GetNullable<int>("mail_attempts") },
            ct
        );
    }

    /// <summary>Ends an attempt, unless another has begun.</summary>
    public Task FinishAsync(IssuedLink claimed, AttemptOutcome outcome, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update account_links set mail_error = left($2::text, 500), mail_due = now() + $3::interval where mailed_hash = $1",
            [AccountLink.HashOf(claimed.Token), outcome.Reason, outcome.RetryAfter],
            ct
        );
}
