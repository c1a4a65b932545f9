using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Groups;

/// <param name="Email">Null if the reader must not learn it.</param>
public sealed record GroupMember(
    Guid UserId,
    string? Email,
    bool IsVerified,
    string? DisplayName,
    string Role,
    bool IsBySso,
    DateTimeOffset CreatedAt,
    string? ListedName
);

/// <param name="Offer">Null if the address belongs to a member now.</param>
public sealed record AddedAddress(bool WasMember, Offer? Offer);

/// <summary>Stores who is in which group. An unverified address gets an offer instead.</summary>
public sealed class MemberStore(LifecycleDatabase database)
{
    private const string IsVerified = "(u.verified_email = lower(u.email)) is true";

    /// <summary>The newest accounts come first.</summary>
    /// <param name="part">What the address or a name must contain.</param>
    public async Task<IReadOnlyList<GroupMember>> ListAsync(GroupEditor editor, string part, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select u.id as user_id, shown.email, {IsVerified} as is_verified, u.display_name, m.role, m.by_sso as is_by_sso,
                m.created_at, m.listed_name
            from group_members m join users u on u.id = m.user_id,
                lateral (select case when $2 or not m.hides_email then u.email end) shown (email)
            where m.group_id = $1 and ($4::uuid is null or m.user_id < $4)
                and ({AddressSql.Matches("shown.email", "$3")} or strpos(lower(concat(u.display_name, ' ', m.listed_name)), lower($3)) > 0)
            order by m.user_id desc limit $5
            """,
            [editor.GroupId, editor.IsAdmin, part, below, most],
            row => row.Map(rows => rows.GetRowParser<GroupMember>()),
            ct
        );

    /// <summary>Adds all addresses or none. Members keep their roles.</summary>
    public async Task<(GroupOutcome Outcome, Dictionary<string, AddedAddress> Added)> AddAsync(
        GroupEditor editor,
        IReadOnlyList<ListedPerson> listed,
        string role,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockedGroup.LockAsync(transaction, editor, ct) is not { } group)
        {
            return (GroupOutcome.UnknownGroup, []);
        }

        var people = await transaction.Connection.ListAsync(
            $"""
            select typed.place::integer - 1, coalesce(u.id, accepted.user_id), u.id is not null,
                case when u.id is null then accepted.role else m.role end, m.by_sso is true
            from unnest($2::text[]) with ordinality typed (email, place)
            left join users u on {AddressSql.Same("u.email", "typed.email")} and {IsVerified}
            left join group_members m on m.group_id = $1 and m.user_id = u.id
            left join group_members accepted on accepted.group_id = $1 and {AddressSql.Same("accepted.offered_to", "typed.email")}
            """,
            [editor.GroupId, listed.Select(person => person.Email).ToArray()],
            row => (listed[row.GetInt32(0)], row.GetNullable<Guid>(1), row.GetBoolean(2), row.GetNullable<string>(3), row.GetBoolean(4)),
            ct
        );
        Dictionary<string, AddedAddress> added = [];
        Dictionary<Guid, string> names = [];
        foreach (var (person, userId, isVerified, held, isBySso) in people)
        {
            if (held is null ? isVerified : isBySso)
            {
                await group.SetAsync(userId, held ?? role, hidesEmail: false, ct);
            }

            var offer = held is null && !isVerified ? await group.OfferAsync(person, role, ct) : null;
            added[person.Email] = new(held is not null, offer);
            if (offer is null && person.Name is { } name)
            {
                names[userId] = name;
            }
        }

        if (added.Values.Any(each => each.Offer is { JoinsAsViewer: true }))
        {
            await transaction.UseAsync(Offer.ForViewers, ct);
        }

        await group.NameAsync([.. names.Keys], [.. names.Values], ct);
        if (await group.IsOverfullAsync(ct))
        {
            return (GroupOutcome.Full, []);
        }

        await transaction.CommitAsync(ct);
        return (GroupOutcome.Done, added);
    }

    /// <summary>Adds an account, or changes its role. Ids are public, so a manager does not learn an address in this way.</summary>
    /// <param name="role">Without one, a member keeps the current role.</param>
    public async Task<GroupOutcome> SetAsync(GroupEditor editor, Guid userId, string? role, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockedGroup.LockAsync(transaction, editor, ct) is not { } group)
        {
            return GroupOutcome.UnknownGroup;
        }

        if (!await transaction.Connection.ScalarAsync<bool>("select true from users where id = $1 and closed_at is null", [userId], ct))
        {
            return GroupOutcome.UnknownUser;
        }

        var held = await group.RoleOfAsync(userId, ct);
        role ??= held ?? Group.Member;
        if (held == Group.Manager && role != held)
        {
            await group.EndLinksOfAsync(userId, ct);
        }

        await group.SetAsync(userId, role, hidesEmail: !editor.IsAdmin, ct);
        if (held is null && await group.IsOverfullAsync(ct))
        {
            return GroupOutcome.Full;
        }

        await transaction.CommitAsync(ct);
        return GroupOutcome.Done;
    }

    public async Task<GroupOutcome> RemoveAsync(GroupEditor editor, Guid userId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockedGroup.LockAsync(transaction, editor, ct) is not { } group)
        {
            return GroupOutcome.UnknownGroup;
        }

        if (await group.RoleOfAsync(userId, ct) is not { } held)
        {
            return GroupOutcome.UnknownUser;
        }

        if (held == Group.Manager)
        {
            await group.EndLinksOfAsync(userId, ct);
        }

        await group.RemoveAsync(userId, ct);
        await transaction.CommitAsync(ct);
        return GroupOutcome.Done;
    }
}
