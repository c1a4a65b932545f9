using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Mail;
using static VideoPlatform.Management.Retention.RetentionSql;

namespace VideoPlatform.Management.Retention;

/// <summary>A warning whose mail also stands for the others of its recipients.</summary>
public sealed record ClaimedWarning(Guid Id, string Action, Guid? OwnerId, bool TellsAdmins, int Attempt, DateTime At) : IDueItem;

/// <summary>Mails owners what the rules will do. If that fails for good, it mails the admins.</summary>
public sealed class RetentionMailer(
    LifecycleDatabase database,
    MailSender sender,
    Letterheads letterheads,
    PollPace pace,
    TimeProvider time,
    ILogger<RetentionMailer> logger
) : Mailer<ClaimedWarning>("Mail about unused videos", sender, pace, time, logger)
{
    /// <summary>About three days.</summary>
    private const int MaxRetries = 80;

    /// <summary>SQL: the unsent warnings of owner $1, or of the admins if $2, that existed at $3.</summary>
    private const string Covered = "mail_due is not null and created_at <= $3 and tells_admins = $2 and ($2 or owner_id = $1::uuid)";

    protected override TimeSpan Poll => TimeSpan.FromSeconds(30);

    protected override TimeSpan? DelayAfter(int attempt) =>
        attempt > MaxRetries ? null : Doubling(attempt, firstSeconds: 120, maxSeconds: 3600);

    /// <summary>Leases all warnings of the recipient, so that no other replica mails them meanwhile.</summary>
    protected override async Task<ClaimedWarning?> ClaimAsync(CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended('retention mail', 0))", [], ct);
        var claimed = await transaction.Connection.FirstAsync(
            """
            select video_id, action, owner_id, tells_admins, mail_attempts + 1, now()
            from retention_warnings where mail_due <= now() order by mail_due limit 1
            """,
            [],
            row => new ClaimedWarning(
                row.GetGuid(0),
                row.GetString(1),
                row.GetNullable<Guid?>(2),
                row.GetBoolean(3),
                row.GetInt32(4),
                row.GetDateTime(5)
            ),
            ct
        );
        if (claimed is not null)
        {
            await transaction.Connection.ExecuteAsync(
                $"update retention_warnings set mail_attempts = $4, mail_due = now() + $5 where {Covered}",
                [claimed.OwnerId, claimed.TellsAdmins, claimed.At, claimed.Attempt, MailSender.Lease],
                ct
            );
            await transaction.CommitAsync(ct);
        }

        return claimed;
    }

    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedWarning item, long claimedAt, CancellationToken ct)
    {
        var mails = await database.Source.ListAsync(
            $"""
            select o.email, o.language, warned.* from users o,
                (select count(distinct video_id), min(due_on) from retention_warnings w where {Covered} and {Holds}) warned
            where {HasMail} and case when $2 then o.role = 'admin' else o.id = $1 end order by o.id limit 3
            """,
            [item.OwnerId, item.TellsAdmins, item.At],
            row =>
                (Email: row.GetString(0), Language: row.GetNullable<string>(1), Count: row.GetInt64(2), Day: row.GetNullable<DateOnly>(3)),
            ct
        );
        List<AttemptOutcome> outcomes = [];
        foreach (var (email, language, count, day) in mails)
        {
            var message = Write(await letterheads.ForAsync(language, ct), count, day);
            outcomes.Add(count == 0 ? new(AttemptEnd.Done) : await SendAsync(email, message, token: null, ct));
        }

        return outcomes.Exists(each => each.End == AttemptEnd.Done)
            ? new(AttemptEnd.Done)
            : outcomes.DefaultIfEmpty(new(AttemptEnd.GivenUp, "No recipient has an address.")).First();
    }

    protected override Task FinishAsync(ClaimedWarning mail, AttemptOutcome outcome, CancellationToken ct)
    {
        var passesOn = outcome.End == AttemptEnd.GivenUp && !mail.TellsAdmins;
        return database.Source.ExecuteAsync(
            $"""
            update retention_warnings set mail_due = now() + $5::interval, tells_admins = tells_admins or $6,
                mail_attempts = case when $6 then 0 else mail_attempts end
            where {Covered} and mail_attempts = $4
            """,
            [mail.OwnerId, mail.TellsAdmins, mail.At, mail.Attempt, passesOn ? TimeSpan.Zero : outcome.RetryAfter, passesOn],
            ct
        );
    }

    private static (string Subject, string Text) Write(Letterhead head, long count, DateOnly day)
    {
        var (language, site, url, signature) = head;
        var unused = language.Say("{0} video has not been used for a long time.|{0} videos have not been used for a long time.", count);
        var plan = language.Say(
            "From {0:d MMM yyyy}, the site's rules archive or delete such videos. See which, and keep what you need:",
            day
        );
        return (language.Say("Unused videos at {0}", site), $"{unused} {plan}\n\n{url}/unused{signature}");
    }
}
