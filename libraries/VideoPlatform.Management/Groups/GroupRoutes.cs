using static VideoPlatform.Management.Groups.GroupAccess;

namespace VideoPlatform.Management.Groups;

/// <summary>Routes of <c>/api/v1/groups</c>. Admins create, rename and delete groups.</summary>
internal static class GroupRoutes
{
    private const int MaxName = 100;
    private const string Named = """{"name":"Class 7b"}""";
    private const string Sample = $$"""
        {"id":"{{Example.Key}}","name":"Class 7b","role":"manager","member_count":28,"created_at":"2025-01-17T09:50:00Z"}
        """;

    public static IServiceCollection AddGroups(this IServiceCollection services) =>
        services
            .AddSingleton<GroupStore>()
            .AddSingleton<MemberStore>()
            .AddSingleton<ClaimedGroups>()
            .AddSingleton<GroupAccess>()
            .AddSingleton<MemberImport>()
            .AddBodies(GroupJson.Default);

    public static void MapGroups(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Groups", "Classes and teams, with which videos, playlists and channels can be shared.");
        var groups = routes.MapGroup("/api/v1/groups").RequireAuthorization().AllowViewers();
        groups
            .MapGet("/", ListAsync)
            .Describe("listGroups", "List your groups, or all as an admin")
            .Query<string>("q", "What the name must contain.")
            .Reads(Parameters.Paging)
            .Returns<GroupsBody>(200, "A page of groups.", $$"""{"groups":[{{Sample}}]}""");
        groups.MapGet("/{groupId}", GetAsync).Describe("getGroup", "Get a group").Returns<GroupBody>(200, "The group.", Sample);
        groups.MapGroup("/{groupId}/members").MapMembers();
        groups.MapGroup("/{groupId}/offers").MapGroupOffers();

        var admin = routes.MapGroup("/api/v1/groups").RequireAuthorization(AccountAuthentication.AdminOnly);
        admin
            .MapPost("/", CreateAsync)
            .Describe("createGroup", "Create a group")
            .Takes<GroupRequest>(Named)
            .Returns<GroupBody>(201, "The group.", Sample)
            .Fails(Problems.GroupNameTaken);
        admin
            .MapPatch("/{groupId}", RenameAsync)
            .Describe("renameGroup", "Rename a group")
            .Takes<GroupRequest>(Named)
            .Returns<GroupBody>(200, "The group.", Sample)
            .Fails(Problems.GroupNameTaken);
        admin
            .MapDelete("/{groupId}", DeleteAsync)
            .Describe("deleteGroup", "Move a group to the trash")
            .Returns(204, "Its members lose what was shared with it. Their accounts stay.");
    }

    private static async Task<IResult> ListAsync(
        Caller caller,
        GroupStore groups,
        string? q,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if ((Page.Read(after, limit, out var page) ?? RefuseSearch(q)) is { } refusal)
        {
            return refusal;
        }

        var rows = await groups.ListAsync(caller.UserId, caller.OnlyOwner is null, Tidy(q), page.Below, page.Asked, ct);
        var (shown, next) = page.Cut(rows, group => group.Id);
        return PlainJson.Answer(new GroupsBody([.. shown.Select(group => BodyOf(caller, group))], next), GroupJson.Default.GroupsBody);
    }

    private static async Task<IResult> GetAsync(Caller caller, string groupId, GroupAccess access, CancellationToken ct) =>
        Show(caller, await access.FindAsync(caller, IdOf(groupId), ct), Status200OK);

    private static async Task<IResult> CreateAsync(Caller caller, GroupRequest request, GroupStore groups, CancellationToken ct)
    {
        var (id, name) = (Guid.CreateVersion7(), Tidy(request.Name));
        return RefuseName(name)
            ?? RefusalOf(await groups.CreateAsync(id, name, ct))
            ?? Show(caller, await groups.FindAsync(caller.UserId, id, ct), Status201Created);
    }

    private static async Task<IResult> RenameAsync(
        Caller caller,
        string groupId,
        GroupRequest request,
        GroupStore groups,
        CancellationToken ct
    )
    {
        var (id, name) = (IdOf(groupId), Tidy(request.Name));
        return RefuseName(name)
            ?? RefusalOf(await groups.RenameAsync(id, name, ct))
            ?? Show(caller, await groups.FindAsync(caller.UserId, id, ct), Status200OK);
    }

    private static async Task<IResult> DeleteAsync(string groupId, GroupStore groups, CancellationToken ct) =>
        RefusalOf(await groups.DeleteAsync(IdOf(groupId), ct)) ?? Results.NoContent();

    /// <summary>Collapses spaces as a page does, so that a name can be typed as it is shown.</summary>
    private static string Tidy(string? name) => string.Join(' ', $"{name}".Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>The Share panel takes a text with an at sign for an address.</summary>
    private static ProblemResult? RefuseName(string name) =>
        name.Length is > 0 and <= MaxName && name.IsText() && !name.Contains('@')
            ? null
            : Problems.InvalidField.ToResult($"A group's name must have 1 to {MaxName} characters, and no @.");

    private static IResult Show(Caller caller, Group? group, int status) =>
        group is null
            ? Problems.UnknownGroup.ToResult()
            : PlainJson.Answer(BodyOf(caller, group), GroupJson.Default.GroupBody, statusCode: status);

    private static GroupBody BodyOf(Caller caller, Group group) =>
        new(
            group.Id,
            group.Name,
            group.Role,
            May(caller, AccessAction.Edit, group) ? group.MemberCount : null,
            group.CreatedAt,
            group.ListedName
        );
}
