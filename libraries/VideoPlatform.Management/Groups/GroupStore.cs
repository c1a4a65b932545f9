using Lifecycle.Store.Trash;

namespace VideoPlatform.Management.Groups;

/// <param name="Role">The reader's role, or null if the reader is no member.</param>
/// <param name="ListedName">The reader's name in the group's class list.</param>
public sealed record Group(Guid Id, string Name, string? Role, int MemberCount, DateTimeOffset CreatedAt, string? ListedName)
{
    public const string Member = "member";
    public const string Manager = "manager";

    /// <summary>Members and open offers together.</summary>
    public const int MaxSize = 20_000;

    /// <summary>Treats a member like the holder of a viewer's grant, and a manager like an editor.</summary>
    public static bool Allows(Principal caller, AccessAction action, string? role)
    {
        GrantRole? granted =
            role is null ? null
            : role == Manager ? GrantRole.Editor
            : GrantRole.Viewer;
        return (caller with { Role = granted }).May(action, new(null, Visibility.Private));
    }
}

public enum GroupOutcome
{
    Done,
    UnknownGroup,
    UnknownUser,
    NameTaken,
    Full,
}

/// <summary>Stores the groups. Names are unique regardless of case.</summary>
public sealed class GroupStore(LifecycleDatabase database, TrashCan trash)
{
    private const string Select = """
        select g.id, g.name, m.role, (select count(*)::integer from group_members where group_id = g.id) as member_count,
            g.created_at, m.listed_name
        from groups g left join group_members m on m.group_id = g.id and m.user_id = $1
        """;

    public Task<Group?> FindAsync(Guid readerId, Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where g.id = $2", [readerId, id], Map, ct);

    /// <summary>Lists the reader's groups, or all. Newest first.</summary>
    /// <param name="part">What the name must contain.</param>
    public async Task<IReadOnlyList<Group>> ListAsync(Guid readerId, bool all, string part, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            {Select} where strpos(lower(g.name), lower($2)) > 0 and ($3::uuid is null or g.id < $3) {(all ? "" : "and m.user_id = $1")}
            order by g.id desc limit $4
            """,
            [readerId, part, below, most],
            Map,
            ct
        );

    public Task<GroupOutcome> CreateAsync(Guid id, string name, CancellationToken ct) =>
        ChangeAsync("group.create", "insert into groups (id, name) values ($1, $2) returning name", [id, name], ct);

    public Task<GroupOutcome> RenameAsync(Guid id, string name, CancellationToken ct) =>
        ChangeAsync("group.update", "update groups set name = $2 where id = $1 returning name", [id, name], ct);

    /// <summary>Moves it to the trash, with its memberships, offers and grants.</summary>
    public async Task<GroupOutcome> DeleteAsync(Guid id, CancellationToken ct)
    {
        var period = await trash.PeriodAsync(ct);
        await using var transaction = await database.BeginAsync(ct);
        await TrashCan.LockAsync(transaction, ct);
        await TrashCan.PutAsync(transaction, "group", id, period, ct);
        return await ChangeAsync(transaction, "group.delete", "delete from groups where id = $1 returning name", [id], ct);
    }

    private static Group Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<Group>());

    private async Task<GroupOutcome> ChangeAsync(string action, string sql, object[] parameters, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        return await ChangeAsync(transaction, action, sql, parameters, ct);
    }

    /// <param name="parameters">The first is the group's id.</param>
    private static async Task<GroupOutcome> ChangeAsync(
        LifecycleTransaction transaction,
        string action,
        string sql,
        object[] parameters,
        CancellationToken ct
    )
    {
        try
        {
            if (await transaction.Connection.ScalarAsync<string>(sql, parameters, ct) is not { } name)
            {
                return GroupOutcome.UnknownGroup;
            }

            await transaction.AuditAsync(action, parameters[0], [("name", name)], ct);
            await transaction.CommitAsync(ct);
            return GroupOutcome.Done;
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            return GroupOutcome.NameTaken;
        }
    }
}
