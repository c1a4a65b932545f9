namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    private const string Totp = "/api/v1/auth/totp";

    /// <param name="code">From the authenticator app, or a recovery code.</param>
    public Task<LoginAnswer> LogInWithCodeAsync(string email, string password, string? code, CancellationToken ct = default) =>
        SendAsync<LoginAnswer>(
            new(
                Post,
                "/api/v1/auth/login",
                new
                {
                    email,
                    password,
                    code,
                }
            ),
            ct
        );

    /// <param name="challenge">Of a refused login, or of <see cref="EnrollTotpAsync"/>.</param>
    public Task<LoginAnswer> FinishLoginAsync(string challenge, string code, bool replaceKeys = false, CancellationToken ct = default) =>
        SendAsync<LoginAnswer>(
            new(
                Post,
                $"{Totp}/login",
                new
                {
                    challenge,
                    code,
                    replaceKeys,
                }
            ),
            ct
        );

    /// <param name="challenge">Of a login that was refused because the account must have a second factor.</param>
    public Task<TotpSetup> EnrollTotpAsync(string challenge, CancellationToken ct = default) =>
        SendAsync<TotpSetup>(new(Post, $"{Totp}/enroll", new { challenge }), ct);

    public Task<TotpInfo> GetTotpAsync(CancellationToken ct = default) => SendAsync<TotpInfo>(new(Get, Totp), ct);

    public Task<TotpSetup> BeginTotpAsync(string? password, CancellationToken ct = default) =>
        SendAsync<TotpSetup>(new(Post, Totp, new { password }), ct);

    public Task<RecoveryCodeList> ConfirmTotpAsync(
        string challenge,
        string code,
        bool replaceKeys = false,
        CancellationToken ct = default
    ) =>
        SendAsync<RecoveryCodeList>(
            new(
                Post,
                $"{Totp}/confirm",
                new
                {
                    challenge,
                    code,
                    replaceKeys,
                }
            ),
            ct
        );

    public Task<RecoveryCodeList> ReplaceRecoveryCodesAsync(string? password, CancellationToken ct = default) =>
        SendAsync<RecoveryCodeList>(new(Post, $"{Totp}/recovery-codes", new { password }), ct);

    public Task RemoveTotpAsync(string? password, CancellationToken ct = default) =>
        RunAsync(new(Post, $"{Totp}/remove", new { password }), ct);

    public Task ResetTotpAsync(Guid userId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/users/{userId}/totp"), ct);
}
