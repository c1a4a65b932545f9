using VideoPlatform.Management.Lti.Protocol;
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
public sealed record LtiSessionBody(string State, bool CanShare, bool IsConnected, bool IsGraded, Guid? UseId, SharedBody? Content);

/// <param name="Parts">100 digits: 1 for each hundredth that was played, otherwise 0.</param>
public sealed record LtiProgressRequest(string? VideoId, string? Parts);

public sealed record LtiProgressBody(int Percent);

public sealed record LtiChoicesBody(IReadOnlyList<LtiChoice> Choices);

/// <param name="Kind">video, playlist or channel.</param>
/// <param name="IsGraded">Sends the share that each learner has watched to the gradebook. Not for a channel.</param>
[StrictBody]
public sealed record LtiLinkRequest(string? Kind, string? Id, bool? IsGraded);

/// <summary>The browser posts `jwt` to `return_url`, as the form field JWT.</summary>
public sealed record LtiLinkBody(string ReturnUrl, string Jwt);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record LtiUsesBody(IReadOnlyList<LtiUse> Uses, string? Next);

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
[JsonSerializable(typeof(LtiCodeBody))]
[JsonSerializable(typeof(LtiConnectionsBody))]
[JsonSerializable(typeof(LtiKeysBody))]
internal sealed partial class LtiJson : JsonSerializerContext;
