using Lifecycle.Contracts.Addresses;

namespace VideoPlatform.Cli.Commands;

internal static class ShareCommands
{
    private static readonly Argument<string> _kind = new Argument<string>("kind").AcceptOnlyFromAmong("video", "playlist", "channel");
    private static readonly Argument<string> _id = new("id") { Description = "The video's, playlist's or channel's id" };
    private static readonly Argument<string> _who = new("who") { Description = "An email address, a group's name, or an id" };
    private static readonly Option<string> _role = new Option<string>("--role")
    {
        Description = "What they may do [default: viewer]",
    }.AcceptOnlyFromAmong("viewer", "editor");

    public static Command All() =>
        new("share", "Share a video, playlist or channel with people and groups")
        {
            CommandCall.Define("list", "List who can watch, and why", [_kind, _id], ListAsync),
            CommandCall.Define("add", "Give a person or group a role, or change it", [_kind, _id, _who, _role], AddAsync),
            CommandCall.Define("remove", "Remove a person or group", [_kind, _id, _who], RemoveAsync),
        };

    private static ContentKind KindOf(CommandCall call) => Enum.Parse<ContentKind>(call.Get(_kind), ignoreCase: true);

    private static async Task ListAsync(CommandCall call, CancellationToken ct)
    {
        var access = await call.Client.GetAccessAsync(KindOf(call), call.Get(_id), ct);
        call.Print.Fields(
            access,
            [
                ("owner", access.Owner.Email),
                ("visibility", access.Visibility),
                .. access.Grants.Select(grant => (grant.Role, (object?)Describe(grant))),
                .. access.ShareLinks.Select(link => ("share link", (object?)$"{link.Url} until {link.ExpiresAt:yyyy-MM-dd}")),
                .. access.Through.Select(parent => ("through", (object?)$"{parent.Title} ({parent.Kind} {parent.Id})")),
                ("not listed", access.ThroughTotal > access.Through.Count ? $"{access.ThroughTotal - access.Through.Count}" : null),
            ]
        );
    }

    private static async Task AddAsync(CommandCall call, CancellationToken ct)
    {
        var role = call.Get(_role) ?? "viewer";
        var grant = Guid.TryParseExact(call.Get(_who), "D", out var id)
            ? await call.Client.GrantAccessAsync(KindOf(call), call.Get(_id), id, role, ct)
            : await call.Client.ShareAsync(KindOf(call), call.Get(_id), call.Get(_who), role, ct);
        call.Print.Fields(grant, (grant.Role, Describe(grant)), ("pass on", grant.Url));
    }

    private static async Task RemoveAsync(CommandCall call, CancellationToken ct)
    {
        var who = call.Get(_who).Trim();
        var access = await call.Client.GetAccessAsync(KindOf(call), call.Get(_id), ct);
        var named = Named(who, access.Grants, grant => Guid.TryParse(who, out var id) && grant.Id == id ? who : grant.Label);
        if (named is not [var only])
        {
            throw new ExitException(ExitStatus.Usage, $"{named.Count} entries match '{who}'. Use an id from 'vp share list --json'.");
        }

        await call.Client.RevokeAccessAsync(KindOf(call), call.Get(_id), only.Id, ct);
        call.Print.Result(new { id = only.Id }, "Removed.");
    }

    /// <summary>Finds the entries with this name, or else those with another spelling of this address.</summary>
    internal static List<T> Named<T>(string text, IReadOnlyList<T> all, Func<T, string?> nameOf) =>
        all.Where(each => text.Equals(nameOf(each), StringComparison.OrdinalIgnoreCase)).ToList() is [_, ..] exact
            ? exact
            : [.. all.Where(each => EmailAddress.IsWellFormed(text) && EmailAddress.AreSame(text, nameOf(each) ?? ""))];

    private static string Describe(GrantInfo grant) =>
        grant switch
        {
            { Kind: "offer" } => $"{grant.Label} (invited until {grant.ExpiresAt:yyyy-MM-dd})",
            { Kind: "group", ViewerAccounts: > 0 } => $"{grant.Label} (group of {grant.Members}; {grant.ViewerAccounts} can only watch)",
            { Kind: "group" } => $"{grant.Label} (group of {grant.Members})",
            { ViewerAccounts: > 0 } => $"{grant.Label} (cannot edit until an admin changes the account's role)",
            _ => grant.Label,
        };
}
