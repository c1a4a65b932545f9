namespace VideoPlatform.Client;

/// <param name="Role">The caller's: <c>member</c>, <c>manager</c>, or null for an admin who is no member.</param>
/// <param name="MemberCount">Only for managers and admins.</param>
public sealed record GroupInfo(Guid Id, string Name, string? Role, int? MemberCount, DateTimeOffset CreatedAt);

public sealed record GroupList(IReadOnlyList<GroupInfo> Groups, string? Next);

/// <param name="Email">Only admins see it if a manager has added the account by its id.</param>
public sealed record GroupMemberInfo(Guid UserId, string? Email, bool EmailVerified, string? DisplayName, string Role, bool BySso);

public sealed record GroupMemberList(IReadOnlyList<GroupMemberInfo> Members, string? Next);

/// <param name="Outcome"><c>added</c>, <c>offered</c>, <c>already_member</c>, <c>duplicate</c>, <c>header</c> or <c>invalid</c>.</param>
/// <param name="Url">The offer's link.</param>
public sealed record MemberLine(int Line, string Text, string Outcome, string? Url);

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
);

public sealed record OfferList(IReadOnlyList<OfferInfo> Offers, string? Next);

/// <summary>What a link offers.</summary>
/// <param name="Kind"><c>group</c>, <c>video</c>, <c>playlist</c> or <c>channel</c>.</param>
/// <param name="CanJoin">Whether the link can create an account.</param>
public sealed record Offered(string Kind, string Id, string Title, string Role, string Email, bool CanJoin);
