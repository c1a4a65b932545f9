using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Accounts.SecondFactors;

namespace VideoPlatform.Management.Accounts;

/// <summary>Begins a login for a client that has proved its account: by a password, a link or an ID token, and by its code.</summary>
internal sealed class LoginIssuer(UserStore users, LoginStore logins, Quotas quotas, Credentials credentials, SecondFactorCheck factors)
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

    public async Task<IResult> BeginAsync(AccountAdmission admission, HttpRequest request, CancellationToken ct, bool hasPassed = false) =>
        admission.User is { } user ? await IssueAsync(user, SignInWay.Link, hasPassed, request, ct) : Explain(admission.Refusal);

    /// <param name="user">As it was before the proof was checked.</param>
    public async Task<IResult> BeginAsync(User user, SignInWay way, string? code, HttpRequest request, CancellationToken ct)
    {
        var (refusal, hasPassed) =
            string.IsNullOrWhiteSpace(code) || user.IsSuspended
                ? default
                : await factors.VerifyAsync(user.Id, way, code, request.HttpContext.Response, ct);
        return refusal ?? await IssueAsync(user, way, hasPassed, request, ct);
    }

    /// <param name="hasPassed">Whether a code of the second factor was accepted.</param>
    public async Task<IResult> IssueAsync(
        User user,
        SignInWay way,
        bool hasPassed,
        HttpRequest request,
        CancellationToken ct,
        string[]? recoveryCodes = null
    )
    {
        if ((user.IsSuspended ? Problems.AccountSuspended.ToResult() : await DemandAsync()) is { } refusal)
        {
            return refusal;
        }

        var use = await quotas.UseAsync(user.Id, ct);
        var login = await logins.BeginAsync(user.Id, request.Headers.UserAgent.ToString(), credentials.TokenLife, ct);
        // A reset, a suspension or a new second factor during the check has missed this login.
        var isCurrent = (await users.FindAsync(user.Id, ct))?.ApiKeyVersion == user.ApiKeyVersion;
        if ((isCurrent ? await DemandAsync() : Problems.WrongLogin.ToResult()) is { } late)
        {
            await logins.EndAsync(user.Id, login, ct);
            return late;
        }

        return PlainJson.Answer(
            new LoginBody(
                credentials.TokenFor(user, login),
                user.Id,
                user.Email,
                credentials.DefaultApiKeyOf(user),
                use?.Limit ?? 0,
                use?.Used ?? 0,
                recoveryCodes
            ),
            AccountJson.Default.LoginBody
        );

        async Task<IResult?> DemandAsync() => hasPassed ? null : await factors.DemandAsync(user, way, ct);
    }

    /// <summary>Stands in for the password check before a sensitive change. An API key or an old session is not enough.</summary>
    public async Task<IResult?> RefuseUnlessRecentAsync(Caller caller, CancellationToken ct) =>
        caller.LoginId is { } id && await logins.IsYoungerAsync(id, _recent, ct)
            ? null
            : Problems.Forbidden.ToResult(
                $"This needs a login of the last {_recent.TotalMinutes} minutes. Sign out and in, then try again."
            );
}
