using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Lti;

public sealed record ClaimedApproval(Guid Id, Guid OwnerId, string Email, string? Language, int Attempt) : IDueItem;

/// <summary>Hands out the courses that wait for an owner who has had no mail about them. Launches' accounts have no address.</summary>
public sealed class LtiApprovalOutbox(LifecycleDatabase database)
{
    public Task<ClaimedApproval?> ClaimAsync(CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            with claimed as (
                select d.id, u.owner_id, o.email, o.language
                from lti_uses d join {LtiUses.Owned} on u.id = d.id join users o on o.id = u.owner_id
                where d.mail_due between now() - interval '3 days' and now() and not d.is_decided and not {LtiUses.IsGranted}
                  and o.disabled_at is null and o.email not like '%.invalid'
                order by d.mail_due limit 1 for no key update of d skip locked)
            update lti_uses d set mail_attempts = mail_attempts + 1, mail_due = now() + $1
            from claimed c where d.id = c.id returning c.id, c.owner_id, c.email, c.language, mail_attempts
            """,
            [MailSender.Lease],
            row => new ClaimedApproval(row.GetGuid(0), row.GetGuid(1), row.GetString(2), row.GetNullable<string>(3), row.GetInt32(4)),
            ct
        );

    /// <summary>Ends a failed attempt, unless another has begun, or a mail has been sent meanwhile.</summary>
    public Task RetryAsync(ClaimedApproval claimed, TimeSpan? delay, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update lti_uses set mail_due = now() + $3::interval where id = $1 and mail_attempts = $2 and mail_due > now()",
            [claimed.Id, claimed.Attempt, delay],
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
