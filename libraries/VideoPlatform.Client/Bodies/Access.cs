namespace VideoPlatform.Client;

public enum ContentKind
{
    Video,
    Playlist,
    Channel,
}

public static class ContentKinds
{
    /// <summary>Returns the word that the API's paths and fields use, in the singular.</summary>
    public static string Name(this ContentKind kind) => kind.ToString().ToLowerInvariant();
}

/// <summary>Who can watch a video, playlist or channel, and why.</summary>
/// <param name="Through">The first 100 of the playlists and the channel that open a video.</param>
public sealed record AccessInfo(
    AccessOwner Owner,
    string Visibility,
    IReadOnlyList<GrantInfo> Grants,
    IReadOnlyList<ShareLinkInfo> ShareLinks,
    IReadOnlyList<InheritedAccessInfo> Through,
    int ThroughTotal
);

public sealed record AccessOwner(Guid Id, string Email);

/// <param name="Id">The account's, group's or offer's.</param>
/// <param name="Kind"><c>user</c>, <c>group</c>, or <c>offer</c> for an address whose link has not been used yet.</param>
/// <param name="Role"><c>viewer</c> or <c>editor</c>.</param>
public sealed record GrantInfo(Guid Id, string Kind, string Role)
{
    public string? Name { get; init; }

    /// <summary>The address as it was typed. Null if the role was granted by id.</summary>
    public string? Email { get; init; }

    public int? Members { get; init; }

    /// <summary>How many of these editors cannot edit, because their account's role is <c>viewer</c>.</summary>
    public int ViewerAccounts { get; init; }

    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>An offer's link, to pass on.</summary>
    public string? Url { get; init; }

    /// <summary>The state of an offer's mail: <c>none</c>, <c>pending</c>, <c>sent</c> or <c>failed</c>.</summary>
    public string? Mail { get; init; }

    public string Label => Email ?? Name ?? $"{Id}";
}

/// <summary>A playlist or channel whose audience can watch a video.</summary>
/// <param name="Kind"><c>playlist</c> or <c>channel</c>.</param>
/// <param name="Names">The first ten groups and people, if it has the same owner as the video.</param>
public sealed record InheritedAccessInfo(
    string Kind,
    string Id,
    string Title,
    string Visibility,
    bool SameOwner,
    int People,
    int Groups,
    int ShareLinks,
    IReadOnlyList<string> Names
);
