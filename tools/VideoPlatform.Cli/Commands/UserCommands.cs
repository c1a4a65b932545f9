using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class UserCommands
{
    private static readonly Argument<Guid> _id = new("account") { Description = "The account's id" };
    private static readonly Argument<string> _to = new("to") { Description = "The new owner's id or email address" };
    private static readonly Option<string> _query = new("--find") { Description = "A part of the address, or an LMS's id for the person" };
    private static readonly Option<Guid?> _of = new("--account") { Description = "For admins: another account's id" };
    private static readonly Option<Guid[]> _accounts = new("--account") { Description = "An account's id; can be repeated" };
    private static readonly Option<Guid[]> _groups = new("--group") { Description = "A group's id, for its members; can be repeated" };
    private static readonly Option<bool> _keep = new("--keep-content") { Description = "With delete: leave what they own to the admins" };
    private static readonly Option<bool> _yes = new("--yes") { Description = "Do it, instead of showing the preview" };

    private static readonly Argument<string> _action = new Argument<string>("action")
    {
        Description = "A new role, or what to do",
    }.AcceptOnlyFromAmong("viewer", "user", "suspend", "reinstate", "delete");

    public static Command All()
    {
        var users = CommandCall.Define("users", "List accounts, and hand over or erase them", [_query, Limit], async (call, ct) =>
            call.Print.Table(
                await call.Client.ListUsersAsync(call.Get(_query), ct).Take(call.Get(Limit) ?? int.MaxValue).ToListAsync(ct),
                ["ID", "ROLE", "SUSPENDED", "EMAIL"],
                user => [user.Id, user.Role, user.Disabled ? "yes" : "no", user.Email]
            )
        );
        users.Add(
            CommandCall.Define("change", "Change many accounts, after a preview", [_action, _accounts, _groups, _keep, _yes], ChangeAsync)
        );
        users.Add(CommandCall.Define("transfer", "Give all that an account owns to another", [_id, _to], TransferAsync));
        users.Add(CommandCall.Define("data", "Print what is stored about you, as JSON", [_of], ExportAsync));
        users.Add(CommandCall.Define("erase", "Remove what identifies a deleted account", [_id], EraseAsync));
        return users;
    }

    private static async Task ChangeAsync(CommandCall call, CancellationToken ct)
    {
        var selection = await call.Client.PreviewAccountsAsync(call.Get(_accounts) ?? [], call.Get(_groups) ?? [], ct);
        if (!call.Get(_yes))
        {
            call.Print.Table(selection.Accounts, ["ID", "VIDEOS", "COURSES", "CHANNELS", "OTHER GROUPS", "EMAIL"], user =>
                [user.Id, user.Videos, user.Playlists, user.Channels, user.OtherGroups, user.Email]
            );
            Printer.Warn("Nothing was changed. Add --yes to change these accounts.");
            return;
        }

        SelectionOutcomeInfo done = new(0, [], [.. selection.Accounts.Select(user => user.Id)]);
        while (done.Remaining.Count > 0)
        {
            var next = await call.Client.ChangeAccountsAsync(done.Remaining, call.Get(_action), call.Get(_keep), ct);
            done = new(done.Changed + next.Changed, [.. done.Skipped, .. next.Skipped], next.Remaining);
        }

        call.Print.Fields(done, ("changed", done.Changed), ("skipped", done.Skipped.Count + selection.Admins));
    }

    private static async Task TransferAsync(CommandCall call, CancellationToken ct)
    {
        TransferInfo done = new(0, Complete: false);
        while (!done.Complete)
        {
            var next = await call.Client.TransferVideosAsync(call.Get(_id), call.Get(_to), ct);
            done = new(done.Transferred + next.Transferred, next.Complete)
            {
                Playlists = done.Playlists + next.Playlists,
                Channels = done.Channels + next.Channels,
            };
        }

        call.Print.Fields(done, ("videos", done.Transferred), ("courses", done.Playlists), ("channels", done.Channels));
    }

    private static async Task ExportAsync(CommandCall call, CancellationToken ct)
    {
        await using var output = Console.OpenStandardOutput();
        await (call.Get(_of) is { } id ? call.Client.DownloadUserDataAsync(id, output, ct) : call.Client.DownloadOwnDataAsync(output, ct));
    }

    private static async Task EraseAsync(CommandCall call, CancellationToken ct)
    {
        var erased = await call.Client.EraseUserAsync(call.Get(_id), ct);
        call.Print.Result(
            erased,
            [
                erased.Complete ? "Erased." : "Erased. Its videos and streams are still being removed.",
                .. erased.Held.Select(hold => $"A hold keeps video {hold.VideoId}: {hold.Reason}"),
                erased.Unchanged,
            ]
        );
    }
}
