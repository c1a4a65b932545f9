using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Accounts;

[StrictBody]
public sealed record ApiKeyRequest(string? Name);

/// <param name="Key">The whole key. Only the response that creates the key contains it.</param>
public sealed record ApiKeyBody(
    Guid Id,
    string Name,
    string Shown,
    DateTimeOffset CreatedAt,
    DateTimeOffset? LastUsedAt,
    string? Key = null
)
{
    public static ApiKeyBody Of(ApiKey key, string? secret = null) =>
        new(key.Id, key.Name, key.Shown, key.CreatedAt, key.LastUsedAt, secret);
}

public sealed record ApiKeysBody(IReadOnlyList<ApiKeyBody> ApiKeys);

public sealed record DefaultApiKeyBody(string ApiKey);

/// <summary>Routes of <c>/api/v1/api-keys</c> (Transcoding API).</summary>
internal static class ApiKeyRoutes
{
    private const string ApiKeyExample = $$"""
        "id":"{{Example.Key}}","name":"render farm","shown":"vps_k3Jd","created_at":"2025-01-17T09:51:00Z"
        """;

    private const string NewApiKeyExample = $$"""{{{ApiKeyExample}},"key":"vps_k3JdExampleExampleExampleExampleExampleExam"}""";

    internal const string DefaultKeyExample = "vpk.0194720e8c107b5e9d3a2f6b1c0e4a71.1.ExampleExampleExample";

    private const int MaxName = 100;

    public static void MapApiKeys(this IEndpointRouteBuilder routes)
    {
        var keys = routes.MapGroup("/api/v1/api-keys").RequireAuthorization().AllowViewers();
        keys.MapPost("/", CreateAsync)
            .Describe("createApiKey", "Create an additional API key")
            .Takes<ApiKeyRequest>("""{"name":"render farm"}""")
            .Returns<ApiKeyBody>(201, "The key. Only this response contains it.", NewApiKeyExample)
            .Fails(Problems.TooManyKeys);
        keys.MapGet("/", ListAsync)
            .Describe("listApiKeys", "List the additional API keys")
            .Returns<ApiKeysBody>(200, "The keys, each with only its first characters.")
            .WithExample($$"""{"api_keys":[{{{ApiKeyExample}},"last_used_at":"2025-01-17T10:00:00Z"}]}""");
        keys.MapDelete("/{keyId}", RevokeAsync).Describe("revokeApiKey", "Revoke an API key").Returns(204, "Revoked, on every replica.");
        keys.MapPost("/default/rotate", RotateAsync)
            .Describe("rotateDefaultApiKey", "Replace the default API key")
            .Returns<DefaultApiKeyBody>(200, "The new key. The old one is no longer valid.", $$"""{"api_key":"{{DefaultKeyExample}}"}""");
    }

    private static async Task<IResult> CreateAsync(Caller caller, ApiKeyRequest request, ApiKeyStore keys, CancellationToken ct)
    {
        if (request.Name is not { Length: > 0 and <= MaxName } name || !name.IsText())
        {
            return Problems.InvalidField.ToResult($"name must have 1 to {MaxName} characters.");
        }

        var (secret, hash, shown) = Credentials.NewApiKey();
        return await keys.CreateAsync(caller.UserId, name, hash, shown, ct) is { } key
            ? PlainJson.Answer(ApiKeyBody.Of(key, secret), AccountJson.Default.ApiKeyBody, statusCode: Status201Created)
            : Problems.TooManyKeys.ToResult($"An account can have at most {ApiKeyStore.MaxPerUser} API keys. Revoke one first.");
    }

    private static async Task<IResult> ListAsync(Caller caller, ApiKeyStore keys, CancellationToken ct) =>
        PlainJson.Answer(
            new ApiKeysBody([.. (await keys.ListAsync(caller.UserId, ct)).Select(key => ApiKeyBody.Of(key))]),
            AccountJson.Default.ApiKeysBody
        );

    private static async Task<IResult> RevokeAsync(Caller caller, string keyId, ApiKeyStore keys, CancellationToken ct) =>
        Guid.TryParseExact(keyId, "D", out var id) && await keys.RevokeAsync(caller.UserId, id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownApiKey.ToResult();

    private static async Task<IResult> RotateAsync(Caller caller, UserStore users, Credentials credentials, CancellationToken ct) =>
        await users.RotateApiKeyAsync(caller.UserId, ct) is { } user
            ? PlainJson.Answer(new DefaultApiKeyBody(credentials.DefaultApiKeyOf(user)), AccountJson.Default.DefaultApiKeyBody)
            : Problems.Unauthorized.ToResult();
}
