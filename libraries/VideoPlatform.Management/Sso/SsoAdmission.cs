using Lifecycle.Contracts.Addresses;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Groups;
using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Sso;

/// <summary>Gives a person who signs in through the provider an account, groups, and what a link offers.</summary>
internal sealed class SsoAdmission(
    IdentityStore identities,
    LinkStore links,
    OfferTokens tokens,
    OfferStore offers,
    ClaimedGroups groups,
    IOptions<OidcOptions> oidc,
    IOptions<AccountOptions> accounts,
    RegistrationRule rule
)
{
    /// <param name="role">The role that the claims give.</param>
    /// <param name="token">Of an invitation or an offer.</param>
    /// <returns>Either the new account or a refusal.</returns>
    public async Task<(User? User, ProblemResult? Refusal)> CreateAsync(
        IdentityClaims claims,
        Role? role,
        string? token,
        CancellationToken ct
    )
    {
        var email = claims.EmailBy(oidc.Value);
        var offer = await tokens.FindAsync(token, ct);
        var registration = await rule.GetAsync(ct);
        var refusal = RefuseUninvited(email, IsVerified(claims), role, accounts.Value, registration);
        AccountLink? invitation = null;
        if (token is not null && offer is null)
        {
            invitation = await links.FindAsync(token, ct);
            (email, refusal) = (invitation?.Email, LinkRoutes.RefuseToJoin(invitation, accounts.Value, registration));
            role = IdentityClaims.MapsRoles(oidc.Value) ? role : invitation?.Role;
        }
        else if (refusal is not null && offer?.JoinsAs(accounts.Value, registration) is { } offered)
        {
            (email, refusal) = (offer.Offer.Email, null);
            role = IdentityClaims.MapsRoles(oidc.Value) ? role : offered;
        }
        else if (offer is { Offer.JoinsAsViewer: true } && !IdentityClaims.MapsRoles(oidc.Value))
        {
            role = Role.Viewer;
        }

        if (refusal is not null)
        {
            return (null, refusal);
        }

        var created = await identities.CreateUserAsync(claims.Identity, email!, role ?? Role.User, invitation, offer?.Proof, ct);
        if (created.User is { } user)
        {
            await UpdateAsync(user, claims, null, ct);
            return (user, null);
        }

        refusal =
            created.Refusal == AdmissionRefusal.EmailTaken
                ? Problems.EmailTaken.ToResult(
                    "An account has this address. Sign in to it, then connect single sign-on on the account page."
                )
                : LoginIssuer.Explain(created.Refusal);
        return (null, refusal);
    }

    /// <param name="token">Of an offer to accept. Any other is ignored, because the account needs none to sign in.</param>
    public async Task UpdateAsync(User user, IdentityClaims claims, string? token, CancellationToken ct)
    {
        if (await tokens.FindAsync(token, ct) is { } offer && offer.IsFor(user))
        {
            await offers.AcceptAsync(offer.Proof, user.Id, ct);
        }

        var email = claims.EmailBy(oidc.Value);
        await groups.ApplyAsync(user.Id, IsVerified(claims) && EmailAddress.IsValid(email) ? email : null, claims.GroupsBy(oidc.Value), ct);
    }

    /// <summary>A provider can be open to the world, so it bypasses restricted registration only for those whom a role admits.</summary>
    private static ProblemResult? RefuseUninvited(
        string? email,
        bool isVerified,
        Role? role,
        AccountOptions options,
        RegistrationMode registration
    ) =>
        role is null && registration != RegistrationMode.Open ? Problems.RegistrationClosed.ToResult()
        : !EmailAddress.IsValid(email) ? Problems.Forbidden.ToResult("The identity provider has sent no email address.")
        : options.HasDomains && !isVerified
            ? Problems.RegistrationClosed.ToResult("The identity provider has not verified your email address.")
        : options.Refuse(email, isAdmin: role == Role.Admin);

    private bool IsVerified(IdentityClaims claims) => oidc.Value.TrustEmails || claims.IsEmailVerified;
}
