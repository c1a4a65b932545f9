using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Offers;

/// <param name="Url">The link to pass on. It works once.</param>
/// <param name="Mail"><c>pending</c>, <c>sent</c>, <c>failed</c>, or <c>none</c> without a mail server.</param>
/// <param name="ListedName">The name from a class list.</param>
/// <param name="JoinsAsViewer">Whether the list has asked that an account which the link creates can only watch.</param>
public sealed record OfferBody(
    Guid Id,
    string Email,
    string Role,
    string Url,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    string Mail,
    string? ListedName,
    bool JoinsAsViewer
);

/// <summary>Shows offers to those who can pass their links on.</summary>
internal sealed class OfferLinks(OfferTokens tokens, IOptions<AccountOptions> accounts, IOptions<MailOptions> mail)
{
    public const string Sample = $$"""
        {"id":"{{Example.Key}}","email":"user@example.com","role":"member","mail":"pending","joins_as_viewer":true,
         "url":"https://video.example.com/web/accept#{{LinkRoutes.TokenExample}}",
         "created_at":"2025-01-17T09:50:00Z","expires_at":"2025-01-31T09:50:00Z"}
        """;

    public bool SendsMail => mail.Value.IsEnabled;

    public OfferBody BodyOf(Offer offer) =>
        new(
            offer.Id,
            offer.Email,
            offer.Role,
            UrlOf(tokens.TokenOf(offer)),
            offer.CreatedAt,
            offer.ExpiresAt,
            offer.Mail,
            offer.ListedName,
            offer.JoinsAsViewer
        );

    /// <summary>Puts the token into the fragment, so that no proxy can log it.</summary>
    public string UrlOf(string token) => $"{accounts.Value.PublicUrl.TrimEnd('/')}/web/accept#{token}";
}
