namespace VideoPlatform.Client;

/// <param name="RefusedDeploymentId">That of the last launch which was refused only for its deployment.</param>
/// <param name="GradeError">Why a grade has not arrived.</param>
public sealed record LtiPlatformInfo(
    Guid Id,
    string Name,
    string Issuer,
    string ClientId,
    IReadOnlyList<string> DeploymentIds,
    string AuthorizationUrl,
    string TokenUrl,
    string JwksUrl,
    string? TokenAudience,
    string? RefusedDeploymentId,
    string? GradeError
);

/// <summary>A new platform needs all but the deployments and the audience. In a change, null leaves a field as it is.</summary>
public sealed record LtiPlatformEdit(
    string? Name = null,
    string? Issuer = null,
    string? ClientId = null,
    IReadOnlyList<string>? DeploymentIds = null,
    string? AuthorizationUrl = null,
    string? TokenUrl = null,
    string? JwksUrl = null,
    string? TokenAudience = null
);

/// <summary>What a learning platform needs to know about the tool.</summary>
public sealed record LtiToolInfo(string LoginUrl, string LaunchUrl, string JwksUrl, string CustomParameter);

public sealed record LtiSetup(IReadOnlyList<LtiPlatformInfo> Platforms, LtiToolInfo Tool)
{
    /// <summary>The tool's key as PEM, for a platform that cannot read a key set.</summary>
    public string? PublicKey { get; init; }
}

public sealed record LtiRegistrationLink(string Url);

/// <param name="Kind">video, playlist or channel.</param>
/// <param name="State">requested, active or ended.</param>
public sealed record LtiUseInfo(
    Guid Id,
    string Kind,
    string ContentId,
    string Title,
    string Course,
    string Platform,
    string State,
    string DeploymentId,
    string ContextId
);
