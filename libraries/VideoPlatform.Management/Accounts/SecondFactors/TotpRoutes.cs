namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <summary>Routes of <c>/api/v1/auth/totp</c>, and an admin's reset.</summary>
internal static class TotpRoutes
{
    private const string ChallengeExample = $$"""
        "challenge":"0194720e8c107b5e9d3a2f6b1c0e4a71.{{LinkRoutes.TokenExample}}"
        """;

    private const string SetupExample = $$"""
        {"secret":"EXAMPLEEXAMPLE22","uri":"otpauth://totp/School:user%40example.com?secret=EXAMPLEEXAMPLE22&issuer=School",
         {{ChallengeExample}}}
        """;

    private const string PasswordExample = """{"password":"secure_password_123"}""";
    private const string CodeExample = $$"""{{{ChallengeExample}},"code":"123456"}""";
    private const string CodesExample = """{"recovery_codes":["4k7d-09xq-mm2e-7bfa","t3c8-wz1h-6npd-r5ky"]}""";
    private const string NeedsLogin = "Needs a login's token: an API key can be older than the second factor.";

    public static IServiceCollection AddSecondFactors(this IServiceCollection services)
    {
        services.AddSingleton<SecondFactorStore>().AddSingleton<TotpSecrets>().AddSingleton<Challenges>().AddSingleton<AppSetup>();
        services.AddSingleton<SecondFactorCheck>().AddSingleton<OwnerCheck>().AddSingleton<SecondFactorMailer>();
        return services
            .AddHostedService(provider => provider.GetRequiredService<SecondFactorMailer>())
            .AddPeriodicService<SecondFactorMailer>("cleanup of unsent mails", TimeSpan.FromHours(1), (mailer, ct) =>
                mailer.DeleteOldAsync(ct)
            )
            .AddPeriodicService<TotpSecrets>("renewal of second factors", TimeSpan.FromMinutes(1), (secrets, ct) =>
                secrets.RenewAllAsync(ct)
            );
    }

    public static void MapTotp(this RouteGroupBuilder auth)
    {
        var totp = auth.MapGroup("/totp");
        totp.MapGet("/", ShowAsync)
            .Describe("getTotp", "Get whether the account has a second factor")
            .Returns<TotpBody>(200, "Its state.", """{"enabled":true,"required":false,"recovery_codes_left":9}""");
        totp.MapPost("/", BeginAsync)
            .Describe("beginTotp", "Begin to set up an authenticator app")
            .Note(NeedsLogin)
            .Takes<TotpPasswordRequest>(PasswordExample)
            .Returns<TotpSetupBody>(200, "The app's secret. Nothing changes before `confirmTotp`.", SetupExample)
            .Fails(Problems.WrongLogin, Problems.Forbidden);
        totp.MapPost("/confirm", ConfirmAsync)
            .Describe("confirmTotp", "Finish the setup with the app's first code")
            .Note("Needs the login that has begun it. The account's other logins and its mailed links end. An earlier app is replaced.")
            .Takes<TotpCodeRequest>(CodeExample)
            .Returns<RecoveryCodesBody>(200, "Logins now need a code.", CodesExample)
            .Fails(Problems.WrongCode, Problems.ChallengeExpired);
        totp.MapPost("/recovery-codes", ReplaceCodesAsync)
            .Describe("replaceRecoveryCodes", "Replace the recovery codes")
            .Note(NeedsLogin)
            .Takes<TotpPasswordRequest>(PasswordExample)
            .Returns<RecoveryCodesBody>(200, "Ten new codes.", CodesExample)
            .Fails(Problems.WrongLogin, Problems.Forbidden);
        totp.MapPost("/remove", RemoveAsync)
            .Describe("removeTotp", "Remove the second factor")
            .Note(NeedsLogin)
            .Takes<TotpPasswordRequest>(PasswordExample)
            .Returns(204, "The account has none.")
            .Fails(Problems.WrongLogin, Problems.Forbidden, Problems.SecondFactorRequired);
        totp.MapPost("/enroll", EnrollAsync)
            .AllowAnonymous()
            .Describe("enrollTotp", "Begin the setup that a refused login requires")
            .Note("Takes the `challenge` of the problem `second-factor-required`. Continue with `loginWithCode`.")
            .Takes<ChallengeRequest>($"{{{ChallengeExample}}}")
            .Returns<TotpSetupBody>(200, "The app's secret.", SetupExample)
            .Fails(Problems.ChallengeExpired);
        totp.MapPost("/login", LoginAsync)
            .AllowAnonymous()
            .Describe("loginWithCode", "Finish a login with a code")
            .Note("Takes the `challenge` of the problem `code-required` or of `enrollTotp`, for 15 minutes. A code works once.")
            .Note("After ten wrong codes the account gets one try an hour. Passwords, links, single sign-on and launches count apart.")
            .Takes<TotpCodeRequest>(CodeExample)
            .Returns<LoginBody>(200, "A login.", LoginIssuer.LoginExample)
            .Fails(Problems.CodeRequired, Problems.WrongCode, Problems.ChallengeExpired, Problems.SecondFactorRequired);
    }

    public static void MapTotpReset(this RouteGroupBuilder users) =>
        users
            .MapDelete("/{userId}/totp", ResetAsync)
            .Describe("resetTotp", "Reset another account's second factor")
            .Returns(204, "The account has none. If it had one, its logins have ended, and it gets a mail.");

    private static async Task<IResult> ShowAsync(
        Caller caller,
        UserStore users,
        SecondFactorStore store,
        SecondFactorCheck check,
        CancellationToken ct
    )
    {
        var (user, factor) = (await users.FindAsync(caller.UserId, ct), await store.FindAsync(caller.UserId, ct));
        TotpBody body = new(factor is not null, user is not null && check.IsRequiredOf(user), factor?.RecoveryCodesLeft ?? 0);
        return PlainJson.Answer(body, TotpJson.Default.TotpBody);
    }

    private static Task<IResult> BeginAsync(
        TotpPasswordRequest request,
        HttpContext http,
        Caller caller,
        OwnerCheck owner,
        AppSetup setup
    ) =>
        owner.ThenAsync(caller, request.Password, http, user =>
            setup.BeginAsync(user, new(SignInWay.Password, LoginId: caller.LoginId), http.RequestAborted)
        );

    private static async Task<IResult> ConfirmAsync(
        TotpCodeRequest request,
        Caller caller,
        Challenges challenges,
        AppSetup setup,
        CancellationToken ct
    ) =>
        await challenges.ReadAsync(request.Challenge, ct) is (var user, { LoginId: { } login } challenge) && login == caller.LoginId
            ? await setup.FinishAsync(user, challenge, request, (_, codes) => Task.FromResult(Show(codes)), ct)
            : Problems.ChallengeExpired.ToResult();

    private static Task<IResult> ReplaceCodesAsync(
        TotpPasswordRequest request,
        HttpContext http,
        Caller caller,
        OwnerCheck owner,
        SecondFactorStore store
    ) =>
        owner.ThenAsync(caller, request.Password, http, async user =>
            Codes.NewRecoveryCodes() is var codes && await store.ReplaceRecoveryCodesAsync(user.Id, codes, http.RequestAborted)
                ? Show(codes)
                : Problems.Forbidden.ToResult("Set up an authenticator app first.")
        );

    private static Task<IResult> RemoveAsync(
        TotpPasswordRequest request,
        HttpContext http,
        Caller caller,
        OwnerCheck owner,
        SecondFactorCheck check,
        SecondFactorStore store
    ) => owner.ThenAsync(caller, request.Password, http, async user =>
        {
            if (check.IsRequiredOf(user))
            {
                return Problems.SecondFactorRequired.ToResult();
            }

            await store.RemoveAsync(user.Id, SecondFactorStore.Removed, http.RequestAborted);
            return TypedResults.NoContent();
        });

    private static async Task<IResult> EnrollAsync(
        ChallengeRequest request,
        Challenges challenges,
        SecondFactorStore store,
        AppSetup setup,
        CancellationToken ct
    ) =>
        await challenges.ReadAsync(request.Challenge, ct) is (var user, { Secret: null } challenge)
        && await store.FindAsync(user.Id, ct) is null
            ? await setup.BeginAsync(user, challenge, ct)
            : Problems.ChallengeExpired.ToResult();

    private static async Task<IResult> LoginAsync(
        TotpCodeRequest request,
        HttpRequest http,
        Challenges challenges,
        AppSetup setup,
        LoginIssuer issuer,
        CancellationToken ct
    ) =>
        await challenges.ReadAsync(request.Challenge, ct) switch
        {
            (var user, { Secret: null } challenge) => await issuer.BeginAsync(user, challenge.Way, request.Code, http, ct),
            (var user, { LoginId: null } challenge) => await setup.FinishAsync(
                user,
                challenge,
                request,
                (changed, codes) => issuer.IssueAsync(changed, challenge.Way, hasPassed: true, http, ct, codes),
                ct
            ),
            _ => Problems.ChallengeExpired.ToResult(),
        };

    private static async Task<IResult> ResetAsync(
        string userId,
        Caller caller,
        UserStore users,
        SecondFactorStore store,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(userId, "D", out var id) || await users.FindAsync(id, ct) is null)
        {
            return Problems.UnknownUser.ToResult();
        }

        if (id == caller.UserId || caller.LoginId is null)
        {
            return Problems.Forbidden.ToResult("This needs another admin's login. An API key is not enough.");
        }

        await store.RemoveAsync(id, SecondFactorStore.Reset, ct);
        return TypedResults.NoContent();
    }

    private static IResult Show(string[] codes) => PlainJson.Answer(new RecoveryCodesBody(codes), TotpJson.Default.RecoveryCodesBody);
}
