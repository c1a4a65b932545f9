using System.Text.Json.Nodes;
using VideoPlatform.Management.Branding;
using static VideoPlatform.Management.Lti.Protocol.LtiException;
using static VideoPlatform.Management.Lti.Protocol.LtiNames;
using static VideoPlatform.Management.Lti.Protocol.LtiValues;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Reads a platform's OpenID configuration, which must be on its issuer's host, and registers the tool there.</summary>
internal sealed class DynamicRegistration(LmsHttp http, SiteStore site)
{
    private const int MaxConfigurationUrlChars = 8000;

    /// <returns>The platform as it describes itself. The caller checks its fields.</returns>
    public async Task<LtiPlatform> RegisterAsync(string? url, string? token, ToolAddresses tool, CancellationToken ct)
    {
        Require(IsUrl(url, MaxConfigurationUrlChars), "openid_configuration must be an https address.");
        var platform = Parse(await http.SendAsync(url, token, null, ct)); // Canvas wants the token here too
        var (issuer, endpoint) = (platform.TextAt("issuer"), platform.TextAt("registration_endpoint"));
        Require(IsUrl(issuer) && new Uri(issuer).Authority == new Uri(url).Authority, "The configuration is not on its issuer's host.");
        Require(IsUrl(endpoint), "The configuration has no registration_endpoint.");

        var name = (await site.GetAsync(ct)).Name ?? Lifecycle.Contracts.Branding.SiteRules.DefaultName;
        using var request = LmsHttp.Json(Describe(name, tool, platform), "application/json");
        var client = Parse(await http.SendAsync(endpoint, token, request, ct));
        return new(
            Guid.CreateVersion7(),
            new Uri(issuer).Host,
            issuer,
            $"{client.TextAt("client_id")}",
            [.. client.At(ToolConfiguration).ListAt("deployment_id").Union(client.ListAt("deployment_id"), StringComparer.Ordinal)],
            $"{platform.TextAt("authorization_endpoint")}",
            $"{platform.TextAt("token_endpoint")}",
            $"{platform.TextAt("jwks_uri")}",
            platform.TextAt("authorization_server")
        );
    }

    private static JsonObject Describe(string name, ToolAddresses tool, JsonElement platform)
    {
        JsonObject picker = new()
        {
            ["type"] = "LtiDeepLinkingRequest",
            ["target_link_uri"] = tool.LaunchUrl,
            ["label"] = name,
        };
        if (platform.At("https://purl.imsglobal.org/spec/lti-platform-configuration").TextAt("product_family_code") == "canvas")
        {
            picker["placements"] = new JsonArray("link_selection", "assignment_selection", "editor_button");
            picker["icon_uri"] = new Uri(new(tool.LaunchUrl), "/logo.svg").AbsoluteUri;
        }

        return new()
        {
            ["application_type"] = "web",
            ["client_name"] = name,
            ["response_types"] = new JsonArray("id_token"),
            ["grant_types"] = new JsonArray("client_credentials", "implicit"),
            ["token_endpoint_auth_method"] = "private_key_jwt",
            ["initiate_login_uri"] = tool.LoginUrl,
            ["redirect_uris"] = new JsonArray(tool.LaunchUrl),
            ["jwks_uri"] = tool.JwksUrl,
            ["scope"] = platform.ListAt("scopes_supported").Contains(ResultScope, StringComparer.Ordinal)
                ? $"{ScoreScope} {ResultScope}"
                : ScoreScope,
            [ToolConfiguration] = new JsonObject
            {
                ["domain"] = new Uri(tool.LaunchUrl).Authority,
                ["target_link_uri"] = tool.LaunchUrl,
                ["custom_parameters"] = new JsonObject { [HistoryParameter] = HistoryVariable },
                ["claims"] = new JsonArray("iss", "sub", "name"),
                ["messages"] = new JsonArray(picker),
            },
        };
    }
}
