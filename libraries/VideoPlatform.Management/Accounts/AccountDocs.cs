using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Accounts;

public static class AccountDocs
{
    private const string Credentials = """{"email":"user@example.com","password":"secure_password_123"}""";

    private const string User = $$"""
        {"id":"{{Example.User}}","email":"user@example.com","role":"user","tier":"default","created_at":"2025-01-17T09:50:00Z",
         "quota":100,"used_quota":15,"quota_resets_at":"2025-01-18T00:00:00Z"}
        """;

    private const string ApiKey = $$"""
        "id":"{{Example.Key}}","name":"render farm","shown":"vps_k3Jd","created_at":"2025-01-17T09:51:00Z"
        """;

    private const string NewApiKey = $$"""{{{ApiKey}},"key":"vps_k3JdExampleExampleExampleExampleExampleExam"}""";

    private const string DefaultKey = "vpk.0194720e8c107b5e9d3a2f6b1c0e4a71.1.ExampleExampleExample";

    public static FeatureDoc Feature { get; } =
        new(
            "Accounts",
            "Accounts, logins and API keys. Admins can manage all accounts.",
            [
                new(
                    "POST",
                    "/api/v1/auth/register",
                    "register",
                    "Create an account",
                    new(
                        201,
                        "The account and its API key.",
                        Json<RegisteredBody>($$"""{"id":"{{Example.User}}","email":"user@example.com","api_key":"{{DefaultKey}}"}""")
                    )
                )
                {
                    Access = Access.Open,
                    Request = Json<AccountRequest>(Credentials),
                    Problems = [Problems.InvalidField, Problems.EmailTaken],
                },
                new(
                    "POST",
                    "/api/v1/auth/login",
                    "login",
                    "Log in",
                    new(
                        200,
                        "A token, valid for a day by default.",
                        Json<LoginBody>(
                            $$"""
                            {"token":"eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.e30.example","user_id":"{{Example.User}}",
                             "email":"user@example.com","api_key":"{{DefaultKey}}","quota":100,"used_quota":15}
                            """
                        )
                    )
                )
                {
                    Access = Access.Open,
                    Request = Json<AccountRequest>(Credentials),
                    Problems = [Problems.InvalidField, Problems.WrongLogin],
                },
                new("GET", "/api/v1/auth/me", "getMe", "Get your account and its quota", new(200, "The account.", Json<UserBody>(User))),
                new(
                    "PUT",
                    "/api/v1/auth/password",
                    "changePassword",
                    "Change the password",
                    new(204, "Changed. All logins have ended and the default API key was replaced. Additional API keys stay valid.")
                )
                {
                    Request = Json<PasswordRequest>("""{"old_password":"secure_password_123","new_password":"another_password_456"}"""),
                    Problems = [Problems.InvalidField, Problems.WrongLogin],
                },
                new("PUT", "/api/v1/auth/email", "changeEmail", "Change the email address", new(204, "Changed."))
                {
                    Request = Json<EmailRequest>("""{"email":"new@example.com","password":"secure_password_123"}"""),
                    Problems = [Problems.InvalidField, Problems.WrongLogin, Problems.EmailTaken],
                },
                new(
                    "POST",
                    "/api/v1/auth/close",
                    "closeAccount",
                    "Delete the account and everything it owns",
                    new(204, "The account can no longer sign in. Its videos, uploads and streams are deleted in the background.")
                )
                {
                    Request = Json<CloseRequest>("""{"password":"secure_password_123"}"""),
                    Problems = [Problems.InvalidField, Problems.WrongLogin, Problems.Forbidden],
                },
                new("POST", "/api/v1/auth/logout", "logout", "End the login of this token", new(204, "The token is no longer valid.")),
                new(
                    "GET",
                    "/api/v1/auth/logins",
                    "listLogins",
                    "List the account's active logins",
                    new(
                        200,
                        "The logins, newest first.",
                        Json<LoginsBody>(
                            $$"""
                            {"logins":[{"id":"{{Example.Key}}","client":"curl/8.5.0","current":true,
                              "created_at":"2025-01-17T09:51:00Z","expires_at":"2025-01-18T09:51:00Z"}]}
                            """
                        )
                    )
                ),
                new(
                    "DELETE",
                    "/api/v1/auth/logins",
                    "endLogins",
                    "Log out everywhere",
                    new(204, "All tokens are invalid now, including the one of this request. API keys stay valid.")
                ),
                new("DELETE", "/api/v1/auth/logins/{loginId}", "endLogin", "End one login", new(204, "Its token is no longer valid.")),
                new(
                    "POST",
                    "/api/v1/api-keys",
                    "createApiKey",
                    "Create an additional API key",
                    new(201, "The key. Only this response contains it.", Json<ApiKeyBody>(NewApiKey))
                )
                {
                    Request = Json<ApiKeyRequest>("""{"name":"render farm"}"""),
                    Problems = [Problems.InvalidField, Problems.TooManyKeys],
                },
                new(
                    "GET",
                    "/api/v1/api-keys",
                    "listApiKeys",
                    "List the additional API keys",
                    new(
                        200,
                        "The keys, each with only its first characters.",
                        Json<ApiKeysBody>($$"""{"api_keys":[{{{ApiKey}},"last_used_at":"2025-01-17T10:00:00Z"}]}""")
                    )
                ),
                new("DELETE", "/api/v1/api-keys/{keyId}", "revokeApiKey", "Revoke an API key", new(204, "Revoked, on every replica.")),
                new(
                    "POST",
                    "/api/v1/api-keys/default/rotate",
                    "rotateDefaultApiKey",
                    "Replace the default API key",
                    new(200, "The new key. The old one is no longer valid.", Json<DefaultApiKeyBody>($$"""{"api_key":"{{DefaultKey}}"}"""))
                ),
                new(
                    "GET",
                    "/api/v1/users",
                    "listUsers",
                    "List all accounts",
                    new(
                        200,
                        "A page of accounts.",
                        Json<UsersBody>(
                            $$"""
                            {"users":[{"id":"{{Example.User}}","email":"user@example.com","role":"user","tier":"default",
                              "daily_quota":500,"created_at":"2025-01-17T09:50:00Z"}],{{Example.Next}}}
                            """
                        )
                    )
                )
                {
                    Access = Access.Admin,
                    Parameters = Parameters.Paging,
                    Problems = [Problems.InvalidField],
                },
                new(
                    "GET",
                    "/api/v1/users/{userId}",
                    "getUser",
                    "Get an account and its quota",
                    new(200, "The account.", Json<UserBody>(User))
                )
                {
                    Access = Access.Admin,
                },
                new(
                    "PATCH",
                    "/api/v1/users/{userId}",
                    "changeUser",
                    "Change an account's role, tier or quota",
                    new(200, "The updated account.", Json<UserBody>(User))
                )
                {
                    Access = Access.Admin,
                    Description =
                        "Absent fields stay unchanged. "
                        + "`daily_quota` is a number of videos per day: 0 means no quota, null the default quota.",
                    Request = Json<UserChangeRequest>("""{"role":"user","tier":"default","daily_quota":500}"""),
                    Problems = [Problems.InvalidField],
                },
            ]
        );
}
