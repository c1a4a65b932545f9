using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary>A new share link, for a playlist, a video or a channel.</summary>
/// <param name="Name">A note for the owner, up to 100 characters. Viewers do not see it.</param>
/// <param name="Password">8 to 256 characters. Default: none.</param>
/// <param name="ExpiresIn">Seconds, 60 to 63072000 (two years). Default: 15811200 (183 days).</param>
[StrictBody]
public sealed record ShareLinkRequest(
    string? PlaylistId,
    string? VideoId,
    string? ChannelId,
    [property: Field(FieldSyntax.Trimmed)] string? Name,
    [property: Field(FieldSyntax.Trimmed)] string? Password,
    int? ExpiresIn
);

/// <param name="Url">The page. The link's secret follows the #. Absent once `Accounts:Secret` was replaced; the link still works.</param>
/// <param name="Embed">The player alone, for an iframe.</param>
public sealed record ShareLinkBody(
    Guid Id,
    Guid? PlaylistId,
    Guid? VideoId,
    string? ChannelId,
    string Name,
    bool HasPassword,
    string? Url,
    string? Embed,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt
);

public sealed record ShareLinksBody(IReadOnlyList<ShareLinkBody> ShareLinks);

/// <param name="Secret">What follows the # in the link.</param>
public sealed record UnlockRequest(string? Secret, [property: Field(FieldSyntax.Trimmed)] string? Password);

/// <param name="Credential">The value for `X-Share-Link`. It lasts as long as the link.</param>
public sealed record UnlockedBody(string Credential);

/// <param name="Token">A playback token for `/stream/{id}/status` and `/stream/{id}/manifest`.</param>
/// <param name="Recordings">The newest 200, newest first.</param>
/// <param name="Role">viewer or editor. Absent for a share link.</param>
public sealed record SharedChannelBody(
    string Id,
    string Title,
    string Token,
    IReadOnlyList<PublicVideoBody> Recordings,
    string? Role = null
);

/// <summary>What a share link opens: a playlist, a video or a channel.</summary>
/// <param name="TokensExpireAt">When the playback tokens in the addresses expire. Repeat the request for new ones.</param>
public sealed record SharedBody(
    PublicPlaylistBody? Playlist,
    PublicVideoBody? Video,
    SharedChannelBody? Channel,
    DateTimeOffset TokensExpireAt
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ShareLinkRequest))]
[JsonSerializable(typeof(ShareLinksBody))]
[JsonSerializable(typeof(UnlockRequest))]
[JsonSerializable(typeof(UnlockedBody))]
[JsonSerializable(typeof(SharedBody))]
internal sealed partial class ShareLinkJson : JsonSerializerContext;
