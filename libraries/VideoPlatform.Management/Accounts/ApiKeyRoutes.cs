using Lifecycle.Store.Accounts;

namespace VideoPlatform.Management.Accounts;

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
    private const int MaxName = 100;

    public static void MapApiKeys(this IEndpointRouteBuilder routes)
    {
        var keys = routes.MapGroup("/api/v1/api-keys").RequireAuthorization();
        keys.MapPost("/", CreateAsync);
        keys.MapGet("/", ListAsync);
        keys.MapDelete("/{keyId}", RevokeAsync);
        keys.MapPost("/default/rotate", RotateAsync);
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
