using System.Text.Json.Nodes;
using Lifecycle.Contracts.Branding;
using VideoPlatform.Management.Branding;
using VideoPlatform.ServiceDefaults.Languages;
using static VideoPlatform.Management.Lti.Protocol.LtiException;
using static VideoPlatform.Management.Lti.Protocol.LtiNames;
using static VideoPlatform.Management.Lti.Protocol.LtiValues;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Reads a platform's OpenID configuration, which must be in its issuer's domain, and registers the tool there.</summary>
internal sealed class DynamicRegistration(LmsHttp http, SiteStore site)
{
    private const int MaxConfigurationUrlChars = 8000;

    /// <returns>The platform as it describes itself. The caller checks its fields.</returns>
    public async Task<LtiPlatform> RegisterAsync(string? url, string? token, ToolAddresses tool, Language language, CancellationToken ct)
    {
        Require(IsUrl(url, MaxConfigurationUrlChars), "openid_configuration must be an https address.");
        var platform = Parse(await http.SendAsync(url, token, null, ct)); // Canvas wants the token here too
        var (issuer, endpoint) = (platform.TextAt("issuer"), platform.TextAt("registration_endpoint"));
        Require(IsUrl(issuer) && IsInDomain(new(url), new(issuer)), "The configuration is not on its issuer's host.");
        Require(IsUrl(endpoint), "The configuration has no registration_endpoint.");

        using var request = LmsHttp.Json(Describe(await site.GetAsync(ct), language, tool, platform), "application/json");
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

    private static JsonObject Describe(SiteSettings settings, Language language, ToolAddresses tool, JsonElement platform)
    {
        // Not the site's own logo, which can be wide and is replaced: platforms keep this address, and show it in a square.
        var (name, icon) = (settings.Name ?? SiteRules.DefaultName, new Uri(new(tool.LaunchUrl), "/logo.svg").AbsoluteUri);
        JsonObject picker = new()
        {
            ["type"] = "LtiDeepLinkingRequest",
            ["target_link_uri"] = tool.LaunchUrl,
            ["label"] = name,
            ["icon_uri"] = icon,
        };
        if (platform.At("https://purl.imsglobal.org/spec/lti-platform-configuration").TextAt("product_family_code") == "canvas")
        {
            picker["placements"] = new JsonArray("link_selection", "assignment_selection", "editor_button");
        }

        return new()
        {
            ["application_type"] = "web",
            ["client_name"] = name,
            ["logo_uri"] = icon,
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
                ["description"] = language.Say("Add a video, a playlist or a live channel. Watching can count as a grade."),
                ["custom_parameters"] = new JsonObject { [HistoryParameter] = HistoryVariable },
                ["claims"] = new JsonArray("iss", "sub", "name"),
                ["messages"] = new JsonArray(picker),
            },
        };
    }
}
