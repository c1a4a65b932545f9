using System.Security.Claims;
using System.Text.Encodings.Web;
using Lifecycle.Contracts.Access;
using Lifecycle.Store.Accounts;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Accounts;

/// <summary>
/// Authenticates requests by <c>Authorization: Bearer</c> with a login's token, or by <c>X-API-Key</c>. The account is read for every
/// request, so that closed and suspended accounts, ended logins and revoked keys are refused by all replicas immediately.
/// </summary>
public sealed class AccountAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory loggers,
    UrlEncoder encoder,
    Credentials credentials,
    UserStore users,
    ApiKeyStore keys,
    LoginStore logins
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string Name = "account";

    /// <summary>The default policy.</summary>
    public static AuthorizationPolicy AnyAccount { get; } = new AuthorizationPolicyBuilder(Name).RequireAuthenticatedUser().Build();

    /// <summary>Other accounts get 403.</summary>
    public static AuthorizationPolicy AdminOnly { get; } =
        new AuthorizationPolicyBuilder(Name).RequireAuthenticatedUser().RequireRole(nameof(Role.Admin)).Build();

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var (authorization, apiKey) = (Request.Headers.Authorization.ToString(), Request.Headers["X-API-Key"].ToString());
        if (authorization.Length == 0 && apiKey.Length == 0)
        {
            return AuthenticateResult.NoResult();
        }

        var login = Request.BearerCredential() is { } token ? (await credentials.ReadAsync(token))?.Sid : null;
        var user =
            login is { } id ? await logins.FindUserAsync(id, Context.RequestAborted)
            : authorization.Length == 0 ? await OfApiKeyAsync(apiKey)
            : null;
        if (user is not { IsSuspended: false })
        {
            return AuthenticateResult.Fail("The credential is not valid.");
        }

        ClaimsIdentity identity = new(
            [
                new(ClaimTypes.NameIdentifier, user.Id.ToString()),
                new(ClaimTypes.Role, user.Role.ToString()),
                new(Caller.TierClaim, user.Tier),
            ],
            Name
        );
        if (login is not null)
        {
            identity.AddClaim(new(ClaimTypes.Sid, $"{login}"));
        }

        return AuthenticateResult.Success(new(new ClaimsPrincipal(identity), Name));
    }

    protected override async Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        var isGiven = !(await HandleAuthenticateOnceAsync()).None;
        await Problems
            .Unauthorized.ToResult(
                isGiven ? "The token or API key is invalid, revoked or expired. Log in again or create another key." : null
            )
            .ExecuteAsync(Context);
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) =>
        Problems.Forbidden.ToResult().ExecuteAsync(Context);

    private async Task<User?> OfApiKeyAsync(string key)
    {
        if (credentials.ReadDefaultApiKey(key) is var (id, version))
        {
            return await users.FindAsync(id, Context.RequestAborted) is { } user && user.ApiKeyVersion == version ? user : null;
        }

        return await keys.FindUserAsync(Credentials.HashOf(key), Context.RequestAborted);
    }
}

public static class AccountAuthenticationServices
{
    /// <summary>Adds authentication by token or API key. Routes are open unless they require authorization.</summary>
    public static IServiceCollection AddAccountAuthentication(this IServiceCollection services)
    {
        services.AddValidatedOptions<AccountOptions>(AccountOptions.Section);
        services.AddAccountStore().AddRequestActors().AddSingleton<Credentials>().AddSingleton<RegistrationRule>();
        services
            .AddAuthentication(AccountAuthentication.Name)
            .AddScheme<AuthenticationSchemeOptions, AccountAuthentication>(AccountAuthentication.Name, null);
        services.AddAuthorizationBuilder().SetDefaultPolicy(AccountAuthentication.AnyAccount);
        return services;
    }
}

/// <summary>The account that sent a request.</summary>
/// <param name="IsAdmin">Can see and change what others own.</param>
/// <param name="Tier">Selects the account's rate limits.</param>
public sealed record Caller(Guid UserId, bool IsAdmin, string Tier = User.DefaultTier)
{
    public const string TierClaim = "tier";

    /// <summary>Null if the request was sent with an API key.</summary>
    public Guid? LoginId { get; init; }

    /// <summary>The account to whose things a list or a lookup is limited. Null if the caller may manage everyone's.</summary>
    public Guid? OnlyOwner => MayUse(ownerId: null) ? null : UserId;

    /// <summary>Whether the request has an invalid credential. An open route would otherwise treat it as anonymous.</summary>
    public static bool IsRefused(HttpRequest request, Caller? caller) =>
        caller is null && (request.Headers.Authorization.Count > 0 || request.Headers.ContainsKey("X-API-Key"));

    public static Principal PrincipalOf(Caller? caller) =>
        caller is null ? Principal.Anonymous : new(caller.UserId, caller.IsAdmin, caller.LoginId is not null);

    /// <summary>Treats an API key as no account, for a page's content that a program might publish.</summary>
    public static Principal VisitorOf(Caller? caller) => PrincipalOf(caller?.LoginId is null ? null : caller);

    public bool MayManage(AccessResource resource) => PrincipalOf(this).May(AccessAction.Manage, resource);

    /// <summary>Decides the same for what has only an owner, such as a job or a webhook.</summary>
    public bool MayUse(Guid? ownerId) => MayManage(new(ownerId, Visibility.Private));

    /// <summary>Lets routes have a <see cref="Caller"/> parameter.</summary>
    public static ValueTask<Caller?> BindAsync(HttpContext context) => ValueTask.FromResult(Of(context.User));

    /// <returns>Null if the request is not authenticated.</returns>
    public static Caller? Of(ClaimsPrincipal principal) =>
        Guid.TryParse(principal.FindFirstValue(ClaimTypes.NameIdentifier), out var id)
            ? new(id, principal.IsInRole(nameof(Role.Admin)), principal.FindFirstValue(TierClaim) ?? User.DefaultTier)
            {
                LoginId = Guid.TryParse(principal.FindFirstValue(ClaimTypes.Sid), out var login) ? login : null,
            }
            : null;
}
