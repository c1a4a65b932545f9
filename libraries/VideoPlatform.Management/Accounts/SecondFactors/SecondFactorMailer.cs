using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Accounts.SecondFactors;

internal sealed record ClaimedChange(Guid Id, string Email, string Change, string? Language, int Attempt) : IDueItem;

/// <summary>Tells an account of each change of its second factor.</summary>
internal sealed class SecondFactorMailer(
    LifecycleDatabase database,
    MailSender sender,
    Letterheads letterheads,
    PollPace pace,
    TimeProvider time,
    ILogger<SecondFactorMailer> logger
) : Mailer<ClaimedChange>("Mail about a second factor", sender, pace, time, logger)
{
    /// <summary>Drops what no server has taken for three days, and all mails of a platform without one.</summary>
    public Task DeleteOldAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from second_factor_mails where created_at < now() - interval '3 days'", [], ct);

    protected override TimeSpan? DelayAfter(int attempt) => Doubling(attempt, firstSeconds: 10, maxSeconds: 3600);

    protected override Task<ClaimedChange?> ClaimAsync(CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            update second_factor_mails m set mail_due = now() + $1, mail_attempts = mail_attempts + 1
            where id = (select id from second_factor_mails where mail_due <= now() order by mail_due limit 1 for update skip locked)
            returning id, email, change, (select language from users where id = m.user_id), mail_attempts
            """,
            [MailSender.Lease],
            row => new ClaimedChange(row.GetGuid(0), row.GetString(1), row.GetString(2), row.GetNullable<string>(3), row.GetInt32(4)),
            ct
        );

    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedChange item, long claimedAt, CancellationToken ct)
    {
        var (language, site, url, signature) = await letterheads.ForAsync(item.Language, ct);
        var what = item.Change switch
        {
            SecondFactorStore.SetUp => language.Say("An authenticator app was set up for your account."),
            SecondFactorStore.Removed => language.Say("The second factor of your account was removed."),
            SecondFactorStore.Reset => language.Say("An admin has reset the second factor of your account. Sign in and set it up again."),
            SecondFactorStore.NewCodes => language.Say("Your account has new recovery codes. The earlier ones no longer work."),
            _ => language.Say("One of your account's recovery codes was used."),
        };
        var subject = language.Say("Your second factor at {0}", site);
        var advice = language.Say("If you did not expect this, change your password and tell an admin.");
        var text = $"{what}\n\n{advice}\n{url}/account{signature}";
        return await SendAsync(item.Email, (subject, text), token: null, ct);
    }

    protected override Task FinishAsync(ClaimedChange mail, AttemptOutcome outcome, CancellationToken ct) =>
        outcome.RetryAfter is { } delay
            ? database.Source.ExecuteAsync(
                "update second_factor_mails set mail_due = now() + $3 where id = $1 and mail_attempts = $2",
                [mail.Id, mail.Attempt, delay],
                ct
            )
            : database.Source.ExecuteAsync("delete from second_factor_mails where id = $1", [mail.Id], ct);
}
