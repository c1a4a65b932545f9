using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Groups;

namespace VideoPlatform.Management.YearEnd;

/// <summary>Changes many accounts or groups. A change names each account, so it affects only those in its preview.</summary>
internal static class SelectionRoutes
{
    private const int MaxIds = 1000;
    private const string Outcome = """{"changed":28,"skipped":[],"remaining":[]}""";

    /// <summary>No change begins after this, so that the response arrives before a client's timeout.</summary>
    private static readonly TimeSpan _runFor = TimeSpan.FromSeconds(15);

    private static ProblemResult TooMany => Problems.InvalidField.ToResult($"Select 1 to {MaxIds} accounts or groups.");

    public static IServiceCollection AddYearEnd(this IServiceCollection services) =>
        services
            .AddSingleton<Selections>()
            .AddSingleton<LapsedLmsAccounts>()
            .AddBodies(SelectionJson.Default)
            .AddPeriodicService<LapsedLmsAccounts>("lapsed LMS accounts", TimeSpan.FromMinutes(15), (accounts, ct) =>
                accounts.PassAsync(ct)
            );

    public static void MapYearEnd(this IEndpointRouteBuilder routes)
    {
        var admin = routes
            .Tagged("Selections", "Changes of many accounts or groups, as at the end of a year.")
            .MapGroup("/api/v1")
            .RequireAuthorization(AccountAuthentication.AdminOnly);
        admin
            .MapPost("/users/batch/preview", PreviewAsync)
            .Describe("previewAccountBatch", $"List the accounts of a selection, up to {MaxIds}, with what they own")
            .Takes<SelectionRequest>($$"""{"group_ids":["{{Example.Key}}"]}""")
            .Returns<SelectionBody>(200, "Nothing was changed.")
            .WithExample(
                $$"""
                {"accounts":[{"id":"{{Example.User}}","email":"user@example.com","role":"user","disabled":false,"videos":2,"playlists":0,
                  "channels":0,"other_groups":1}],"admins":0}
                """
            );
        admin
            .MapPost("/users/batch", ChangeAccountsAsync)
            .Describe("changeAccounts", $"Change the role of up to {MaxIds} accounts, or suspend, reinstate or delete them")
            .Takes<AccountBatchRequest>($$"""{"user_ids":["{{Example.User}}"],"action":"suspend"}""")
            .Returns<SelectionOutcome>(200, "What was done.", Outcome);
        admin
            .MapPost("/groups/batch", DeleteGroupsAsync)
            .Describe("deleteGroups", $"Move up to {MaxIds} groups to the trash")
            .Takes<GroupBatchRequest>($$"""{"group_ids":["{{Example.Key}}"],"action":"delete"}""")
            .Returns<SelectionOutcome>(200, "What was done.", Outcome);
    }

    private static async Task<IResult> PreviewAsync(SelectionRequest request, Selections selections, CancellationToken ct)
    {
        Guid[] users = [.. request.UserIds ?? []],
            groups = [.. request.GroupIds ?? []];
        return
            users.Length + groups.Length is > 0 and <= MaxIds
            && await selections.AccountsAsync(users, groups, MaxIds + 1, ct) is { Count: <= MaxIds } all
            ? PlainJson.Answer(
                new SelectionBody(all.FindAll(each => each.Role != "admin"), all.Count(each => each.Role == "admin")),
                SelectionJson.Default.SelectionBody
            )
            : TooMany;
    }

    private static async Task<IResult> ChangeAccountsAsync(
        AccountBatchRequest request,
        Caller caller,
        UserStore users,
        UserRights rights,
        BarredStreams streams,
        TimeProvider time,
        CancellationToken ct
    )
    {
        if (request.Action is not ("viewer" or "user" or "suspend" or "reinstate" or "delete"))
        {
            return Problems.InvalidField.ToResult("action must be viewer, user, suspend, reinstate or delete.");
        }

        var role = RoleNames.Parse(request.Action);
        UserChange change = new(role, null, SetsDailyQuota: false, null, role is null ? request.Action == "suspend" : null);
        var result = await RunAsync(request.UserIds, ChangeAsync, time);
        await streams.PassAsync(ct);
        return result;

        async Task<bool> ChangeAsync(Guid id) =>
            await users.FindAsync(id, ct) is { Role: not Role.Admin }
            && await (
                request.Action == "delete"
                    ? rights.DeleteAsync(caller.UserId, id, ct, request.KeepContent == true)
                    : rights.ChangeAsync(caller.UserId, id, change, ct)
            ) == UserChangeOutcome.Changed;
    }

    private static async Task<IResult> DeleteGroupsAsync(
        GroupBatchRequest request,
        GroupStore groups,
        TimeProvider time,
        CancellationToken ct
    ) =>
        request.Action == "delete"
            ? await RunAsync(request.GroupIds, async id => await groups.DeleteAsync(id, ct) == GroupOutcome.Done, time)
            : Problems.InvalidField.ToResult("action must be delete.");

    private static async Task<IResult> RunAsync(IReadOnlyList<Guid>? ids, Func<Guid, Task<bool>> change, TimeProvider time)
    {
        if (ids is not { Count: > 0 and <= MaxIds })
        {
            return TooMany;
        }

        var (began, changed) = (time.GetTimestamp(), 0);
        List<Guid> skipped = [],
            remaining = [];
        foreach (var id in ids.Distinct())
        {
            if (time.GetElapsedTime(began) > _runFor)
            {
                remaining.Add(id);
            }
            else if (await change(id))
            {
                changed++;
            }
            else
            {
                skipped.Add(id);
            }
        }

        return PlainJson.Answer(new SelectionOutcome(changed, skipped, remaining), SelectionJson.Default.SelectionOutcome);
    }
}
