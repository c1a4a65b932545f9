using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Limiting;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Accounts.SecondFactors;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Accounts;

/// <summary>Routes of <c>/api/v1/auth</c> (Transcoding API).</summary>
internal static class AccountRoutes
{
    private const string CredentialsExample = """{"email":"user@example.com","password":"secure_password_123"}""";

    /// <param name="mapSso">Adds its routes to <c>/api/v1/auth</c>.</param>
    public static void MapAccounts(this IEndpointRouteBuilder routes, Action<RouteGroupBuilder> mapSso)
    {
        routes = routes.Tagged("Accounts", "Accounts, logins and API keys. Admins can manage all accounts.");
        var auth = routes.MapGroup("/api/v1/auth").RequireAuthorization().AllowViewers();
        auth.MapGet("/options", ShowOptionsAsync)
            .AllowAnonymous()
            .Describe("getSignInOptions", "Get the ways to register and to sign in")
            .Returns<SignInOptionsBody>(200, "What this platform offers.")
            .WithExample(
                """
                {"registration":"invite","email_domains":[],"password_login":true,"mail":true,"sso":"Company login",
                 "default_visibility":"unlisted"}
                """
            );
        auth.MapPost("/register", RegisterAsync)
            .AllowAnonymous()
            .Describe("register", "Create an account")
            .Takes<AccountRequest>(CredentialsExample)
            .Returns<RegisteredBody>(201, "The account and its API key.")
            .WithExample($$"""{"id":"{{Example.User}}","email":"user@example.com","api_key":"{{ApiKeyRoutes.DefaultKeyExample}}"}""")
            .Returns(202, "Email domains are restricted: a new address gets a link, with which the password is chosen.")
            .Fails(Problems.EmailTaken, Problems.RegistrationClosed, Problems.MethodDisabled);
        auth.MapPost("/login", LoginAsync)
            .AllowAnonymous()
            .Describe("login", "Log in")
            .Note("If a second factor is missing, the problem has a `challenge` for `loginWithCode` or `enrollTotp`.")
            .Takes<LoginRequest>(CredentialsExample)
            .Returns<LoginBody>(200, "A token, valid for a day by default.", LoginIssuer.LoginExample)
            .Fails(Problems.WrongLogin, Problems.AccountSuspended, Problems.MethodDisabled)
            .Fails(Problems.CodeRequired, Problems.WrongCode, Problems.SecondFactorRequired);
        auth.MapGet("/me", (Caller caller, UserStore users, Quotas quotas, CancellationToken ct) =>
                UserRoutes.ShowAsync(caller.UserId, users, quotas, ct)
            )
            .Describe("getMe", "Get your account and its quota")
            .Returns<UserBody>(200, "The account.", UserRoutes.UserExample);
        auth.MapPut("/password", ChangePasswordAsync)
            .Describe("changePassword", "Change the password")
            .Takes<PasswordRequest>("""{"old_password":"secure_password_123","new_password":"another_password_456"}""")
            .Returns(204, "Changed. All logins have ended and the default API key was replaced. Additional API keys stay valid.")
            .Fails(Problems.WrongLogin);
        auth.MapPut("/email", ChangeEmailAsync)
            .Describe("changeEmail", "Change the email address")
            .Takes<EmailRequest>("""{"email":"new@example.com","password":"secure_password_123"}""")
            .Returns(204, "Changed.")
            .Returns(202, "Email domains are restricted: the new address gets a link that confirms the change.")
            .Fails(Problems.WrongLogin, Problems.EmailTaken, Problems.RegistrationClosed, Problems.MethodDisabled);
        auth.MapPost("/close", CloseAsync)
            .Describe("closeAccount", "Delete the account and everything it owns")
            .Note("An account without a password needs the token of a login that is at most 10 minutes old.")
            .Takes<CloseRequest>("""{"password":"secure_password_123"}""")
            .Returns(204, "The account can no longer sign in. Its videos, uploads and streams are deleted in the background.")
            .Fails(Problems.WrongLogin, Problems.Forbidden);
        auth.MapPost("/logout", LogoutAsync)
            .Describe("logout", "End the login of this token")
            .Returns(204, "The token is no longer valid.");
        auth.MapGet("/logins", ListLoginsAsync)
            .Describe("listLogins", "List the account's active logins")
            .Returns<LoginsBody>(200, "The logins, newest first.")
            .WithExample(
                $$"""
                {"logins":[{"id":"{{Example.Key}}","client":"curl/8.5.0","current":true,
                  "created_at":"2025-01-17T09:51:00Z","expires_at":"2025-01-18T09:51:00Z"}]}
                """
            );
        auth.MapDelete("/logins", EndLoginsAsync)
            .Describe("endLogins", "Log out everywhere")
            .Returns(204, "All tokens are invalid now, including the one of this request. API keys stay valid.");
        auth.MapDelete("/logins/{loginId}", EndLoginAsync)
            .Describe("endLogin", "End one login")
            .Returns(204, "Its token is no longer valid.");

        auth.MapLinks();
        auth.MapTotp();
        mapSso(auth);
        routes.MapInvitations();
        routes.MapApiKeys();
        routes.MapUsers();
    }

    private static async Task<IResult> ShowOptionsAsync(
        IOptions<AccountOptions> accounts,
        RegistrationRule registration,
        IOptions<MailOptions> mail,
        IOptions<OidcOptions> oidc,
        IOptions<VideoOptions> videos,
        CancellationToken ct
    ) =>
        PlainJson.Answer(
            new SignInOptionsBody(
                (await registration.GetAsync(ct)).ToString().ToLowerInvariant(),
                accounts.Value.ListDomains(),
                accounts.Value.PasswordLogin,
                mail.Value.IsEnabled,
                !oidc.Value.IsEnabled ? null
                    : oidc.Value.Name is { Length: > 0 } name ? name
                    : new Uri(oidc.Value.Authority).Host,
                videos.Value.DefaultVisibility
            ),
            AccountJson.Default.SignInOptionsBody
        );

    private static async Task<IResult> RegisterAsync(
        AccountRequest request,
        HttpContext http,
        UserStore users,
        IPasswordHasher<User> hasher,
        Credentials credentials,
        PasswordRules rules,
        RegistrationGuard guard,
        MailedLinks mailed,
        IOptions<AccountOptions> options,
        RegistrationRule registration,
        CancellationToken ct
    )
    {
        if (await registration.GetAsync(ct) != RegistrationMode.Open)
        {
            return Problems.RegistrationClosed.ToResult();
        }

        if ((options.Value.PasswordLogin ? options.Value.Refuse(request.Email) : LoginIssuer.PasswordsAreOff) is { } refusal)
        {
            return refusal;
        }

        if (options.Value.HasDomains)
        {
            // The mailbox's reader chooses the password. A stranger's would open the account once that reader has followed the link.
            return await mailed.RequestAsync(http, LinkKind.Registration, request.Email!, null, ct);
        }

        if (rules.Refuse(request.Password, request.Email!) is { } weak)
        {
            return weak;
        }

        if (await guard.RefuseAsync(http, ct) is { } limited)
        {
            return limited;
        }

        return await users.CreateAsync(request.Email!, hasher.HashPassword(null!, request.Password!), Role.User, ct) is { } user
            ? PlainJson.Answer(
                new RegisteredBody(user.Id, user.Email, credentials.DefaultApiKeyOf(user)),
                AccountJson.Default.RegisteredBody,
                statusCode: Status201Created
            )
            : Problems.EmailTaken.ToResult();
    }

    /// <summary>Answers a wrong password and an unknown address identically and in the same time.</summary>
    private static async Task<IResult> LoginAsync(
        LoginRequest request,
        HttpContext http,
        UserStore users,
        PasswordCheck check,
        LoginIssuer issuer,
        IOptions<AccountOptions> options,
        CancellationToken ct
    )
    {
        if (!options.Value.PasswordLogin)
        {
            return LoginIssuer.PasswordsAreOff;
        }

        if (
            request
                is not {
                    Email: { Length: > 0 and <= AddressRules.MaxLength } email,
                    Password: { Length: > 0 and <= PasswordRules.MaxLength } password
                }
            || !email.IsText()
        )
        {
            return Problems.InvalidField.ToResult("email and password are required.");
        }

        var (user, refusal) = await check.FindAsync(email, await users.FindAllAsync(email, ct), password, http.Response, ct);
        return refusal ?? await issuer.BeginAsync(user!, SignInWay.Password, request.Code, http.Request, ct);
    }

    /// <summary>Ends every login, including this one, and invalidates the default key. Other keys stay valid.</summary>
    private static async Task<IResult> ChangePasswordAsync(
        Caller caller,
        PasswordRequest request,
        HttpResponse response,
        UserStore users,
        IPasswordHasher<User> hasher,
        PasswordRules rules,
        PasswordCheck check,
        CancellationToken ct
    )
    {
        if (await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.Unauthorized.ToResult();
        }

        if (rules.Refuse(request.NewPassword, user.Email) is { } refusal)
        {
            return refusal;
        }

        // Read the hash before checking the password, so that a concurrent change makes this one fail.
        var old = await users.FindPasswordHashAsync(user.Id, ct) ?? "";
        if (await check.RefuseAsync(user, request.OldPassword, response, ct) is { } wrong)
        {
            return wrong;
        }

        return await users.ChangePasswordAsync(user.Id, old, hasher.HashPassword(user, request.NewPassword!), ct)
            ? TypedResults.NoContent()
            : Problems.WrongLogin.ToResult();
    }

    private static async Task<IResult> ChangeEmailAsync(
        Caller caller,
        EmailRequest request,
        MailedLinks mailed,
        HttpResponse response,
        UserStore users,
        PasswordCheck check,
        IOptions<AccountOptions> options,
        CancellationToken ct
    )
    {
        if (!EmailAddress.IsValid(request.Email))
        {
            return AddressRules.NoAddress;
        }

        if (await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.Unauthorized.ToResult();
        }

        if (await check.RefuseAsync(user, request.Password, response, ct) is { } wrong)
        {
            return wrong;
        }

        return options.Value.Refuse(request.Email, caller.IsAdmin) is { } refusal ? refusal
            : options.Value.HasDomains ? await mailed.RequestAsync(response.HttpContext, LinkKind.Email, request.Email, user.Id, ct)
            : await users.ChangeEmailAsync(user.Id, request.Email, ct) ? TypedResults.NoContent()
            : Problems.EmailTaken.ToResult();
    }

    /// <summary>Closes the account. It can no longer sign in; its videos, uploads and streams are deleted in the background.</summary>
    private static async Task<IResult> CloseAsync(
        Caller caller,
        CloseRequest request,
        LoginIssuer issuer,
        HttpResponse response,
        UserStore users,
        UserRights rights,
        PasswordCheck check,
        CancellationToken ct
    )
    {
        if (await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.Unauthorized.ToResult();
        }

        var refusal = await users.FindPasswordHashAsync(user.Id, ct) is null
            ? await issuer.RefuseUnlessRecentAsync(caller, ct)
            : await check.RefuseAsync(user, request.Password, response, ct);
        return refusal is not null ? refusal
            : await rights.CloseAsync(user.Id, ct, request.KeepContent == true) ? TypedResults.NoContent()
            : Problems.Forbidden.ToResult("The last admin account cannot be closed. Give another account the admin role first.");
    }

    private static async Task<IResult> LogoutAsync(Caller caller, LoginStore logins, CancellationToken ct)
    {
        if (caller.LoginId is { } id)
        {
            await logins.EndAsync(caller.UserId, id, ct);
        }

        return TypedResults.NoContent();
    }

    private static async Task<IResult> ListLoginsAsync(Caller caller, LoginStore logins, CancellationToken ct) =>
        PlainJson.Answer(
            new LoginsBody([
                .. (await logins.ListAsync(caller.UserId, ct)).Select(login => new LoginRow(
                    login.Id,
                    login.Client,
                    login.Id == caller.LoginId,
                    login.CreatedAt,
                    login.ExpiresAt
                )),
            ]),
            AccountJson.Default.LoginsBody
        );

    /// <summary>Ends all logins of the account, including this one.</summary>
    private static async Task<IResult> EndLoginsAsync(Caller caller, LoginStore logins, CancellationToken ct)
    {
        await logins.EndAsync(caller.UserId, null, ct);
        return TypedResults.NoContent();
    }

    private static async Task<IResult> EndLoginAsync(Caller caller, string loginId, LoginStore logins, CancellationToken ct) =>
        Guid.TryParseExact(loginId, "D", out var id) && await logins.EndAsync(caller.UserId, id, ct) == 1
            ? TypedResults.NoContent()
            : Problems.UnknownLogin.ToResult();
}
