namespace VideoPlatform.Management.Accounts;

/// <summary>
/// Hands out the links whose mail is due. Each attempt gets a new token, so the queue holds nothing secret. If a sender dies, the mail is
/// sent again after its lease, and only the last mail's link works.
/// </summary>
public sealed class MailOutbox(LifecycleDatabase database)
{
    public static readonly TimeSpan Lease = TimeSpan.FromMinutes(2);

    public async Task<IssuedLink?> ClaimAsync(CancellationToken ct)
    {
        var token = AccountLink.NewToken();
        var link = await database.Source.FirstAsync(
            $"""
            update account_links set mailed_hash = $1, mail_due = now() + $2, mail_attempts = mail_attempts + 1
            where id = (select id from account_links where mail_due <= now() and expires_at > now()
                order by mail_due limit 1 for update skip locked)
            returning {AccountLink.Columns}
            """,
            [AccountLink.HashOf(token), Lease],
            AccountLink.Map,
            ct
        );
        return link is null ? null : new(link, token);
    }

    /// <summary>Ends an attempt, unless another has begun. Retries wait 10 seconds at first, and at most 11 minutes.</summary>
    /// <param name="error">Null if the mail was sent.</param>
    public Task FinishAsync(IssuedLink claimed, string? error, bool retries, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update account_links set mail_error = left($2::text, 500),
                mail_due = case when $3 then now() + interval '5 seconds' * 2 ^ least(mail_attempts, 7) end
            where mailed_hash = $1
            """,
            [AccountLink.HashOf(claimed.Token), error, retries],
            ct
        );
}
