using VideoPlatform.Management.Branding;

namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <summary>Sets an authenticator app up. Nothing is stored before its first code, so an abandoned setup changes nothing.</summary>
internal sealed class AppSetup(
    SecondFactorStore store,
    TotpSecrets secrets,
    Challenges challenges,
    SiteStore site,
    IOptions<AccountOptions> options,
    IOptions<OidcOptions> oidc,
    TimeProvider time
)
{
    public async Task<IResult> BeginAsync(User user, Challenge challenge, CancellationToken ct)
    {
        var secret = Codes.NewSecret();
        var host = Uri.TryCreate(options.Value.PublicUrl, UriKind.Absolute, out var url) ? url.Host : "VideoPlatform";
        var uri = Codes.UriOf(secret, user.Email, (await site.GetAsync(ct)).Name ?? host);
        TotpSetupBody body = new(secret, uri, await challenges.WriteAsync(user, challenge with { Secret = secret }, ct));
        return PlainJson.Answer(body, TotpJson.Default.TotpSetupBody);
    }

    /// <param name="answer">Gets the account, and its recovery codes.</param>
    public async Task<IResult> FinishAsync(
        User user,
        Challenge challenge,
        TotpCodeRequest request,
        Func<User, string[], Task<IResult>> answer,
        CancellationToken ct
    )
    {
        if (Codes.StepOf(challenge.Secret!, request.Code, time.GetUtcNow()) is not { } step)
        {
            return Problems.WrongCode.ToResult();
        }

        var codes = Codes.NewRecoveryCodes();
        NewFactor factor = new(secrets.Encrypt(user.Id, challenge.Secret!), step, codes, challenge.LoginId, request.ReplaceKeys == true)
        {
            DistrustsIdentity = oidc.Value.TrustSecondFactor && options.Value.PasswordLogin,
        };
        return await store.SetUpAsync(user, factor, ct) is { } changed
            ? await answer(changed, codes)
            : Problems.ChallengeExpired.ToResult();
    }
}
