using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Playback;

public static class PlaybackDocs
{
    private const string Token = "eyJhbGciOiJFUzI1NiJ9.e30.example";

    private const string PublicKey =
        "-----BEGIN PUBLIC KEY-----\\nMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEexampleexampleexample\\n-----END PUBLIC KEY-----";

    private const string PrivateKey = "-----BEGIN PRIVATE KEY-----\\nMIGHAgEAMBMGByqGSM49exampleexample\\n-----END PRIVATE KEY-----";

    private const string SigningKey = $$"""
        "id":"{{Example.Key}}","name":"shop","algorithm":"ES256","created_at":"2025-01-17T09:51:00Z","public_key":"{{PublicKey}}"
        """;

    public static FeatureDoc Feature { get; } =
        new(
            "Private playback",
            "Tokens for the viewers of private videos, and the keys that sign them. docs/playback.md describes the tokens.",
            [
                new(
                    "POST",
                    "/api/v1/videos/{videoId}/playback-tokens",
                    "createPlaybackToken",
                    "Create a token for a private video",
                    new(
                        201,
                        "The token, and the addresses with it. Players need only the address.",
                        Json<PlaybackTokenBody>(
                            $$"""
                            {"token":"{{Token}}","expires_at":"2025-01-17T11:00:00Z",
                             "playback":{"hls":"http://127.0.0.1:8080/stream/{{Example.Video}}/manifest?token={{Token}}",
                                         "watch":"http://127.0.0.1:8080/watch/{{Example.Video}}?token={{Token}}",
                                         "embed":"http://127.0.0.1:8080/embed/{{Example.Video}}?token={{Token}}"},
                             "poster":"http://127.0.0.1:8080/stream/{{Example.Video}}/poster?token={{Token}}",
                             "storyboard":"http://127.0.0.1:8080/stream/{{Example.Video}}/storyboard.vtt?token={{Token}}"}
                            """
                        )
                    )
                )
                {
                    Description =
                        "The token is valid until it expires or its key is revoked: see the key `playback-tokens` in the list of keys.",
                    IsRequestOptional = true,
                    Request = Json<PlaybackTokenRequest>(
                        """
                        {"expires_in":3600,"max_height":720,"addresses":["203.0.113.0/24"],"referrers":["example.com"],"download":false}
                        """
                    ),
                    Problems = [Problems.InvalidField, Problems.Forbidden],
                },
                new(
                    "POST",
                    "/api/v1/signing-keys",
                    "createSigningKey",
                    "Add a key with which your own server signs playback tokens",
                    new(
                        201,
                        "The key. If the request had no `public_key`, this response alone contains the private key.",
                        Json<SigningKeyBody>($$"""{{{SigningKey}},"private_key":"{{PrivateKey}}"}""")
                    )
                )
                {
                    Request = Json<SigningKeyRequest>("""{"name":"shop"}"""),
                    Problems = [Problems.InvalidField, Problems.TooManySigningKeys],
                },
                new(
                    "GET",
                    "/api/v1/signing-keys",
                    "listSigningKeys",
                    "List the account's signing keys",
                    new(200, "The keys, oldest first.", Json<SigningKeysBody>($$"""{"signing_keys":[{{{SigningKey}}}]}"""))
                ),
                new(
                    "DELETE",
                    "/api/v1/signing-keys/{signingKeyId}",
                    "revokeSigningKey",
                    "Revoke a signing key",
                    new(204, "Revoked. Tokens that it signed stop working within 60 s.")
                ),
            ]
        );
}
