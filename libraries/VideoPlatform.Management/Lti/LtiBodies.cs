using VideoPlatform.Management.Lti.Protocol;
using VideoPlatform.Management.Progress;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Sharing;

namespace VideoPlatform.Management.Lti;

/// <summary>A new platform needs all but the deployments and the audience. In a change, absent fields stay.</summary>
/// <param name="Issuer">Cannot be changed, like the client id.</param>
/// <param name="DeploymentIds">Up to 100. Launches from any other are refused.</param>
/// <param name="TokenAudience">Empty for the default, which is `token_url`.</param>
[StrictBody]
public sealed record LtiPlatformRequest(
    [property: Field(FieldSyntax.Trimmed)] string? Name,
    [property: Field(FieldSyntax.Trimmed)] string? Issuer,
    [property: Field(FieldSyntax.Trimmed)] string? ClientId,
    [property: Field(FieldSyntax.CommaList, "deployment_id")] IReadOnlyList<string?>? DeploymentIds,
    [property: Field(FieldSyntax.Trimmed)] string? AuthorizationUrl,
    [property: Field(FieldSyntax.Trimmed)] string? TokenUrl,
    [property: Field(FieldSyntax.Trimmed)] string? JwksUrl,
    [property: Field(FieldSyntax.Trimmed)] string? TokenAudience
);

/// <param name="PublicKey">The tool's key as PEM, for a platform that cannot read a key set.</param>
public sealed record LtiPlatformsBody(IReadOnlyList<LtiPlatform> Platforms, ToolAddresses Tool, string PublicKey);

public sealed record LtiRegistrationLinkBody(string Url);

/// <param name="Code">From the address of `createLtiRegistrationLink`. The platform adds the other two.</param>
public sealed record LtiRegistrationRequest(string? Code, string? OpenidConfiguration, string? RegistrationToken);

/// <param name="Url">The authentication request, to which the page adds the platform's hints.</param>
/// <param name="NonceVerifier">A secret that the browser keeps, under the name `state`, until the launch.</param>
public sealed record LtiLoginBody(string Url, string State, string NonceVerifier);

public sealed record LtiLaunchRequest(string? IdToken, string? NonceVerifier);

/// <param name="Session">The value for `X-Lti-Session`, for eight hours.</param>
public sealed record LtiLaunchBody(string Session);

/// <param name="State">picking, unlinked, missing, requested, ended or active.</param>
/// <param name="CanShare">Whether the person is an instructor whose account can own videos.</param>
/// <param name="IsConnected">Whether the person has connected an existing account.</param>
/// <param name="IsGraded">Whether what the person watches is recorded. While picking: whether the link can have a grade.</param>
/// <param name="UseId">Present if the person can allow the course to watch.</param>
public sealed record LtiSessionBody(string State, bool CanShare, bool IsConnected, bool IsGraded, Guid? UseId, SharedBody? Content)
{
    /// <summary>Present with `use_id`.</summary>
    public Guid? CourseId { get; init; }

    /// <summary>Whom another instructor can ask for access, if the owner is known by name or belongs to the same platform.</summary>
    public string? Owner { get; init; }

    /// <summary>Present while picking, if the link that is being replaced could have grades.</summary>
    public bool? SuggestsGrade { get; init; }

    /// <summary>Present for an admin of the platform who is not in the course, and needs an existing account to add videos.</summary>
    public bool? IsGuest { get; init; }

    /// <summary>Present if the account has a second factor. An instructor can share only after `sendLtiCode`.</summary>
    public bool? NeedsCode { get; init; }

    /// <summary>Present with `can_share`: the account that gets the person's uploads and recordings.</summary>
    public Guid? AccountId { get; init; }
}

/// <param name="Played">Up to 1,000 ranges, in the player's seconds. Empty to read the score.</param>
/// <param name="Duration">The video's length in the player.</param>
/// <param name="Age">The seconds since the player has loaded it, by default 0. With the length, it tells which version was played.</param>
/// <param name="Parts">Instead of those, 100 digits: 1 for each hundredth of the current version that was played, otherwise 0.</param>
public sealed record LtiProgressRequest(string? VideoId, IReadOnlyList<PlayedRange>? Played, double? Duration, double? Age, string? Parts);

/// <param name="IsOverridden">Whether the gradebook has another grade, which stays.</param>
public sealed record LtiProgressBody(int Percent, bool IsOverridden);

public sealed record LtiChoicesBody(IReadOnlyList<LtiChoice> Choices);

/// <param name="Kind">video, playlist or channel.</param>
/// <param name="IsGraded">Asks for a column in the gradebook. Not for a channel. By default, if the course has had one for this.</param>
[StrictBody]
public sealed record LtiLinkRequest(string? Kind, string? Id, bool? IsGraded);

/// <summary>The browser posts `jwt` to `return_url`, as the form field JWT.</summary>
public sealed record LtiLinkBody(string ReturnUrl, string Jwt);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record LtiUsesBody(IReadOnlyList<LtiUse> Uses, string? Next);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record LtiCoursesBody(IReadOnlyList<LtiCourse> Courses, string? Next);

/// <param name="UseIds">Up to 500 active uses of yours, as `listLtiUses` has them for an earlier course.</param>
[StrictBody]
public sealed record LtiImportRequest([property: Field(FieldSyntax.CommaList, "use_id")] IReadOnlyList<string?>? UseIds);

public sealed record LtiCodeBody([property: Field(FieldSyntax.Trimmed)] string? Code);

/// <param name="Platforms">Their names.</param>
public sealed record LtiConnectionsBody(IReadOnlyList<string> Platforms);

public sealed record LtiPublicKey(string Kty, string Use, string Alg, string Kid, string N, string E);

public sealed record LtiKeysBody(IReadOnlyList<LtiPublicKey> Keys);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(LtiPlatformRequest))]
[JsonSerializable(typeof(LtiPlatformsBody))]
[JsonSerializable(typeof(LtiRegistrationLinkBody))]
[JsonSerializable(typeof(LtiRegistrationRequest))]
[JsonSerializable(typeof(LtiLoginBody))]
[JsonSerializable(typeof(LtiLaunchRequest))]
[JsonSerializable(typeof(LtiLaunchBody))]
[JsonSerializable(typeof(LtiSessionBody))]
[JsonSerializable(typeof(LtiProgressRequest))]
[JsonSerializable(typeof(LtiProgressBody))]
[JsonSerializable(typeof(LtiChoicesBody))]
[JsonSerializable(typeof(LtiLinkRequest))]
[JsonSerializable(typeof(LtiLinkBody))]
[JsonSerializable(typeof(LtiUsesBody))]
[JsonSerializable(typeof(LtiCoursesBody))]
[JsonSerializable(typeof(LtiImportRequest))]
[JsonSerializable(typeof(LtiCodeBody))]
[JsonSerializable(typeof(LtiConnectionsBody))]
[JsonSerializable(typeof(LtiKeysBody))]
internal sealed partial class LtiJson : JsonSerializerContext;
