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
)
{
    /// <summary>What has succeeded since the registration, of: keys, launch, link and grade.</summary>
    public IReadOnlyList<string>? Steps { get; init; }

    /// <summary>Whether its grades cannot be read. Then an instructor's grade and a course's reset go unnoticed.</summary>
    public bool HidesGrades { get; init; }

    public IReadOnlyList<LtiRefusalInfo>? Refusals { get; init; }
}

/// <summary>The grades of one course that have not arrived.</summary>
/// <param name="Cause">preview, person, column, newer, key, hidden or unavailable.</param>
public sealed record LtiRefusalInfo(string Course, string ContextId, string Cause, int Count, DateTimeOffset At, string? Error);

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
)
{
    public Guid CourseId { get; init; }
}

/// <param name="Uses">How many of your videos, playlists and channels it can watch.</param>
public sealed record LtiCourseInfo(Guid Id, string Name, string Platform, string DeploymentId, string ContextId, int Uses);
