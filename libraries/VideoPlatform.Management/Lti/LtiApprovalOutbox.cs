using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Lti;

public sealed record ClaimedApproval(Guid UseId, Guid OwnerId, string Email, string? Language);

/// <summary>Hands out the courses that wait for an owner who has had no mail about them. Launches' accounts have no address.</summary>
public sealed class LtiApprovalOutbox(LifecycleDatabase database)
{
    /// <summary>About three days.</summary>
    private const int MaxAttempts = 80;

    /// <summary>The lease is also the delay of a retry: it doubles, up to an hour.</summary>
    public Task<ClaimedApproval?> ClaimAsync(CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            with claimed as (
                select d.id, u.owner_id, o.email, o.language
                from lti_uses d join {LtiUses.Owned} on u.id = d.id join users o on o.id = u.owner_id
                where d.mail_due between now() - interval '3 days' and now() and not d.is_decided and not {LtiUses.IsGranted}
                  and o.disabled_at is null and o.email not like '%.invalid'
                order by d.mail_due limit 1 for no key update of d skip locked)
            update lti_uses d set mail_attempts = mail_attempts + 1,
                mail_due = case when mail_attempts < $2 then now() + least($1 * 2 ^ least(mail_attempts, 10), interval '1 hour') end
            from claimed c where d.id = c.id returning c.id, c.owner_id, c.email, c.language
            """,
            [MailOutbox.Lease, MaxAttempts],
            row => new ClaimedApproval(row.GetGuid(0), row.GetGuid(1), row.GetString(2), row.GetNullable<string>(3)),
            ct
        );

    /// <summary>One mail stands for all courses that wait for this owner.</summary>
    public Task FinishAsync(ClaimedApproval claimed, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            $"""
            update lti_uses set mail_due = null
            where id = any(array(select id from {LtiUses.Owned} where owner_id = $1 and mail_due is not null and not is_decided))
            """,
            [claimed.OwnerId],
            ct
        );
}
