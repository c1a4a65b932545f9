using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Sharing;

/// <param name="Role">viewer or editor.</param>
[StrictBody]
public sealed record GrantRequest([property: Field(FieldSyntax.Keyword)] string? Role);

/// <param name="To">An email address, or a group's whole name. Letter case means nothing.</param>
/// <param name="Role">viewer or editor. Default: viewer.</param>
[StrictBody]
public sealed record NamedGrantRequest(
    [property: Field(FieldSyntax.Trimmed, "email", "group")] string? To,
    [property: Field(FieldSyntax.Keyword)] string? Role
);

public sealed record AccessOwnerBody(Guid Id, string Email);

/// <summary>Who can watch, and why. Admins always can.</summary>
/// <param name="Grants">Groups and people, oldest first, and then the pending offers.</param>
/// <param name="Through">For a video, the first 100 of the playlists and the channel that open it.</param>
public sealed record AccessBody(
    AccessOwnerBody Owner,
    string Visibility,
    IReadOnlyList<GrantEntry> Grants,
    IReadOnlyList<ShareLinkBody> ShareLinks,
    IReadOnlyList<SharedThrough> Through,
    int ThroughTotal
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(GrantRequest))]
[JsonSerializable(typeof(NamedGrantRequest))]
[JsonSerializable(typeof(AccessBody))]
internal sealed partial class GrantJson : JsonSerializerContext;
