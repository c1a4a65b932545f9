using System.Text;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Commands;

/// <summary><c>vp groups add</c>: sends a class list, or shows how it is read.</summary>
internal static class GroupAddCommand
{
    private static readonly Argument<string[]> _addresses = new("address")
    {
        Description = "Email addresses",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private static readonly Option<string> _file = new("--file") { Description = "An .xlsx, CSV or text file with addresses" };
    private static readonly Option<string> _sheet = new("--sheet") { Description = "The name of the workbook's sheet to read" };
    private static readonly Option<string> _column = new("--column") { Description = "The heading or number of the column to read" };
    private static readonly Option<string> _names = new("--name-column") { Description = "The column with the people's names" };
    private static readonly Option<string> _surnames = new("--surname-column") { Description = "The column with their last names" };
    private static readonly Option<string> _accountRole = new("--account-role")
    {
        Description = "Of new accounts: viewer (can only watch) or user [default: as registration gives]",
    };
    private static readonly Option<bool> _dryRun = new("--dry-run") { Description = "Only show whom the list names" };

    public static Command Define(Argument<string> group, Option<string> role, Func<CommandCall, CancellationToken, Task<Guid>> findGroup) =>
        CommandCall.Define(
            "add",
            "Add or invite people",
            [group, _addresses, _file, _sheet, _column, _names, _surnames, role, _accountRole, _dryRun],
            async (call, ct) =>
            {
                var list = ListOf(call);
                MemberListOptions options = new()
                {
                    Role = call.Get(role),
                    AccountRole = call.Get(_accountRole),
                    Sheet = call.Get(_sheet),
                    Column = call.Get(_column),
                    NameColumn = call.Get(_names),
                    SurnameColumn = call.Get(_surnames),
                };
                var id = await findGroup(call, ct);
                await (call.Get(_dryRun) ? PreviewAsync(call, id, list, options, ct) : AddAsync(call, id, list, options, ct));
            }
        );

    private static byte[] ListOf(CommandCall call) =>
        (call.Get(_file), call.Get(_addresses)) switch
        {
            ({ } path, []) => LocalFiles.ReadSmall(path),
            (null, [_, ..] addresses) => Encoding.UTF8.GetBytes(string.Join('\n', addresses)),
            _ => throw new ExitException(ExitStatus.Usage, "Give either addresses or --file."),
        };

    private static async Task AddAsync(CommandCall call, Guid id, byte[] list, MemberListOptions options, CancellationToken ct)
    {
        var lines = await call.Client.ImportGroupMembersAsync(id, list, options, ct);
        call.Print.Table(lines, ["LINE", "OUTCOME", "TEXT", "LINK"], each =>
            [each.Line, each.Outcome, each.Text, GroupCommands.LinkOf(call, each.Url)]
        );
        FailIfInvalid(lines, "The others were applied.");
    }

    private static async Task PreviewAsync(CommandCall call, Guid id, byte[] list, MemberListOptions options, CancellationToken ct)
    {
        var preview = await call.Client.PreviewGroupMembersAsync(id, list, options, ct);
        if (preview.Refusal is { } refusal)
        {
            throw new ExitException(ExitStatus.Failed, refusal);
        }

        call.Print.Table(preview.Lines, ["LINE", "OUTCOME", "TEXT", "NAME", "COLUMN"], each =>
            [each.Line, each.Outcome, each.Text, each.Name, each.Outcome == "ready" ? preview.Column : null]
        );
        FailIfInvalid(preview.Lines, "Nothing was changed.");
    }

    private static void FailIfInvalid(IReadOnlyList<MemberLine> lines, string others)
    {
        var causes = lines.Where(each => each.Outcome == "invalid").GroupBy(each => each.Cause, each => each.Line).ToList();
        if (causes.Count > 0)
        {
            var named = causes.Select(cause => $"Line {string.Join(", ", cause.Distinct())}: {cause.Key}");
            throw new ExitException(ExitStatus.Failed, $"Some lines have no valid address. {others} {string.Join(' ', named)}");
        }
    }
}
