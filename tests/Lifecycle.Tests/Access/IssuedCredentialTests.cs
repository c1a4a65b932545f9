using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Lifecycle.Tests.Access;

/// <summary>Lists every way to get a login or a key. Before you add one, make sure that it respects a second factor.</summary>
public sealed partial class IssuedCredentialTests
{
    private const string ByIssuer = "LoginIssuer demands the code";
    private const string ByCredential = "needs a login or a key already";

    private static readonly string[] _secretFields =
    [
        "token",
        "api_key",
        "key",
        "private_key",
        "session",
        "secret",
        "code",
        "recovery_codes",
    ];

    private static readonly Dictionary<string, string> _operations = new()
    {
        ["login"] = ByIssuer,
        ["loginWithCode"] = ByIssuer,
        ["loginWithSso"] = $"{ByIssuer}, unless the operator trusts the provider",
        ["join"] = ByIssuer,
        ["joinWithOffer"] = ByIssuer,
        ["resetPassword"] = "checks the code before it changes anything",
        ["register"] = "the key is that of the new account, which has nothing yet",
        ["enrollTotp"] = "only for an account without a second factor",
        ["launchLti"] = "is no login, and acts for the account only after sendLtiCode",
        ["createLtiUploadToken"] = "needs a launch that has given the code",
        ["beginTotp"] = "needs a login and the password",
        ["confirmTotp"] = "needs the same login",
        ["replaceRecoveryCodes"] = "needs a login and the password",
        ["createApiKey"] = ByCredential,
        ["rotateDefaultApiKey"] = ByCredential,
        ["createLtiCode"] = ByCredential,
        ["createSigningKey"] = ByCredential,
        ["createUploadToken"] = ByCredential,
        ["createPlaybackToken"] = ByCredential,
        ["createLivePlaybackToken"] = ByCredential,
        ["getSharedChannel"] = ByCredential,
        ["createWebhook"] = ByCredential,
        ["getWebhook"] = ByCredential,
        ["changeWebhook"] = ByCredential,
        ["replaceWebhook"] = ByCredential,
    };

    private static readonly string[] _makers =
    [
        "AccountRoutes.cs: .DefaultApiKeyOf(",
        "AccountRoutes.cs: issuer.BeginAsync(",
        "ApiKeyRoutes.cs: .DefaultApiKeyOf(",
        "ApiKeyRoutes.cs: .NewApiKey(",
        "ApiKeyStore.cs: into api_keys",
        "LinkRoutes.cs: issuer.BeginAsync(",
        "LinkRoutes.cs: issuer.BeginAsync(",
        "LoginIssuer.cs: .DefaultApiKeyOf(",
        "LoginIssuer.cs: .TokenFor(",
        "LoginIssuer.cs: logins.BeginAsync(",
        "LoginStore.cs: into logins",
        "LtiSessions.cs: into lti_sessions",
        "OfferRoutes.cs: issuer.BeginAsync(",
        "SsoRoutes.cs: issuer.BeginAsync(",
        "TotpRoutes.cs: issuer.BeginAsync(",
        "TotpRoutes.cs: issuer.IssueAsync(",
    ];

    [Fact]
    public async Task Every_route_that_answers_with_a_credential_has_been_considered()
    {
        var document = JsonNode.Parse(await File.ReadAllTextAsync(Repository.PathOf("docs/openapi/upload-api.json"), Ct))!;
        var issuing = document["paths"]!
            .AsObject()
            .SelectMany(path => path.Value!.AsObject().Select(method => method.Value).OfType<JsonObject>())
            .Where(operation => operation["responses"]!.AsObject().Any(response => response.Key[0] == '2' && HasSecret(response.Value!)));

        Assert.Equal(_operations.Keys.Order(), issuing.Select(operation => $"{operation["operationId"]}").Order());

        bool HasSecret(JsonNode response) =>
            response["content"]?["application/json"]?["schema"] is { } schema
            && (document["components"]!["schemas"]![$"{schema["$ref"]}".Split('/')[^1]] ?? schema)["properties"] is JsonObject fields
            && _secretFields.Any(fields.ContainsKey);
    }

    [Fact]
    public void Every_place_that_makes_a_login_or_a_key_has_been_considered()
    {
        var found = Repository
            .Files(".cs", ".razor")
            .Where(file => !file.StartsWith("tests/", StringComparison.Ordinal) && !file.StartsWith("bench/", StringComparison.Ordinal))
            .SelectMany(file =>
                Maker().Matches(File.ReadAllText(Repository.PathOf(file))).Select(use => $"{Path.GetFileName(file)}: {use}")
            );

        Assert.Equal(_makers, found.Order(StringComparer.Ordinal));
    }

    [GeneratedRegex(
        @"\.(TokenFor|DefaultApiKeyOf|NewApiKey)\(|into (logins|api_keys|lti_sessions)\b|(logins|issuer)\.(Begin|Issue)Async\("
    )]
    private static partial Regex Maker();
}
