using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Accounts.SecondFactors;

namespace VideoPlatform.Management.Sso;

/// <param name="NonceVerifier">A secret of the client. The token's nonce must end with a dot and its SHA-256 in base64url.</param>
/// <param name="AccessToken">Lets the platform read the claims that only the provider's UserInfo endpoint has.</param>
/// <param name="Invitation">The token of an invitation, for a first sign-in, or of an offer to accept.</param>
public sealed record SsoRequest(string? IdToken, string? NonceVerifier, string? AccessToken, string? Invitation);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(SsoRequest))]
internal sealed partial class SsoJson : JsonSerializerContext;

/// <summary>Routes of <c>/api/v1/auth/sso</c>, which take the result of an OpenID Connect code flow.</summary>
internal static class SsoRoutes
{
    private const string RequestExample = $$"""
        {"id_token":"eyJhbGciOiJSUzI1NiJ9.e30.example","nonce_verifier":"{{LinkRoutes.TokenExample}}"}
        """;

    public static IServiceCollection AddSso(this IServiceCollection services)
    {
        services
            .AddValidatedOptions<OidcOptions>(OidcOptions.Section)
            .Validate<IOptions<AccountOptions>>(
                (oidc, accounts) => oidc.IsEnabled || accounts.Value.PasswordLogin,
                "Accounts:PasswordLogin=false needs Oidc:Authority. Otherwise no one could sign in."
            );
        return services
            .AddSingleton<IdentityStore>()
            .AddSingleton<IdTokenVerifier>()
            .AddSingleton<SsoAdmission>()
            .AddBodies(SsoJson.Default);
    }

    public static void MapSso(RouteGroupBuilder auth)
    {
        auth.MapPost("/sso", LoginAsync)
            .AllowAnonymous()
            .Describe("loginWithSso", "Exchange the identity provider's ID token for a login")
            .Takes<SsoRequest>(RequestExample)
            .Returns<LoginBody>(200, "A login. The first one creates the account.", LoginIssuer.LoginExample)
            .Fails(
                Problems.InvalidIdentity,
                Problems.MethodDisabled,
                Problems.Forbidden,
                Problems.RegistrationClosed,
                Problems.AccountSuspended,
                Problems.UnknownLink,
                Problems.EmailTaken,
                Problems.CodeRequired,
                Problems.SecondFactorRequired
            );
        auth.MapPost("/sso/connect", ConnectAsync)
            .Describe("connectSso", "Let an identity sign in to this account")
            .Note("Needs the token of a login that is at most 10 minutes old.")
            .Takes<SsoRequest>(RequestExample)
            .Returns(204, "Connected.")
            .Fails(Problems.InvalidIdentity, Problems.MethodDisabled, Problems.Forbidden, Problems.IdentityTaken);
    }

    private static async Task<IResult> LoginAsync(
        SsoRequest request,
        HttpRequest http,
        IdTokenVerifier verifier,
        IdentityStore identities,
        SsoAdmission admission,
        LoginIssuer issuer,
        IOptions<OidcOptions> oidc,
        CancellationToken ct
    )
    {
        var (claims, refusal) = await verifier.VerifyAsync(request, ct);
        if (claims is null)
        {
            return refusal!;
        }

        var (role, mapsRoles) = (claims.RoleBy(oidc.Value), IdentityClaims.MapsRoles(oidc.Value));
        var user = await identities.FindUserAsync(claims.Identity, ct);
        var claim = IdentityClaims.RolesClaimOf(oidc.Value);
        if (user is not null && claims.HasOverflowed(claim))
        {
            role = user.Role;
        }
        else if (mapsRoles && user is not null)
        {
            // Even if it is refused below, because its API keys have the role too.
            user = await identities.ApplyRoleAsync(user, role ?? Role.Viewer, claims.Lacks(claim) ? claim : null, ct);
        }

        if (user is not null)
        {
            await admission.UpdateAsync(user, claims, request.Invitation, ct);
        }

        if (mapsRoles && role is null)
        {
            var cause =
                claims.HasOverflowed(claim) ? $": it has left out the claim '{claim}', because you are in too many groups"
                : claims.Lacks(claim) ? $": the claim '{claim}' is absent or empty"
                : "";
            return Problems.Forbidden.ToResult($"The identity provider gives you no role on this platform{cause}. Ask an admin.");
        }

        if (user is null)
        {
            (user, refusal) = await admission.CreateAsync(claims, role, request.Invitation, ct);
        }

        return user is null ? refusal! : await issuer.BeginAsync(user, SignInWay.Provider, code: null, http, ct);
    }

    private static async Task<IResult> ConnectAsync(
        Caller caller,
        SsoRequest request,
        IdTokenVerifier verifier,
        IdentityStore identities,
        LoginIssuer issuer,
        CancellationToken ct
    )
    {
        if (await issuer.RefuseUnlessRecentAsync(caller, ct) is { } stale)
        {
            return stale;
        }

        var (claims, refusal) = await verifier.VerifyAsync(request, ct);
        return claims is null ? refusal!
            : await identities.ConnectAsync(claims.Identity, caller.UserId, caller.LoginId!.Value, ct) ? TypedResults.NoContent()
            : Problems.IdentityTaken.ToResult();
    }
}
