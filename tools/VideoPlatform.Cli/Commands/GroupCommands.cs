namespace VideoPlatform.Cli.Commands;

internal static class GroupCommands
{
    private static readonly Argument<string> _group = new("group") { Description = "The group's name or id" };
    private static readonly Argument<string> _name = new("name") { Description = "1 to 100 characters" };
    private static readonly Argument<string> _person = new("person") { Description = "An email address or an id" };
    private static readonly Option<string> _role = new("--role") { Description = "member or manager [default: member]" };

    public static Command All()
    {
        var groups = CommandCall.Define("groups", "List and manage groups", [], ListAsync);
        groups.Add(CommandCall.Define("list", "List your groups, or all as an admin", [], ListAsync));
        groups.Add(CommandCall.Define("create", "Create a group", [_name], CreateAsync));
        groups.Add(Changing("rename", "Rename a group", [_name], (call, id, ct) => call.Client.RenameGroupAsync(id, call.Get(_name), ct)));
        groups.Add(Changing("delete", "Delete a group", [], (call, id, ct) => call.Client.DeleteGroupAsync(id, ct)));
        groups.Add(CommandCall.Define("members", "List the members", [_group], ListMembersAsync));
        groups.Add(GroupAddCommand.Define(_group, _role, GroupAsync));
        groups.Add(
            Changing("set", "Change a member's role, or add an account by its id", [_person, _role], async (call, id, ct) =>
                await call.Client.SetGroupMemberAsync(id, await MemberAsync(call, id, ct), call.Get(_role) ?? "member", ct)
            )
        );
        groups.Add(
            Changing("remove", "Remove a member", [_person], async (call, id, ct) =>
                await call.Client.RemoveGroupMemberAsync(id, await MemberAsync(call, id, ct), ct)
            )
        );
        groups.Add(CommandCall.Define("offers", "List the open invitations with their links", [_group], ListOffersAsync));
        groups.Add(Changing("withdraw", "Withdraw an invitation", [_person], WithdrawAsync));
        return groups;
    }

    private static Command Changing(
        string name,
        string description,
        Symbol[] inputs,
        Func<CommandCall, Guid, CancellationToken, Task> change
    ) => CommandCall.Define(name, description, [_group, .. inputs], async (call, ct) =>
        {
            var id = await GroupAsync(call, ct);
            await change(call, id, ct);
            call.Print.Result(new { id }, "Done.");
        });

    private static async Task ListAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(await call.Client.ListAllGroupsAsync(ct: ct).ToListAsync(ct), ["ID", "ROLE", "MEMBERS", "NAME"], group =>
            [group.Id, group.Role, group.MemberCount, group.Name]
        );

    private static async Task CreateAsync(CommandCall call, CancellationToken ct)
    {
        var group = await call.Client.CreateGroupAsync(call.Get(_name), ct);
        call.Print.Result(group, $"{group.Id}");
    }

    private static async Task ListMembersAsync(CommandCall call, CancellationToken ct)
    {
        var members = await call.Client.ListGroupMembersAsync(await GroupAsync(call, ct), ct: ct).ToListAsync(ct);
        call.Print.Table(members, ["ID", "ROLE", "EMAIL", "NAME"], each =>
            [each.UserId, each.Role, each.Email, each.ListedName ?? each.DisplayName]
        );
    }

    private static async Task ListOffersAsync(CommandCall call, CancellationToken ct)
    {
        var offers = await call.Client.ListGroupOffersAsync(await GroupAsync(call, ct), ct).ToListAsync(ct);
        call.Print.Table(offers, ["EMAIL", "ROLE", "MAIL", "LINK"], each => [each.Email, each.Role, each.Mail, LinkOf(call, each.Url)]);
    }

    private static async Task WithdrawAsync(CommandCall call, Guid id, CancellationToken ct)
    {
        var offers = call.Client.ListGroupOffersAsync(id, ct);
        await call.Client.WithdrawGroupOfferAsync(id, await FindAsync(call.Get(_person), offers, each => (each.Id, each.Email), ct), ct);
    }

    internal static string? LinkOf(CommandCall call, string? url) =>
        url is ['/', ..] ? call.Client.Endpoint.GetLeftPart(UriPartial.Authority) + url : url;

    private static Task<Guid> GroupAsync(CommandCall call, CancellationToken ct) =>
        FindAsync(call.Get(_group), call.Client.ListAllGroupsAsync(call.Get(_group), ct), each => (each.Id, each.Name), ct);

    private static Task<Guid> MemberAsync(CommandCall call, Guid id, CancellationToken ct) =>
        FindAsync(call.Get(_person), call.Client.ListGroupMembersAsync(id, call.Get(_person), ct), each => (each.UserId, each.Email), ct);

    private static async Task<Guid> FindAsync<T>(
        string text,
        IAsyncEnumerable<T> all,
        Func<T, (Guid Id, string? Name)> read,
        CancellationToken ct
    ) =>
        Guid.TryParse(text, out var id)
            ? id
            : ShareCommands.Named(text, await all.Select(read).ToListAsync(ct), each => each.Name) switch
            {
                [var only] => only.Id,
                [] => throw new ExitException(ExitStatus.Failed, $"'{text}' was not found."),
                _ => throw new ExitException(ExitStatus.Usage, $"Several people have the address '{text}'. Use an id."),
            };
}
