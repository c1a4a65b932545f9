using Lifecycle.Store.Offers;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Offers;

/// <param name="Url">The link to pass on. It works once.</param>
/// <param name="Mail"><c>pending</c>, <c>sent</c>, <c>failed</c>, or <c>none</c> without a mail server.</param>
public sealed record OfferBody(
    Guid Id,
    string Email,
    string Role,
    string Url,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    string Mail
);

/// <summary>Shows offers to those who can pass their links on.</summary>
internal sealed class OfferLinks(OfferTokens tokens, IOptions<AccountOptions> accounts, IOptions<MailOptions> mail)
{
    public const string Sample = $$"""
        {"id":"{{Example.Key}}","email":"user@example.com","role":"member","mail":"pending",
         "url":"https://video.example.com/web/accept#{{LinkRoutes.TokenExample}}",
         "created_at":"2025-01-17T09:50:00Z","expires_at":"2025-01-31T09:50:00Z"}
        """;

    public bool SendsMail => mail.Value.IsEnabled;

    public OfferBody BodyOf(Offer offer) =>
        new(offer.Id, offer.Email, offer.Role, UrlOf(tokens.TokenOf(offer)), offer.CreatedAt, offer.ExpiresAt, offer.Mail);

    /// <summary>Puts the token into the fragment, so that no proxy can log it.</summary>
    public string UrlOf(string token) => $"{accounts.Value.PublicUrl.TrimEnd('/')}/web/accept#{token}";
}
