using System.Security.Cryptography;
using Lifecycle.Store.Playback;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Playback;

/// <param name="PublicKey">A P-256 key in PEM (SubjectPublicKeyInfo). Without it, the platform makes a pair.</param>
[StrictBody]
public sealed record SigningKeyRequest(string? Name, string? PublicKey);

/// <param name="Id">The value of <c>kid</c> in the header of tokens that the key signs.</param>
/// <param name="PublicKey">PEM.</param>
/// <param name="PrivateKey">PEM (PKCS #8). Only the response that makes the pair contains it.</param>
public sealed record SigningKeyBody(Guid Id, string Name, string Algorithm, string PublicKey, string? PrivateKey, DateTimeOffset CreatedAt)
{
    public static SigningKeyBody Of(SigningKey key, string? privateKey = null) =>
        new(key.Id, key.Name, "ES256", PemEncoding.WriteString(PublicLabel, key.PublicKey), privateKey, key.CreatedAt);

    internal const string PublicLabel = "PUBLIC KEY";
}

public sealed record SigningKeysBody(IReadOnlyList<SigningKeyBody> SigningKeys);

/// <summary>Routes of <c>/api/v1/signing-keys</c>.</summary>
internal static class SigningKeyRoutes
{
    private const string PublicKeyExample =
        "-----BEGIN PUBLIC KEY-----\\nMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEexampleexampleexample\\n-----END PUBLIC KEY-----";

    private const string PrivateKeyExample = "-----BEGIN PRIVATE KEY-----\\nMIGHAgEAMBMGByqGSM49exampleexample\\n-----END PRIVATE KEY-----";

    private const string SigningKeyExample = $$"""
        "id":"{{Example.Key}}","name":"shop","algorithm":"ES256","created_at":"2025-01-17T09:51:00Z","public_key":"{{PublicKeyExample}}"
        """;

    private const int MaxName = 100;

    /// <summary>The object identifier of P-256. Other curves have keys of the same size.</summary>
    private const string P256 = "1.2.840.10045.3.1.7";

    public static void MapSigningKeys(this IEndpointRouteBuilder routes)
    {
        var keys = routes.MapGroup("/api/v1/signing-keys").RequireAuthorization();
        keys.MapPost("/", CreateAsync)
            .Describe("createSigningKey", "Add a key with which your own server signs playback tokens")
            .Takes<SigningKeyRequest>("""{"name":"shop"}""")
            .Returns<SigningKeyBody>(201, "The key. If the request had no `public_key`, this response alone contains the private key.")
            .WithExample($$"""{{{SigningKeyExample}},"private_key":"{{PrivateKeyExample}}"}""")
            .Fails(Problems.TooManySigningKeys);
        keys.MapGet("/", ListAsync)
            .Describe("listSigningKeys", "List the account's signing keys")
            .Returns<SigningKeysBody>(200, "The keys, oldest first.", $$"""{"signing_keys":[{{{SigningKeyExample}}}]}""");
        keys.MapDelete("/{signingKeyId}", RevokeAsync)
            .Describe("revokeSigningKey", "Revoke a signing key")
            .Returns(204, "Revoked. Tokens that it signed stop working within 60 s.");
    }

    private static async Task<IResult> CreateAsync(Caller caller, SigningKeyRequest request, SigningKeyStore keys, CancellationToken ct)
    {
        if (request.Name is not { Length: > 0 and <= MaxName } name || !name.IsText())
        {
            return Problems.InvalidField.ToResult($"name must have 1 to {MaxName} characters.");
        }

        using var pair = request.PublicKey is { } pem ? ReadPublic(pem) : ECDsa.Create(ECCurve.NamedCurves.nistP256);
        if (pair is null)
        {
            return Problems.InvalidField.ToResult("public_key must be a P-256 key in PEM that begins with -----BEGIN PUBLIC KEY-----.");
        }

        return await keys.CreateAsync(caller.UserId, name, pair.ExportSubjectPublicKeyInfo(), ct) is { } key
            ? PlainJson.Answer(
                SigningKeyBody.Of(key, request.PublicKey is null ? pair.ExportPkcs8PrivateKeyPem() : null),
                PlaybackBodyJson.Default.SigningKeyBody,
                statusCode: Status201Created
            )
            : Problems.TooManySigningKeys.ToResult(
                $"An account can have at most {SigningKeyStore.MaxPerUser} signing keys. Delete one first."
            );
    }

    private static async Task<IResult> ListAsync(Caller caller, SigningKeyStore keys, CancellationToken ct) =>
        PlainJson.Answer(
            new SigningKeysBody([.. (await keys.ListAsync(caller.UserId, ct)).Select(key => SigningKeyBody.Of(key))]),
            PlaybackBodyJson.Default.SigningKeysBody
        );

    private static async Task<IResult> RevokeAsync(Caller caller, string signingKeyId, SigningKeyStore keys, CancellationToken ct) =>
        Guid.TryParseExact(signingKeyId, "D", out var id) && await keys.RevokeAsync(caller.UserId, id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownSigningKey.ToResult();

    /// <returns>Null if the text is not exactly one public key on P-256.</returns>
    private static ECDsa? ReadPublic(string pem)
    {
        var key = ECDsa.Create();
        try
        {
            if (PemEncoding.TryFind(pem, out var fields) && pem[fields.Label] == SigningKeyBody.PublicLabel)
            {
                key.ImportSubjectPublicKeyInfo(Convert.FromBase64String(pem[fields.Base64Data]), out _);
                if (key.ExportParameters(includePrivateParameters: false).Curve is { IsNamed: true, Oid.Value: P256 })
                {
                    return key;
                }
            }
        }
        catch (Exception exception) when (exception is CryptographicException or PlatformNotSupportedException)
        {
            // No key, none for ECDSA, or one on an unknown curve.
        }

        key.Dispose();
        return null;
    }
}
