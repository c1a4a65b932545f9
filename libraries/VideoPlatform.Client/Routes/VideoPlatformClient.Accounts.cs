namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<SignInOptions> GetSignInOptionsAsync(CancellationToken ct = default) =>
        SendAsync<SignInOptions>(new(Get, "/api/v1/auth/options"), ct);

    public Task RegisterAsync(string email, string password, CancellationToken ct = default) =>
        RunAsync(new(Post, "/api/v1/auth/register", new { email, password }), ct);

    public Task<LoginAnswer> LogInAsync(string email, string password, CancellationToken ct = default) =>
        SendAsync<LoginAnswer>(new(Post, "/api/v1/auth/login", new { email, password }), ct);

    public Task LogOutAsync(CancellationToken ct = default) => RunAsync(new(Post, "/api/v1/auth/logout"), ct);

    public Task<Account> GetAccountAsync(CancellationToken ct = default) => SendAsync<Account>(new(Get, "/api/v1/auth/me"), ct);

    public Task<ProfileInfo> GetProfileAsync(CancellationToken ct = default) => SendAsync<ProfileInfo>(new(Get, "/api/v1/profile"), ct);

    public Task<ProfileInfo> SetProfileAsync(ProfileInfo profile, CancellationToken ct = default) =>
        SendAsync<ProfileInfo>(new(Put, "/api/v1/profile", profile), ct);

    public Task<LanguageChoice> GetLanguageAsync(CancellationToken ct = default) =>
        SendAsync<LanguageChoice>(new(Get, LanguageChoice.Path), ct);

    public Task<LanguageChoice> SetLanguageAsync(LanguageChoice choice, CancellationToken ct = default) =>
        SendAsync<LanguageChoice>(new(Put, LanguageChoice.Path, choice), ct);

    public Task<UsageInfo> GetUsageAsync(string? owner = null, string? after = null, CancellationToken ct = default) =>
        SendAsync<UsageInfo>(new(Get, WithQuery("/api/v1/usage", new { owner, after })), ct);

    public Task<ApiKeyInfo> CreateApiKeyAsync(string name, CancellationToken ct = default) =>
        SendAsync<ApiKeyInfo>(new(Post, "/api/v1/api-keys", new { name }), ct);

    public Task<IReadOnlyList<ApiKeyInfo>> ListApiKeysAsync(CancellationToken ct = default) =>
        ListAsync<ApiKeyInfo>(new(Get, "/api/v1/api-keys"), "api_keys", ct);

    public Task RevokeApiKeyAsync(Guid keyId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/api-keys/{keyId}"), ct);

    public Task<DefaultApiKey> RotateDefaultApiKeyAsync(CancellationToken ct = default) =>
        SendAsync<DefaultApiKey>(new(Post, "/api/v1/api-keys/default/rotate"), ct);

    public Task<SigningKeyInfo> CreateSigningKeyAsync(string name, string? publicKey = null, CancellationToken ct = default) =>
        SendAsync<SigningKeyInfo>(new(Post, "/api/v1/signing-keys", new { name, publicKey }), ct);

    public Task<IReadOnlyList<SigningKeyInfo>> ListSigningKeysAsync(CancellationToken ct = default) =>
        ListAsync<SigningKeyInfo>(new(Get, "/api/v1/signing-keys"), "signing_keys", ct);

    public Task RevokeSigningKeyAsync(string keyId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/signing-keys/{Segment(keyId)}"), ct);
}
