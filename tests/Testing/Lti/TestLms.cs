using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Xunit;

namespace Testing.Lti;

/// <summary>A learning platform on a loopback port. It verifies what the tool signs, with the keys that the tool publishes.</summary>
public sealed partial class TestLms : IAsyncDisposable
{
    public const string Claim = "https://purl.imsglobal.org/spec/lti/claim/";
    public const string DeepLinkClaim = "https://purl.imsglobal.org/spec/lti-dl/claim/";
    public const string GradeClaim = "https://purl.imsglobal.org/spec/lti-ags/claim/endpoint";
    public const string ToolConfiguration = "https://purl.imsglobal.org/spec/lti-tool-configuration";

    public const string ResultScope = "https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly";
    private const string ScoreScope = "https://purl.imsglobal.org/spec/lti-ags/scope/score";

    private static readonly JsonWebTokenHandler _tokens = new() { SetDefaultTimesOnTokenCreation = false };

    private readonly WebApplication _app = LocalServer.Create();

    private TestLms(Uri toolKeys) => ToolKeys = toolKeys;

    public Uri ToolKeys { get; set; }

    /// <summary>On another site than the tool.</summary>
    public string Issuer => _app.Urls.First().Replace("127.0.0.1", ToolKeys.Host == "localhost" ? "127.0.0.1" : "localhost");

    public string ClientId { get; } = $"{Guid.NewGuid():N}";

    public RsaSecurityKey Key { get; set; } = NewKey();

    public int KeyReads { get; private set; }

    public LmsDialect? Dialect { get; set; }

    public bool RefusesKeys { get; set; }

    /// <summary>What the tool has sent in a dynamic registration.</summary>
    public JsonObject? Registered { get; private set; }

    /// <summary>The body of a registration by hand.</summary>
    public object Settings =>
        new
        {
            name = "School",
            issuer = Issuer,
            client_id = ClientId,
            deployment_ids = "1,2",
            authorization_url = $"{Issuer}/auth",
            token_url = $"{Issuer}/token",
            jwks_url = $"{Issuer}/keys",
        };

    private string Scope => Grades is null && Dialect is null ? ScoreScope : $"{ScoreScope} {ResultScope}";

    public static async Task<TestLms> StartAsync(Uri toolKeys)
    {
        TestLms lms = new(toolKeys);
        lms.MapServices();
        lms.MapGradebook();
        lms.MapPages();
        await lms._app.StartAsync(Ct);
        return lms;
    }

    public static RsaSecurityKey NewKey()
    {
        using var rsa = RSA.Create(2048);
        return new(rsa.ExportParameters(includePrivateParameters: true)) { KeyId = $"{Guid.NewGuid()}" };
    }

    /// <param name="person">An instructor if it begins with "teacher".</param>
    /// <param name="link">Null for deep linking.</param>
    public JsonObject ClaimsOf(string person, string course, string? link = null, string? history = null)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var role = person.StartsWith("teacher", StringComparison.Ordinal) ? "Instructor" : "Learner";
        var claims = JsonNode
            .Parse(
                $$"""
                {"iss":"{{Issuer}}","aud":"{{ClientId}}","sub":"{{person}}","name":"Zoë Ames","iat":{{now}},"exp":{{now + 300}},
                "{{Claim}}version":"1.3.0","{{Claim}}deployment_id":"1","{{Claim}}resource_link":{"id":"7"},
                "{{Claim}}message_type":"{{(link is null ? "LtiDeepLinkingRequest" : "LtiResourceLinkRequest")}}",
                "{{Claim}}context":{"id":"{{course}}","title":"Biology <{{course}}>"},
                "{{Claim}}custom":{"link":"{{link}}","context_history":"{{history ?? "$Context.id.history"}}"},
                "{{DeepLinkClaim}}deep_linking_settings":
                  {"deep_link_return_url":"{{Issuer}}/return","accept_types":["ltiResourceLink"],"data":"opaque"},
                "{{GradeClaim}}":
                  {"scope":["{{Scope.Replace(" ", "\",\"")}}"],"lineitem":"{{Issuer}}/item?course={{course}}"},
                "{{Claim}}roles":["http://purl.imsglobal.org/vocab/lis/v2/membership#{{role}}",
                  "http://purl.imsglobal.org/vocab/lis/v2/institution/person#Administrator"]}
                """
            )!
            .AsObject();
        if (link is null || LinksWithoutColumn.Contains(link))
        {
            claims[GradeClaim]!.AsObject().Remove("lineitem");
        }

        return claims;
    }

    public string Sign(JsonObject claims, SecurityKey? key = null) =>
        _tokens.CreateToken(claims.ToJsonString(), new SigningCredentials(key ?? Key, key is SymmetricSecurityKey ? "HS256" : "RS256"));

    /// <returns>The custom parameter of the one link in a response to deep linking.</returns>
    public async Task<string> AcceptLinkAsync(string jwt)
    {
        var claims = await VerifyAsync(jwt, Issuer);
        Assert.Equal("LtiDeepLinkingResponse opaque", $"{claims[$"{Claim}message_type"]} {claims[$"{DeepLinkClaim}data"]}");
        Assert.True(Dialect != LmsDialect.Blackboard || $"{claims["sub"]}" == ClientId, "Blackboard requires the client id as sub.");
        var item = Assert.Single(claims[$"{DeepLinkClaim}content_items"]!.AsArray())!;
        var link = $"{item["custom"]!["link"]}";
        if (item["lineItem"] is null)
        {
            LinksWithoutColumn.Add(link);
            Gradebook.Clear(); // as Moodle does with an activity whose content is selected again
        }

        LastItem = item;
        return link;
    }

    public JsonNode? LastItem { get; set; }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task<JsonNode> VerifyAsync(string? jwt, string audience)
    {
        using var http = LocalClient.Create(ToolKeys);
        TokenValidationParameters rules = new()
        {
            IssuerSigningKeys = new JsonWebKeySet(await http.GetStringAsync(ToolKeys, Ct)).GetSigningKeys(),
            ValidIssuer = ClientId,
            ValidAudience = audience,
        };
        var result = await _tokens.ValidateTokenAsync(jwt, rules);
        Assert.Null(result.Exception);
        return JsonNode.Parse(Base64UrlEncoder.Decode(((JsonWebToken)result.SecurityToken).EncodedPayload))!;
    }

    private void MapServices()
    {
        _app.MapGet("/keys", (HttpResponse response) =>
        {
            KeyReads++;
            response.StatusCode = RefusesKeys ? 503 : 200;
            var key = JsonWebKeyConverter.ConvertFromRSASecurityKey(Key);
            return new
            {
                keys = new[]
                {
                    new
                    {
                        key.Kty,
                        key.Kid,
                        key.N,
                        key.E,
                    },
                },
            };
        });
        _app.MapGet("/openid", (string? issuer) => new
            {
                issuer = issuer ?? Issuer,
                authorization_endpoint = $"{Issuer}/auth",
                token_endpoint = $"{Issuer}/token",
                jwks_uri = $"{Issuer}/keys",
                authorization_server = Dialect == LmsDialect.Canvas ? new Uri(Issuer).Host : null, // but /token does not accept it
                scopes_supported = new[] { ScoreScope, ResultScope },
                registration_endpoint = $"{Issuer}/register",
            });
        _app.MapPost("/register", (HttpRequest request, JsonObject tool) =>
        {
            Assert.Equal("Bearer to-register", request.Headers.Authorization);
            (tool["client_id"], tool[ToolConfiguration]!["deployment_id"]) = (ClientId, "1");
            return Registered = tool;
        });
        _app.MapPost("/token", async (HttpRequest request) =>
        {
            var form = await request.ReadFormAsync(Ct);
            Assert.Contains(
                $"{form["grant_type"]} {form["scope"]}",
                (string[])[$"client_credentials {Scope}", $"client_credentials {ScoreScope}"]
            );
            Assert.Equal(ClientId, $"{(await VerifyAsync(form["client_assertion"], $"{Issuer}/token"))["sub"]}");
            return new { access_token = "to-grade", expires_in = 3600 };
        });
    }
}
