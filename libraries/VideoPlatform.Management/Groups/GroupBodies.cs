using VideoPlatform.Management.Offers;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Groups;

/// <param name="Name">1 to 100 characters without <c>@</c>, unique regardless of case.</param>
public sealed record GroupRequest([property: Field(FieldSyntax.Trimmed)] string? Name);

/// <param name="Role">The caller's: <c>member</c> or <c>manager</c>. Absent for an admin who is no member.</param>
/// <param name="MemberCount">Only for managers and admins.</param>
/// <param name="ListedName">The caller's name in the group's class list.</param>
public sealed record GroupBody(Guid Id, string Name, string? Role, int? MemberCount, DateTimeOffset CreatedAt, string? ListedName);

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record GroupsBody(IReadOnlyList<GroupBody> Groups, string? Next);

/// <param name="Role"><c>member</c> (the default) or <c>manager</c>.</param>
[StrictBody]
public sealed record MemberRequest([property: Field(FieldSyntax.Keyword)] string? Role);

/// <param name="Email">Only admins see it if a manager has added the account by its id.</param>
/// <param name="BySso">Whether a claim of single sign-on has added the member, and can remove it.</param>
/// <param name="ListedName">The name from a class list. Only the person, the group's managers and admins see it.</param>
public sealed record MemberBody(
    Guid UserId,
    string? Email,
    bool EmailVerified,
    string? DisplayName,
    string Role,
    bool BySso,
    DateTimeOffset CreatedAt,
    string? ListedName
);

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record MembersBody(IReadOnlyList<MemberBody> Members, string? Next);

/// <param name="Text">The address, or the start of what stands in its place.</param>
/// <param name="Outcome">
/// <c>added</c>, <c>offered</c> or <c>already_member</c>, or in a preview <c>ready</c>. For a line that is skipped, <c>duplicate</c>,
/// <c>header</c> or <c>invalid</c>.
/// </param>
/// <param name="Url">The offer's link.</param>
/// <param name="Cause">Why the line is invalid.</param>
public sealed record MemberLineBody(int Line, string Text, string Outcome, string? Url, string? Name, string? Cause);

public sealed record MemberLinesBody(IReadOnlyList<MemberLineBody> Lines);

/// <param name="Name">Its heading, or else its number.</param>
/// <param name="Example">One of its cells.</param>
public sealed record ListColumnBody(string Name, string Example, bool HasAddresses);

/// <param name="Sheets">The sheets of a workbook that have addresses.</param>
/// <param name="Columns">Empty if the list is no table.</param>
/// <param name="Column">The column from which the addresses are read.</param>
/// <param name="Refusal">Why the list cannot be added like this. There are no lines then.</param>
public sealed record MemberPreviewBody(
    IReadOnlyList<string> Sheets,
    IReadOnlyList<ListColumnBody> Columns,
    string? Column,
    IReadOnlyList<MemberLineBody> Lines,
    string? Refusal
);

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record GroupOffersBody(IReadOnlyList<OfferBody> Offers, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(GroupRequest))]
[JsonSerializable(typeof(GroupsBody))]
[JsonSerializable(typeof(MemberRequest))]
[JsonSerializable(typeof(MembersBody))]
[JsonSerializable(typeof(MemberLinesBody))]
[JsonSerializable(typeof(MemberPreviewBody))]
[JsonSerializable(typeof(GroupOffersBody))]
internal sealed partial class GroupJson : JsonSerializerContext;
