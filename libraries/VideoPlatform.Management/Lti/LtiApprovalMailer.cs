using Lifecycle.Store.Accounts;
using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Branding;
using VideoPlatform.Management.Mail;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Lti;

/// <summary>Tells owners that a course waits for their approval, at most once a day.</summary>
public sealed partial class LtiApprovalMailer(
    LtiApprovalOutbox outbox,
    MailSender sender,
    SiteStore site,
    RateBuckets buckets,
    IOptions<MailOptions> mail,
    IOptions<AccountOptions> accounts,
    ILogger<LtiApprovalMailer> logger
)
{
    private static readonly RateLimit _perOwner = new("approval", 1.0 / TimeSpan.SecondsPerDay, 1);

    public bool IsEnabled => mail.Value.IsEnabled;

    public async Task PassAsync(CancellationToken ct)
    {
        while (IsEnabled && await outbox.ClaimAsync(ct) is { } claimed)
        {
            var key = $"approval {claimed.OwnerId}";
            if (!(await buckets.TakeAsync(key, _perOwner, ct)).Admitted)
            {
                continue;
            }

            var message = Write(await site.GetAsync(ct), SiteLanguages.Find(claimed.Language) ?? SiteLanguages.English);
            var failure = await sender.SendAsync(claimed.Email, message, MailOutbox.Lease / 4, ct);
            if (failure is not null)
            {
                Log.Failed(logger, claimed.UseId, !failure.IsPermanent, failure.Reason);
            }

            await (failure is { IsPermanent: false } ? buckets.ReturnAsync(key, _perOwner, ct) : outbox.FinishAsync(claimed, ct));
        }
    }

    /// <summary>Names no course, because any instructor can choose that text.</summary>
    private (string Subject, string Text) Write(SiteSettings settings, Language language)
    {
        var url = accounts.Value.PublicUrl.TrimEnd('/');
        var request = language.Say("A course links to your videos. Its learners cannot watch them until you allow it here:");
        return (
            language.Say("A course is waiting for your approval at {0}", settings.Name ?? new Uri(url).Host),
            $"{request}\n\n{url}/account/courses{LinkMessage.SignatureOf(settings, language)}"
        );
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The mail for a course's request {UseId} was not sent (retry: {Retries}): {Reason}")]
        public static partial void Failed(ILogger logger, Guid useId, bool retries, string reason);
    }
}
