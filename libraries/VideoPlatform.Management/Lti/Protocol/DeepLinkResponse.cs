using System.Text.Json.Nodes;
using static VideoPlatform.Management.Lti.Protocol.LtiNames;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Writes the claims that put a link into a course.</summary>
internal static class DeepLinkResponse
{
    public static JsonObject ItemOf(Guid linkId, string title, bool isGraded, ToolAddresses tool)
    {
        JsonObject item = new()
        {
            ["type"] = "ltiResourceLink",
            ["title"] = title,
            ["url"] = tool.LaunchUrl,
            ["custom"] = new JsonObject { [LinkParameter] = $"{linkId}", [HistoryParameter] = HistoryVariable },
            ["iframe"] = new JsonObject { ["width"] = 800, ["height"] = 500 },
        };
        if (isGraded)
        {
            item["lineItem"] = new JsonObject { ["label"] = title, ["scoreMaximum"] = 100 };
        }

        return item;
    }

    public static JsonObject ClaimsOf(LtiPlatform platform, LtiSession session, JsonObject item)
    {
        JsonObject claims = new()
        {
            ["iss"] = platform.ClientId,
            ["sub"] = platform.ClientId, // Blackboard requires it
            ["aud"] = platform.Issuer,
            ["nonce"] = $"{Guid.NewGuid():N}",
            [$"{Claim}message_type"] = "LtiDeepLinkingResponse",
            [$"{Claim}version"] = LtiNames.Version,
            [$"{Claim}deployment_id"] = session.DeploymentId,
            [$"{DeepLinkClaim}content_items"] = new JsonArray(item),
        };
        if (session.Return?.Data is { } data)
        {
            claims[$"{DeepLinkClaim}data"] = data;
        }

        return claims;
    }
}
