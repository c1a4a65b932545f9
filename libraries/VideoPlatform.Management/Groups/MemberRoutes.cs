using static VideoPlatform.Management.Groups.GroupAccess;

namespace VideoPlatform.Management.Groups;

/// <summary>Routes of <c>/api/v1/groups/{groupId}/members</c>, for the group's managers and for admins.</summary>
internal static class MemberRoutes
{
    public static void MapMembers(this RouteGroupBuilder members)
    {
        members
            .MapGet("/", ListAsync)
            .Describe("listGroupMembers", "List a group's members")
            .Query<string>("q", "What the address or a name must contain.")
            .Reads(Parameters.Paging)
            .Returns<MembersBody>(200, "A page of members.")
            .WithExample(
                $$"""
                {"members":[{"user_id":"{{Example.User}}","role":"member","email":"user@example.com","email_verified":true,"by_sso":false,
                  "created_at":"2025-01-17T09:50:00Z"}]}
                """
            )
            .Fails(Problems.Forbidden);
        members.MapMemberImport();
        members
            .MapPut("/{userId}", SetAsync)
            .Describe("setGroupMember", "Add an account, or change its role")
            .Takes<MemberRequest>("""{"role":"member"}""")
            .Returns(204, "The account has the role.")
            .Fails(Problems.Forbidden, Problems.GroupFull);
        members
            .MapDelete("/{userId}", RemoveAsync)
            .Describe("removeGroupMember", "Remove a member")
            .Returns(204, "The account loses what was shared with the group.")
            .Fails(Problems.Forbidden);
    }

    private static Task<IResult> ListAsync(
        Caller caller,
        string groupId,
        GroupAccess access,
        MemberStore members,
        string? q,
        string? after,
        int? limit,
        CancellationToken ct
    ) =>
        access.EditAsync(
            caller,
            groupId,
            async editor =>
            {
                if ((Page.Read(after, limit, out var page) ?? RefuseSearch(q)) is { } refusal)
                {
                    return refusal;
                }

                var (shown, next) = page.Cut(await members.ListAsync(editor, $"{q}".Trim(), page.Below, page.Asked, ct), each =>
                    each.UserId
                );
                return PlainJson.Answer(new MembersBody([.. shown.Select(BodyOf)], next), GroupJson.Default.MembersBody);
            },
            ct
        );

    private static Task<IResult> SetAsync(
        Caller caller,
        string groupId,
        string userId,
        MemberRequest? request,
        GroupAccess access,
        MemberStore members,
        CancellationToken ct
    ) =>
        access.EditAsync(
            caller,
            groupId,
            async editor =>
                RoleOf(request?.Role) is { } role
                    ? RefusalOf(await members.SetAsync(editor, IdOf(userId), request?.Role is null ? null : role, ct))
                        ?? Results.NoContent()
                    : NoRole,
            ct
        );

    private static Task<IResult> RemoveAsync(
        Caller caller,
        string groupId,
        string userId,
        GroupAccess access,
        MemberStore members,
        CancellationToken ct
    ) =>
        access.EditAsync(
            caller,
            groupId,
            async editor => RefusalOf(await members.RemoveAsync(editor, IdOf(userId), ct)) ?? Results.NoContent(),
            ct
        );

    private static MemberBody BodyOf(GroupMember member) =>
        new(
            member.UserId,
            member.Email,
            member.IsVerified,
            member.DisplayName,
            member.Role,
            member.IsBySso,
            member.CreatedAt,
            member.ListedName
        );
}
