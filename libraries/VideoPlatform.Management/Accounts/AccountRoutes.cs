using System.Diagnostics.CodeAnalysis;
using System.Net.Mail;
using Lifecycle.Store.Accounts;
using Lifecycle.Store.Limiting;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Accounts;

/// <summary>Routes of <c>/api/v1/auth</c> (Transcoding API).</summary>
internal static class AccountRoutes
{
    private const string CredentialsExample = """{"email":"user@example.com","password":"secure_password_123"}""";

    /// <summary>RFC 5321 allows a path of 256 characters, including its angle brackets.</summary>
    private const int MaxEmail = 254;

    private static readonly ProblemResult _noAddress = Problems.InvalidField.ToResult(
        $"email must be an address like name@example.com, with at most {MaxEmail} characters."
    );

    public static void MapAccounts(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Accounts", "Accounts, logins and API keys. Admins can manage all accounts.");
        var auth = routes.MapGroup("/api/v1/auth").RequireAuthorization();
        auth.MapPost("/register", RegisterAsync)
            .AllowAnonymous()
            .Describe("register", "Create an account")
            .Takes<AccountRequest>(CredentialsExample)
            .Returns<RegisteredBody>(201, "The account and its API key.")
            .WithExample($$"""{"id":"{{Example.User}}","email":"user@example.com","api_key":"{{ApiKeyRoutes.DefaultKeyExample}}"}""")
            .Fails(Problems.EmailTaken);
        auth.MapPost("/login", LoginAsync)
            .AllowAnonymous()
            .Describe("login", "Log in")
            .Takes<AccountRequest>(CredentialsExample)
            .Returns<LoginBody>(200, "A token, valid for a day by default.")
            .WithExample(
                $$"""
                {"token":"eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.e30.example","user_id":"{{Example.User}}",
                 "email":"user@example.com","api_key":"{{ApiKeyRoutes.DefaultKeyExample}}","quota":100,"used_quota":15}
                """
            )
            .Fails(Problems.WrongLogin);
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
            .Fails(Problems.WrongLogin, Problems.EmailTaken);
        auth.MapPost("/close", CloseAsync)
            .Describe("closeAccount", "Delete the account and everything it owns")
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

        routes.MapApiKeys();
        routes.MapUsers();
    }

    /// <summary>Treats the configured admin's address as taken, so that no one else can register it first.</summary>
    private static async Task<IResult> RegisterAsync(
        AccountRequest request,
        HttpContext http,
        UserStore users,
        IPasswordHasher<User> hasher,
        Credentials credentials,
        PasswordRules rules,
        RegistrationGuard guard,
        IOptions<AccountOptions> options,
        CancellationToken ct
    )
    {
        if (!IsAddress(request.Email))
        {
            return _noAddress;
        }

        if (rules.Refuse(request.Password, request.Email) is { } refusal)
        {
            return refusal;
        }

        if (request.Email.Equals(options.Value.AdminEmail, StringComparison.OrdinalIgnoreCase))
        {
            return Problems.EmailTaken.ToResult();
        }

        if (await guard.RefuseAsync(http, ct) is { } limited)
        {
            return limited;
        }

        return await users.CreateAsync(request.Email, hasher.HashPassword(null!, request.Password!), Role.User, ct) is { } user
            ? PlainJson.Answer(
                new RegisteredBody(user.Id, user.Email, credentials.DefaultApiKeyOf(user)),
                AccountJson.Default.RegisteredBody,
                statusCode: Status201Created
            )
            : Problems.EmailTaken.ToResult();
    }

    /// <summary>Answers a wrong password and an unknown address identically and in the same time.</summary>
    private static async Task<IResult> LoginAsync(
        AccountRequest request,
        HttpContext http,
        UserStore users,
        Credentials credentials,
        PasswordCheck check,
        Quotas quotas,
        LoginStore logins,
        CancellationToken ct
    )
    {
        if (
            request
                is not { Email: { Length: > 0 and <= MaxEmail } email, Password: { Length: > 0 and <= PasswordRules.MaxLength } password }
            || !email.IsText()
        )
        {
            return Problems.InvalidField.ToResult("email and password are required.");
        }

        var user = await users.FindAsync(email, ct);
        if (await check.RefuseAsync(email, user, password, http.Response, ct) is { } wrong)
        {
            return wrong;
        }

        var use = await quotas.UseAsync(user!.Id, ct);
        var login = await logins.BeginAsync(user.Id, http.Request.Headers.UserAgent.ToString(), credentials.TokenLife, ct);
        return PlainJson.Answer(
            new LoginBody(
                credentials.TokenFor(user, login),
                user.Id,
                user.Email,
                credentials.DefaultApiKeyOf(user),
                use?.Limit ?? 0,
                use?.Used ?? 0
            ),
            AccountJson.Default.LoginBody
        );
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
        HttpResponse response,
        UserStore users,
        PasswordCheck check,
        IOptions<AccountOptions> options,
        CancellationToken ct
    )
    {
        if (!IsAddress(request.Email))
        {
            return _noAddress;
        }

        if (await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.Unauthorized.ToResult();
        }

        if (await check.RefuseAsync(user, request.Password, response, ct) is { } wrong)
        {
            return wrong;
        }

        var isAdmins = request.Email.Equals(options.Value.AdminEmail, StringComparison.OrdinalIgnoreCase) && user.Role != Role.Admin;
        return !isAdmins && await users.ChangeEmailAsync(user.Id, request.Email, ct)
            ? TypedResults.NoContent()
            : Problems.EmailTaken.ToResult();
    }

    /// <summary>Closes the account. It can no longer sign in; its videos, uploads and streams are deleted in the background.</summary>
    private static async Task<IResult> CloseAsync(
        Caller caller,
        CloseRequest request,
        HttpResponse response,
        UserStore users,
        PasswordCheck check,
        CancellationToken ct
    )
    {
        if (await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.Unauthorized.ToResult();
        }

        return await check.RefuseAsync(user, request.Password, response, ct) is { } wrong ? wrong
            : await users.CloseAsync(user.Id, ct) ? TypedResults.NoContent()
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

    private static bool IsAddress([NotNullWhen(true)] string? email) =>
        email is { Length: > 0 and <= MaxEmail }
        && email.IsText()
        && MailAddress.TryCreate(email, out var parsed)
        && parsed.Address == email;
}
