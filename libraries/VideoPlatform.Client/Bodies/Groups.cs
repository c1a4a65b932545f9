namespace VideoPlatform.Client;

/// <param name="Role">The caller's: <c>member</c>, <c>manager</c>, or null for an admin who is no member.</param>
/// <param name="MemberCount">Only for managers and admins.</param>
public sealed record GroupInfo(Guid Id, string Name, string? Role, int? MemberCount, DateTimeOffset CreatedAt)
{
    /// <summary>The caller's name in the group's class list.</summary>
    public string? ListedName { get; init; }
}

public sealed record GroupList(IReadOnlyList<GroupInfo> Groups, string? Next);

/// <param name="Email">Only admins see it if a manager has added the account by its id.</param>
public sealed record GroupMemberInfo(Guid UserId, string? Email, bool EmailVerified, string? DisplayName, string Role, bool BySso)
{
    /// <summary>The name from a class list.</summary>
    public string? ListedName { get; init; }
}

public sealed record GroupMemberList(IReadOnlyList<GroupMemberInfo> Members, string? Next);

/// <param name="Outcome"><c>added</c>, <c>offered</c>, <c>already_member</c>, <c>duplicate</c>, <c>header</c> or <c>invalid</c>.
/// In a preview, <c>ready</c> stands for the first three.</param>
/// <param name="Url">The offer's link.</param>
public sealed record MemberLine(int Line, string Text, string Outcome, string? Url)
{
    public string? Name { get; init; }

    /// <summary>Why the line is invalid.</summary>
    public string? Cause { get; init; }
}

/// <summary>How to read a class list, and what its people become. A column is named by its heading or its number.</summary>
public sealed record MemberListOptions
{
    /// <summary><c>member</c> (the default) or <c>manager</c>.</summary>
    public string? Role { get; init; }

    /// <summary>Of new accounts: <c>viewer</c>, or <c>user</c> if registration is open. By default, registration decides.</summary>
    public string? AccountRole { get; init; }

    /// <summary>Needed if several sheets of a workbook have addresses.</summary>
    public string? Sheet { get; init; }

    /// <summary>Needed if several columns have addresses.</summary>
    public string? Column { get; init; }

    /// <summary>Without it, no names are stored.</summary>
    public string? NameColumn { get; init; }

    public string? SurnameColumn { get; init; }
}

/// <param name="Name">Its heading, or else its number.</param>
public sealed record MemberListColumn(string Name, string Example, bool HasAddresses);

/// <param name="Column">The column from which the addresses are read.</param>
/// <param name="Refusal">Why the list cannot be added like this. There are no lines then.</param>
public sealed record MemberListPreview(
    IReadOnlyList<string> Sheets,
    IReadOnlyList<MemberListColumn> Columns,
    string? Column,
    IReadOnlyList<MemberLine> Lines,
    string? Refusal
);

/// <summary>A membership or a grant that waits until its link is used.</summary>
/// <param name="Url">A path, if the platform does not know its public address.</param>
/// <param name="Mail"><c>none</c>, <c>pending</c>, <c>sent</c> or <c>failed</c>.</param>
public sealed record OfferInfo(
    Guid Id,
    string Email,
    string Role,
    string Url,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    string Mail
)
{
    /// <summary>The name from a class list.</summary>
    public string? ListedName { get; init; }

    /// <summary>Whether the list has asked that an account which the link creates can only watch.</summary>
    public bool JoinsAsViewer { get; init; }
}

public sealed record OfferList(IReadOnlyList<OfferInfo> Offers, string? Next);

/// <summary>What a link offers.</summary>
/// <param name="Kind"><c>group</c>, <c>video</c>, <c>playlist</c> or <c>channel</c>.</param>
/// <param name="CanJoin">Whether the link can create an account.</param>
public sealed record Offered(string Kind, string Id, string Title, string Role, string Email, bool CanJoin)
{
    /// <summary>Whether a new account can give a name: the offer is a group's, and its class list has none.</summary>
    public bool TakesName { get; init; }
}
