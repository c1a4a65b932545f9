using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Lti;

/// <summary>Tells owners that a course waits for their approval, at most once a day.</summary>
public sealed class LtiApprovalMailer(
    LtiApprovalOutbox outbox,
    MailSender sender,
    Letterheads letterheads,
    RateBuckets buckets,
    PollPace pace,
    TimeProvider time,
    ILogger<LtiApprovalMailer> logger
) : Mailer<ClaimedApproval>("Mail for a course's request", sender, pace, time, logger)
{
    /// <summary>About three days.</summary>
    private const int MaxRetries = 80;

    private static readonly RateLimit _perOwner = new("approval", 1.0 / TimeSpan.SecondsPerDay, 1);

    protected override TimeSpan Poll => TimeSpan.FromSeconds(30);

    protected override TimeSpan? DelayAfter(int attempt) =>
        attempt > MaxRetries ? null : Doubling(attempt, firstSeconds: 120, maxSeconds: 3600);

    protected override Task<ClaimedApproval?> ClaimAsync(CancellationToken ct) => outbox.ClaimAsync(ct);

    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedApproval item, long claimedAt, CancellationToken ct)
    {
        var key = $"approval {item.OwnerId}";
        if (!(await buckets.TakeAsync(key, _perOwner, ct)).Admitted)
        {
            return new(AttemptEnd.Retry);
        }

        var message = Write(await letterheads.ForAsync(item.Language, ct));
        var outcome = await SendAsync(item.Email, message, token: null, ct);
        await (outcome.End == AttemptEnd.Retry ? buckets.ReturnAsync(key, _perOwner, ct) : Task.CompletedTask);
        return outcome;
    }

    protected override Task FinishAsync(ClaimedApproval mail, AttemptOutcome outcome, CancellationToken ct) =>
        outcome.End == AttemptEnd.Retry || (outcome.End == AttemptEnd.GivenUp && mail.Attempt > MaxRetries)
            ? outbox.RetryAsync(mail, outcome.RetryAfter, ct)
            : outbox.FinishAsync(mail, ct);

    /// <summary>Names no course, because any instructor can choose that text.</summary>
    private static (string Subject, string Text) Write(Letterhead head)
    {
        var (language, site, url, signature) = head;
        var request = language.Say("A course links to your videos. Its learners cannot watch them until you allow it here:");
        return (language.Say("A course is waiting for your approval at {0}", site), $"{request}\n\n{url}/account/courses{signature}");
    }
}
