using System.Diagnostics.CodeAnalysis;
using System.Net.Mail;
using Lifecycle.Store.Accounts;
using Lifecycle.Store.Limiting;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Accounts;

public sealed record AccountRequest(string? Email, string? Password);

public sealed record RegisteredBody(Guid Id, string Email, string ApiKey);

/// <param name="Quota">Videos allowed per day; 0 means no quota.</param>
/// <param name="UsedQuota">Videos used today.</param>
public sealed record LoginBody(string Token, Guid UserId, string Email, string ApiKey, int Quota, long UsedQuota);

public sealed record PasswordRequest(string? OldPassword, string? NewPassword);

public sealed record EmailRequest(string? Email, string? Password);

public sealed record CloseRequest(string? Password);

/// <param name="Current">Whether this login made the request.</param>
public sealed record LoginRow(Guid Id, string Client, bool Current, DateTimeOffset CreatedAt, DateTimeOffset ExpiresAt);

public sealed record LoginsBody(IReadOnlyList<LoginRow> Logins);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AccountRequest))]
[JsonSerializable(typeof(RegisteredBody))]
[JsonSerializable(typeof(LoginBody))]
[JsonSerializable(typeof(PasswordRequest))]
[JsonSerializable(typeof(EmailRequest))]
[JsonSerializable(typeof(CloseRequest))]
[JsonSerializable(typeof(LoginsBody))]
[JsonSerializable(typeof(ApiKeyRequest))]
[JsonSerializable(typeof(ApiKeyBody))]
[JsonSerializable(typeof(ApiKeysBody))]
[JsonSerializable(typeof(DefaultApiKeyBody))]
[JsonSerializable(typeof(UserBody))]
[JsonSerializable(typeof(UsersBody))]
[JsonSerializable(typeof(UserChangeRequest))]
public sealed partial class AccountJson : JsonSerializerContext;

/// <summary>Routes of <c>/api/v1/auth</c> (Transcoding API).</summary>
public static class AccountRoutes
{
    /// <summary>RFC 5321 allows a path of 256 characters, including its angle brackets.</summary>
    private const int MaxEmail = 254;

    private static readonly ProblemResult _noAddress = Problems.InvalidField.ToResult(
        $"email must be an address like name@example.com, with at most {MaxEmail} characters."
    );

    public static void MapAccounts(this IEndpointRouteBuilder routes)
    {
        var auth = routes.MapGroup("/api/v1/auth").RequireAuthorization();
        auth.MapPost("/register", RegisterAsync).AllowAnonymous();
        auth.MapPost("/login", LoginAsync).AllowAnonymous();
        auth.MapGet("/me", (Caller caller, UserStore users, Quotas quotas, CancellationToken ct) =>
            UserRoutes.ShowAsync(caller.UserId, users, quotas, ct)
        );
        auth.MapPut("/password", ChangePasswordAsync);
        auth.MapPut("/email", ChangeEmailAsync);
        auth.MapPost("/close", CloseAsync);
        auth.MapPost("/logout", LogoutAsync);
        auth.MapGet("/logins", ListLoginsAsync);
        auth.MapDelete("/logins", EndLoginsAsync);
        auth.MapDelete("/logins/{loginId}", EndLoginAsync);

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
