using static VideoPlatform.Management.Lti.Protocol.LtiValues;

namespace VideoPlatform.Management.Lti;

/// <summary>Checks a platform's settings, whether an admin or the platform itself has sent them.</summary>
internal static class LtiPlatformFields
{
    private const int MaxDeployments = 100;

    public static LtiPlatform With(this LtiPlatform old, LtiPlatformRequest sent) =>
        new(
            old.Id,
            sent.Name ?? old.Name,
            sent.Issuer ?? old.Issuer,
            sent.ClientId ?? old.ClientId,
            sent.DeploymentIds?.Select(each => $"{each}".Trim()).Where(each => each.Length > 0).ToArray() ?? old.DeploymentIds,
            sent.AuthorizationUrl ?? old.AuthorizationUrl,
            sent.TokenUrl ?? old.TokenUrl,
            sent.JwksUrl ?? old.JwksUrl,
            sent.TokenAudience is "" ? null : sent.TokenAudience ?? old.TokenAudience
        )
        {
            Steps = old.Steps,
            HidesGrades = old.HidesGrades,
        };

    public static ProblemResult? Refuse(LtiPlatform platform)
    {
        var rule = Id("name", platform.Name)
            ?? Id("issuer", platform.Issuer)
            ?? Id("client_id", platform.ClientId)
            ?? Url("authorization_url", platform.AuthorizationUrl)
            ?? Url("token_url", platform.TokenUrl)
            ?? Url("jwks_url", platform.JwksUrl)
            ?? (platform.TokenAudience is { } audience ? Id("token_audience", audience) : null)
            ?? (
                platform.DeploymentIds.Count <= MaxDeployments && platform.DeploymentIds.All(IsId)
                    ? null
                    : $"deployment_ids must be up to {MaxDeployments} ids of up to {MaxIdChars} characters."
            );
        return rule is null ? null : Problems.InvalidField.ToResult(rule);

        static string? Id(string name, string value) => IsId(value) ? null : $"{name} must be one line of 1 to {MaxIdChars} characters.";

        static string? Url(string name, string value) => IsUrl(value) ? null : $"{name} must be an address that begins with https://.";
    }
}
