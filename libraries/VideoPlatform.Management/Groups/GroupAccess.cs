using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Groups;

/// <summary>Finds a group for a caller. It exists only for its members and for admins.</summary>
internal sealed class GroupAccess(GroupStore groups, OfferLinks links)
{
    public static ProblemResult NoRole { get; } = Problems.InvalidField.ToResult("role must be member or manager.");

    /// <returns>Null if there is no such role.</returns>
    public static string? RoleOf(string? sent) =>
        sent is null or "" ? Group.Member
        : sent is Group.Member or Group.Manager ? sent
        : null;

    public static bool May(Caller caller, AccessAction action, Group group) => Group.Allows(Caller.PrincipalOf(caller), action, group.Role);

    public static IResult? RefusalOf(GroupOutcome outcome) =>
        outcome switch
        {
            GroupOutcome.UnknownGroup => Problems.UnknownGroup.ToResult(),
            GroupOutcome.UnknownUser => Problems.UnknownUser.ToResult(),
            GroupOutcome.NameTaken => Problems.GroupNameTaken.ToResult(),
            GroupOutcome.Full => Problems.GroupFull.ToResult(),
            _ => null,
        };

    public static ProblemResult? RefuseSearch(string? q) =>
        q?.IsText() == false ? Problems.InvalidField.ToResult("q must not contain control characters.") : null;

    /// <returns>An id that nothing has, if the text is no id.</returns>
    public static Guid IdOf(string text) => Guid.TryParseExact(text, "D", out var id) ? id : Guid.Empty;

    public async Task<Group?> FindAsync(Caller caller, Guid id, CancellationToken ct) =>
        await groups.FindAsync(caller.UserId, id, ct) is { } group && May(caller, AccessAction.Find, group) ? group : null;

    /// <summary>Runs a handler for the group's managers and for admins.</summary>
    public async Task<IResult> EditAsync(Caller caller, string groupId, Func<GroupEditor, Task<IResult>> handle, CancellationToken ct) =>
        await FindAsync(caller, IdOf(groupId), ct) is not { } group ? Problems.UnknownGroup.ToResult()
        : May(caller, AccessAction.Edit, group) ? await handle(new(group.Id, caller.UserId, caller.IsAdmin, links.SendsMail))
        : Problems.Forbidden.ToResult();
}
