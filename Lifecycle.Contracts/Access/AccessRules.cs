using static Lifecycle.Contracts.Access.AccessAction;
using static Lifecycle.Contracts.Access.Visibility;

namespace Lifecycle.Contracts.Access;

public enum AccessAction
{
    /// <summary>See it in lists and searches.</summary>
    Find,

    /// <summary>Play it, and read its title and its state.</summary>
    Watch,

    /// <summary>Download a video's MP4.</summary>
    Download,

    /// <summary>Download the file of a transcode job.</summary>
    DownloadOutput,

    /// <summary>Change its details, captions, chapters, poster, trim and order, and see its figures.</summary>
    Edit,

    /// <summary>Do everything else, such as changing its audience and deleting it.</summary>
    Manage,
}

/// <summary>What an owner has granted to a person or a group.</summary>
public enum GrantRole
{
    Viewer,
    Editor,
}

/// <summary>A video, playlist, stream or channel, as far as access depends on it.</summary>
/// <param name="OwnerId">The account whose keys sign its playback tokens. Without one, no token is valid.</param>
/// <param name="Id">How its playback tokens name it.</param>
/// <param name="StreamId">The stream whose recording it is. That stream's tokens open it too, like those of the channel.</param>
public sealed record AccessResource(
    Guid? OwnerId,
    Visibility Visibility,
    string? Id = null,
    string? StreamId = null,
    string? ChannelId = null
)
{
    public bool AllowsDownload { get; init; }

    /// <summary>The secret that viewers of a stream must send, unless it is private.</summary>
    public string? Entitlement { get; init; }

    /// <summary>The end of the addresses in a playlist, so that players need no knowledge of the entitlement.</summary>
    public string EntitlementQuery => Entitlement is null ? "" : $"?entitlement={Uri.EscapeDataString(Entitlement)}";

    /// <summary>Whether it is a stream without an owner, on a platform that lets anyone use those.</summary>
    public bool IsOpenToAll { get; init; }
}

/// <summary>The sender of a request, with what it has shown for one resource.</summary>
/// <param name="IsSignedIn">Whether it has sent a login's token. A program with an API key might publish a list.</param>
public sealed record Principal(Guid? UserId = null, bool IsAdmin = false, bool IsSignedIn = false)
{
    public static Principal Anonymous { get; } = new();

    public bool HasAccount { get; init; } = UserId is not null;

    public PlaybackGrant? Grant { get; init; }

    /// <summary>The highest role that its grants give it for the resource.</summary>
    public GrantRole? Role { get; init; }

    /// <summary>Whether it has sent the stream's entitlement, or the upload token that made the video.</summary>
    public bool KnowsSecret { get; init; }

    /// <summary>Returns it without its rights as an owner or admin.</summary>
    public Principal AsStranger() => this with { UserId = null, IsAdmin = false };
}

/// <summary>What a valid playback token allows its bearer.</summary>
public sealed record PlaybackGrant(string Token, int? MaxHeight, bool MayDownload)
{
    /// <summary>The end of every address in a playlist, so that players need no knowledge of the token.</summary>
    public string Query => $"?token={Token}";

    /// <summary>In seconds since 1970, or <see langword="null"/> if the token does not say.</summary>
    public double? IssuedAt { get; init; }

    public bool Allows(int width, int height) => MaxHeight is null || Math.Min(width, height) <= MaxHeight;
}

/// <summary>The visibility that a version had until it was replaced.</summary>
public sealed record FormerAudience(Visibility Visibility, DateTimeOffset Until);

/// <summary>Decides who may do what. A test compares it with the table of docs/administering/access.md.</summary>
public static class AccessRules
{
    public static bool May(this Principal caller, AccessAction action, AccessResource resource) =>
        caller.IsAdmin
        || (caller.UserId is not null && caller.UserId == resource.OwnerId)
        || (action, resource.Visibility) switch
        {
            (Find or Watch, _) when caller.Role is not null => true,
            (Edit, _) when caller.Role is GrantRole.Editor => true,
            (Find, Public) => resource.Entitlement is null,
            (Find, Internal) => caller.IsSignedIn,
            (Watch, Public or Unlisted) when resource.Entitlement is null => true,
            (Watch, Internal) when caller.HasAccount => true,
            (Watch, _) => caller.Grant is not null || caller.KnowsSecret,
            (Download, _) => caller.Grant is { MayDownload: true } || (resource.AllowsDownload && caller.May(Watch, resource)),
            (DownloadOutput, _) => caller.Grant is { MayDownload: true },
            (Edit or Manage, _) => resource.IsOpenToAll,
            _ => false,
        };

    /// <summary>Whether a viewer of a video could also watch it before a version was replaced, and so may finish that one.</summary>
    public static bool WasIn(this Principal viewer, FormerAudience audience, AccessResource video) =>
        video.Visibility >= audience.Visibility
        && (!audience.Visibility.NeedsToken() || viewer.Grant?.IssuedAt * 1000 <= audience.Until.ToUnixTimeMilliseconds());

    /// <summary>Returns a role's name in the API and in the database.</summary>
    public static string Name(this GrantRole role) => role == GrantRole.Editor ? "editor" : "viewer";

    /// <summary>Returns the role that a response names: none for the owner and for admins.</summary>
    public static string? RoleFor(this Principal caller, AccessResource resource) =>
        caller.May(Manage, resource) ? null : caller.Role?.Name();

    /// <summary>Returns the visibilities that a list of other accounts' content has for the caller.</summary>
    public static Visibility[] Findable(this Principal caller) =>
        Array.FindAll(Enum.GetValues<Visibility>(), each => caller.AsStranger().May(Find, new(null, each)));
}
