namespace Lifecycle.Contracts.Access;

/// <summary>A grant or an offer, with only what the content's owner may learn.</summary>
/// <param name="Id">The account's, group's or offer's.</param>
/// <param name="Kind">user, group or offer.</param>
/// <param name="Name">The group's name, or the display name of an account that was named by its id.</param>
/// <param name="Email">The address as it was typed. Absent if the account was named by its id.</param>
/// <param name="Members">The size of the group.</param>
/// <param name="ViewerAccounts">How many of these editors cannot edit, because their account's role is viewer.</param>
public sealed record GrantEntry(Guid Id, string Kind, string Role, string? Name, string? Email, int? Members, int ViewerAccounts)
{
    /// <summary>When the offer ends.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>The offer's link, to pass on.</summary>
    public string? Url { get; init; }

    /// <summary>The state of the offer's mail: none, pending, sent or failed.</summary>
    public string? Mail { get; init; }
}

/// <summary>A playlist or channel whose audience can watch a video.</summary>
/// <param name="Kind">playlist or channel.</param>
/// <param name="SameOwner">False for another account's playlist. That account can edit the video too.</param>
/// <param name="People">Its grants to single accounts.</param>
/// <param name="Names">The first ten groups and people. Empty for another account's playlist.</param>
public sealed record SharedThrough(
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
