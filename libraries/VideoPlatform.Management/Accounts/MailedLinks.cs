using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Accounts;

/// <summary>Accepts requests for a link by mail. Responses and limits are the same with and without an account.</summary>
internal sealed class MailedLinks(
    LinkStore links,
    RateBuckets buckets,
    RateLimits limits,
    RateLimitMetrics metrics,
    Credentials credentials,
    IOptions<MailOptions> mail
)
{
    private static readonly TimeSpan _life = TimeSpan.FromHours(1);

    /// <summary>Earlier links stay valid, so a stranger who uses this up leaves the recipient with links that work.</summary>
    private static readonly RateLimit _perRecipient = new("mail", 3 / _life.TotalSeconds, 3);

    public async Task<IResult> RequestAsync(HttpContext http, LinkKind kind, string email, Guid? userId, CancellationToken ct)
    {
        if (!mail.Value.IsEnabled)
        {
            return Problems.MethodDisabled.ToResult("This platform sends no mail. Ask an admin.");
        }

        var decision = await buckets.TakeAsync($"mail {ClientKey.Of(http.Connection.RemoteIpAddress)}", limits.Registration, ct);
        if (decision.Admitted)
        {
            decision = await buckets.TakeAsync($"mail {kind} {credentials.PseudonymOf(EmailAddress.MailboxOf(email))}", _perRecipient, ct);
        }

        if (!decision.Admitted)
        {
            metrics.Refused(_perRecipient.Policy);
            return Problems.TooManyRequests.ToResult(
                "Too many mails were requested. Look for an earlier one, or try again later.",
                decision.RetryAfterSeconds
            );
        }

        await links.RequestAsync(kind, email, userId, _life, ct);
        return TypedResults.StatusCode(Status202Accepted);
    }
}
