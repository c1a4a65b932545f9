using Lifecycle.Store.Limiting;

namespace VideoPlatform.Management.Accounts;

/// <summary>Begins a login for a client that has proved its account: by a password, a link or an ID token.</summary>
internal sealed class LoginIssuer(UserStore users, LoginStore logins, Quotas quotas, Credentials credentials)
{
    public const string LoginExample = $$"""
        {"token":"eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.e30.example","user_id":"{{Example.User}}",
         "email":"user@example.com","api_key":"{{ApiKeyRoutes.DefaultKeyExample}}","quota":100,"used_quota":15}
        """;

    private static readonly TimeSpan _recent = TimeSpan.FromMinutes(10);

    public static ProblemResult PasswordsAreOff { get; } =
        Problems.MethodDisabled.ToResult("Passwords are turned off. Use single sign-on.");

    public static ProblemResult Explain(AdmissionRefusal refusal) =>
        refusal switch
        {
            AdmissionRefusal.EmailTaken => Problems.EmailTaken.ToResult(),
            AdmissionRefusal.IdentityTaken => Problems.IdentityTaken.ToResult(),
            _ => Problems.UnknownLink.ToResult(),
        };

    public async Task<IResult> BeginAsync(AccountAdmission admission, HttpRequest request, CancellationToken ct) =>
        admission.User is { } user ? await BeginAsync(user, request, ct) : Explain(admission.Refusal);

    /// <param name="user">As it was before the proof was checked.</param>
    public async Task<IResult> BeginAsync(User user, HttpRequest request, CancellationToken ct)
    {
        if (user.IsSuspended)
        {
            return Problems.AccountSuspended.ToResult();
        }

        var use = await quotas.UseAsync(user.Id, ct);
        var login = await logins.BeginAsync(user.Id, request.Headers.UserAgent.ToString(), credentials.TokenLife, ct);
        // A reset or a suspension during the check has raised the version, but has missed this login.
        if ((await users.FindAsync(user.Id, ct))?.ApiKeyVersion != user.ApiKeyVersion)
        {
            await logins.EndAsync(user.Id, login, ct);
            return Problems.WrongLogin.ToResult();
        }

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

    /// <summary>Stands in for the password check before a sensitive change. An API key or an old session is not enough.</summary>
    public async Task<IResult?> RefuseUnlessRecentAsync(Caller caller, CancellationToken ct) =>
        caller.LoginId is { } id && await logins.IsYoungerAsync(id, _recent, ct)
            ? null
            : Problems.Forbidden.ToResult(
                $"This needs a login of the last {_recent.TotalMinutes} minutes. Sign out and in, then try again."
            );
}
