using Lifecycle.Store.Playlists;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Playlists;

/// <summary>The fields of a playlist. A new one needs a title. In a change, absent and null fields stay unchanged.</summary>
/// <param name="Title">1 to 255 characters.</param>
/// <param name="Description">Up to 10,000 characters.</param>
/// <param name="Visibility">public, unlisted, internal or private (the default). Each video keeps its own.</param>
/// <param name="VideoIds">Up to 200 videos, in order. Replaces the whole list.</param>
[StrictBody]
public sealed record PlaylistRequest(
    [property: Field(FieldSyntax.Trimmed, "name")] string? Title,
    string? Description,
    [property: Field(FieldSyntax.Keyword)] string? Visibility,
    [property: Field(FieldSyntax.CommaList, "videos")] IReadOnlyList<string?>? VideoIds
);

/// <param name="VideoIds">Those that are new to the playlist must be the caller's.</param>
/// <param name="Position">Where the first of them goes, from 0. Default: new videos are appended, and the others stay.</param>
[StrictBody]
public sealed record PlaylistVideosRequest(
    [property: Field(FieldSyntax.CommaList, "video_id")] IReadOnlyList<string?>? VideoIds,
    int? Position
);

/// <summary>A playlist, as shown to its owner and its editors.</summary>
/// <param name="Url">Its page.</param>
/// <param name="Embed">Its player, for an iframe.</param>
/// <param name="Videos">Absent in lists.</param>
/// <param name="Role">editor for an editor. Otherwise absent.</param>
public sealed record PlaylistBody(
    Guid Id,
    string Title,
    string Description,
    string Visibility,
    IReadOnlyList<Guid> VideoIds,
    string Url,
    string Embed,
    DateTimeOffset CreatedAt,
    DateTimeOffset UpdatedAt,
    IReadOnlyList<VideoBody>? Videos,
    string? Role
)
{
    internal static PlaylistBody Of(
        VideoPlaylist playlist,
        Principal caller,
        HttpRequest request,
        IReadOnlyList<VideoBody>? videos = null
    ) =>
        new(
            playlist.Id,
            playlist.Title,
            playlist.Description,
            playlist.Visibility.Name(),
            playlist.VisibleIds,
            $"{VideoAddresses.OriginOf(request)}/playlists/{playlist.Id}",
            $"{VideoAddresses.OriginOf(request)}/embed/playlists/{playlist.Id}",
            playlist.CreatedAt,
            playlist.UpdatedAt,
            videos,
            caller.RoleFor(playlist.Resource)
        );
}

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record PlaylistsBody(IReadOnlyList<PlaylistBody> Playlists, string? Next);

/// <summary>A playlist, as shown to a viewer.</summary>
/// <param name="Author">Absent unless the owner has a display name.</param>
/// <param name="Videos">Only those that this viewer can watch, in order.</param>
/// <param name="Editable">True if the viewer can change the playlist. Otherwise absent.</param>
public sealed record PublicPlaylistBody(
    Guid Id,
    string Title,
    string Description,
    Author? Author,
    IReadOnlyList<PublicVideoBody> Videos,
    bool? Editable = null
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PlaylistRequest))]
[JsonSerializable(typeof(PlaylistVideosRequest))]
[JsonSerializable(typeof(PlaylistsBody))]
[JsonSerializable(typeof(PublicPlaylistBody))]
internal sealed partial class PlaylistJson : JsonSerializerContext;
