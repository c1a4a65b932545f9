namespace VideoPlatform.Management.Sharing;

/// <summary>Reads grants, and finds those whom an owner names. Names match only as a whole, so accounts cannot be searched.</summary>
public sealed class GrantList(LifecycleDatabase database)
{
    public async Task<List<GrantEntry>> ListAsync(GrantTarget target, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return await ReadAsync(connection, target, null, ct);
    }

    public async Task<string> OwnerEmailAsync(GrantTarget target, CancellationToken ct) =>
        await database.Source.FirstAsync("select email from users where id = $1", [target.OwnerId], row => row.GetString(0), ct) ?? "";

    public Task<Guid?> FindGroupAsync(string name, CancellationToken ct) =>
        database.Source.FirstAsync("select id from groups where lower(name) = lower($1)", [name], row => (Guid?)row.GetGuid(0), ct);

    /// <summary>Finds the account with this address if it has verified it, owns the target, or has accepted its offer.</summary>
    public Task<Guid?> FindAccountAsync(GrantTarget target, string email, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select id from users u
            where {AddressSql.Same("u.email", "$1")} and closed_at is null and (verified_email = lower(email) or id = $2
                or exists (select from grants g where g.{target.Column} = $3 and g.user_id = u.id and {AddressSql.Same("g.email", "$1")}))
            """,
            [email, target.OwnerId, target.Key],
            row => (Guid?)row.GetGuid(0),
            ct
        );

    /// <summary>Leaves out closed accounts, and a grantee that has become the owner by a transfer.</summary>
    internal static Task<List<GrantEntry>> ReadAsync(NpgsqlConnection connection, GrantTarget target, Guid? only, CancellationToken ct) =>
        connection.ListAsync(
            $"""
            select coalesce(u.id, r.id), case when r.id is null then 'user' else 'group' end, g.role,
                coalesce(r.name, case when g.email is null and u.disabled_at is null then u.display_name end), g.email, m.members,
                case when g.role = 'editor' then coalesce(m.viewers, (u.role = 'viewer')::int) else 0 end
            from grants g left join users u on u.id = g.user_id left join groups r on r.id = g.group_id
            left join lateral (
                select count(*)::int as members, count(*) filter (where a.role = 'viewer')::int as viewers
                from group_members m join users a on a.id = m.user_id and a.closed_at is null where m.group_id = r.id
            ) m on r.id is not null
            where g.{target.Column} = $1 and u.closed_at is null and g.user_id is distinct from $2
                and ($3::uuid is null or coalesce(g.user_id, g.group_id) = $3)
            order by g.created_at, g.id
            """,
            [target.Key, target.OwnerId, only],
            row => new GrantEntry(
                row.GetGuid(0),
                row.GetString(1),
                row.GetString(2),
                row.GetNullable<string>(3),
                row.GetNullable<string>(4),
                row.GetNullable<int?>(5),
                row.GetInt32(6)
            ),
            ct
        );
}
