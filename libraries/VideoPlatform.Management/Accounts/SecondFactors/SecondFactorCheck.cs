using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Accounts.SecondFactors;

internal sealed class TotpSecrets(LifecycleDatabase database, IOptions<AccountOptions> options)
    : SecretCipher(options.Value.KeysFor("totp-secret"))
{
    public Task RenewAllAsync(CancellationToken ct) => RenewAsync(database.Source, "second_factors", "user_id", "secret", ct);
}

/// <summary>Decides whether a sign-in needs a code, and checks it (ADR 91).</summary>
internal sealed class SecondFactorCheck(
    SecondFactorStore store,
    TotpSecrets secrets,
    Challenges challenges,
    GuessLimit guesses,
    IOptions<AccountOptions> accounts,
    IOptions<OidcOptions> oidc,
    TimeProvider time
)
{
    /// <summary>Three codes of a million are right at any time, so a month of guessing succeeds once in about 460.</summary>
    private static readonly RateLimit _guesses = new("code", 1.0 / TimeSpan.SecondsPerHour, 10);

    public bool IsRequiredOf(User user) =>
        accounts.Value.RequireSecondFactor is SecondFactorRule.Everyone
        || (accounts.Value.RequireSecondFactor, user.Role) is (SecondFactorRule.Admins, Role.Admin);

    /// <returns>The refusal with which a sign-in continues, or null if it needs no second factor.</returns>
    public async Task<IResult?> DemandAsync(User user, SignInWay way, CancellationToken ct)
    {
        var problem =
            way == SignInWay.Provider && oidc.Value.TrustSecondFactor ? null
            : await store.FindAsync(user.Id, ct) is not null ? Problems.CodeRequired
            : IsRequiredOf(user) ? Problems.SecondFactorRequired
            : null;
        return problem is null ? null : new ProblemResult(problem, challenge: await challenges.WriteAsync(user, new(way), ct));
    }

    /// <summary>Uses a code up. Call it only after the first factor, so that strangers cannot use up the guesses.</summary>
    /// <returns>Neither a refusal nor a pass if the account has no second factor.</returns>
    public async Task<(IResult? Refusal, bool HasPassed)> VerifyAsync(
        Guid userId,
        SignInWay way,
        string? code,
        HttpResponse response,
        CancellationToken ct
    )
    {
        if (await store.FindAsync(userId, ct) is not { } factor)
        {
            return (null, false);
        }

        if (string.IsNullOrWhiteSpace(code))
        {
            return (Problems.CodeRequired.ToResult(), false);
        }

        // The guesses of an intruder who knew an earlier password no longer count.
        var bucket = $"code {way} {factor.Id} {await challenges.PasswordStampAsync(userId, ct)}";
        var refusal = await guesses.CheckAsync(bucket, _guesses, UseCodeAsync, Problems.WrongCode, response, ct);
        return (refusal, refusal is null);

        Task<bool> UseCodeAsync() =>
            secrets.Decrypt(userId, factor.Secret) is { } secret && Codes.StepOf(secret, code, time.GetUtcNow()) is { } step
                ? store.UseStepAsync(factor, step, ct)
                : store.UseRecoveryCodeAsync(userId, code, ct);
    }
}
