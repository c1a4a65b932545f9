namespace VideoPlatform.Client;

/// <summary>A playlist as its owner sees it; for others only what they can watch.</summary>
public sealed record PlaylistInfo
{
    public Guid Id { get; init; }
    public string Title { get; init; } = "";
    public string Description { get; init; } = "";
    public string Visibility { get; init; } = "";
    public IReadOnlyList<Guid> VideoIds { get; init; } = [];
    public IReadOnlyList<Video> Videos { get; init; } = [];
    public AuthorInfo? Author { get; init; }
    public bool Editable { get; init; }

    /// <summary><c>viewer</c> or <c>editor</c> if a grant gives the caller access. Null for the owner and for admins.</summary>
    public string? Role { get; init; }

    /// <returns>The next video that can be played.</returns>
    public Video? After(Guid videoId) =>
        Videos.SkipWhile(video => video.Id != videoId).Skip(1).FirstOrDefault(video => video.Source is not null);
}

public sealed record PlaylistList(IReadOnlyList<PlaylistInfo> Playlists, string? Next);

public sealed record ShareLinkInfo(Guid Id, string Name, bool HasPassword, string? Url, string? Embed, DateTimeOffset ExpiresAt);

public sealed record ShareLinkList(IReadOnlyList<ShareLinkInfo> ShareLinks);

/// <summary>What a share link opens: one of the three.</summary>
public sealed record SharedInfo(PlaylistInfo? Playlist, Video? Video)
{
    public SharedChannel? Channel { get; init; }
}

public sealed record AuthorInfo(Guid Id, string? DisplayName);

public sealed record AuthorListing(string DisplayName, IReadOnlyList<PlaylistInfo> Playlists, IReadOnlyList<Video> Videos, string? Next)
{
    /// <summary>The playlists with their covers. Null from a server of an earlier release.</summary>
    public IReadOnlyList<CourseInfo>? Courses { get; init; }
}

public sealed record ChapterInfo(double Start, string Title);

public sealed record ChapterList(IReadOnlyList<ChapterInfo> Chapters, string Origin)
{
    /// <summary>Seconds to add to the description's timestamps.</summary>
    public double? DescriptionShift { get; init; }

    /// <summary>Only with untrimmed chapters: the cuts that the video had when the description's timestamps were written.</summary>
    public IReadOnlyList<CutInfo>? DescriptionCuts { get; init; }
}

/// <summary>Fields that are null stay as they are.</summary>
public sealed record PlaylistEdit(
    string? Title = null,
    string? Description = null,
    string? Visibility = null,
    IReadOnlyList<Guid>? VideoIds = null
);

public sealed record ProfileInfo(string? DisplayName);
