namespace Lifecycle.Store.Playlists;

/// <summary>An ordered list of its owner's videos, and of those that its editors have added.</summary>
/// <param name="VideoIds">Includes deleted videos, which return to their place if they are restored.</param>
/// <param name="VisibleIds">Those that clients can see, and whose owner has put them there.</param>
public sealed record VideoPlaylist(
    Guid Id,
    Guid OwnerId,
    string Title,
    string Description,
    Visibility Visibility,
    IReadOnlyList<Guid> VideoIds,
    IReadOnlyList<Guid> VisibleIds,
    DateTimeOffset CreatedAt,
    DateTimeOffset UpdatedAt
)
{
    /// <summary>A response has all videos, each with its own playback token.</summary>
    public const int MaxVideos = 200;

    public const int MaxPerOwner = 1000;

    public AccessResource Resource => new(OwnerId, Visibility, $"{Id}");

    /// <summary>Adds or moves videos. Without a position, new ones are appended and the others stay.</summary>
    /// <param name="position">The first one's place among the visible videos, from 0.</param>
    public VideoPlaylist With(IReadOnlyList<Guid> videos, int? position)
    {
        if (position is not { } place)
        {
            return this with { VideoIds = [.. VideoIds.Union(videos)] };
        }

        var order = VideoIds.Except(videos).ToList();
        var visible = VisibleIds.Except(videos).ToList();
        order.InsertRange(place < visible.Count ? order.IndexOf(visible[place]) : order.Count, videos);
        return this with { VideoIds = order };
    }
}

public enum PlaylistOutcome
{
    Saved,
    Missing,

    /// <summary>A new video does not exist, or is not the caller's to add.</summary>
    ForeignVideo,

    /// <summary>An editor has tried to change the visibility, or to remove the video of another account.</summary>
    OwnerOnly,
    TooManyVideos,
    TooManyPlaylists,
}
