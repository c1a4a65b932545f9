using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Recordings;

/// <param name="Id">The upload's.</param>
public sealed record ClaimedRecording(Guid Id, Guid VideoId, string Email, string? Language, int Attempt) : IDueItem;

/// <summary>Tells an owner that the server has made a video of an interrupted recording.</summary>
public sealed class RecordingMailer(
    LifecycleDatabase database,
    MailSender sender,
    Letterheads letterheads,
    PollPace pace,
    TimeProvider time,
    ILogger<RecordingMailer> logger
) : Mailer<ClaimedRecording>("Mail about an interrupted recording", sender, pace, time, logger)
{
    /// <summary>About three days.</summary>
    private const int MaxRetries = 80;

    protected override TimeSpan Poll => TimeSpan.FromSeconds(30);

    protected override TimeSpan? DelayAfter(int attempt) =>
        attempt > MaxRetries ? null : Doubling(attempt, firstSeconds: 120, maxSeconds: 3600);

    protected override Task<ClaimedRecording?> ClaimAsync(CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            with claimed as (
                select s.id, v.id as video_id, o.email, o.language
                from {InterruptedRecordingRoutes.Interrupted} join users o on o.id = s.owner_id
                where s.mail_due <= now() and o.disabled_at is null and o.email not like '%.invalid'
                order by s.mail_due limit 1 for no key update of s skip locked)
            update upload_sessions s set mail_attempts = mail_attempts + 1, mail_due = now() + $1
            from claimed c where s.id = c.id returning c.id, c.video_id, c.email, c.language, mail_attempts
            """,
            [MailSender.Lease],
            row => new ClaimedRecording(row.GetGuid(0), row.GetGuid(1), row.GetString(2), row.GetNullable<string>(3), row.GetInt32(4)),
            ct
        );

    /// <summary>Names no title: an account whose address is unconfirmed could have any text mailed there.</summary>
    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedRecording item, long claimedAt, CancellationToken ct)
    {
        var (language, site, url, signature) = await letterheads.ForAsync(item.Language, ct);
        var subject = language.Say("Your recording at {0} was interrupted", site);
        var kept = language.Say("Your recording was interrupted. The part that had reached the server is saved:");
        var rest = language.Say("The browser that made it may have more. Sign in there, and open the page for recording.");
        var text = $"{kept}\n\n{url}/videos/{item.VideoId}\n\n{rest}{signature}";
        return await SendAsync(item.Email, (subject, text), token: null, ct);
    }

    protected override Task FinishAsync(ClaimedRecording mail, AttemptOutcome outcome, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update upload_sessions set mail_due = now() + $3::interval where id = $1 and mail_attempts = $2 and mail_due is not null",
            [mail.Id, mail.Attempt, outcome.RetryAfter],
            ct
        );
}
