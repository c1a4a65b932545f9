namespace VideoPlatform.Management.YearEnd;

/// <summary>Finds the accounts of a selection, and what they own.</summary>
public sealed class Selections(LifecycleDatabase database)
{
    public Task<List<SelectedAccount>> AccountsAsync(Guid[] userIds, Guid[] groupIds, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            """
            select id, email, role, disabled_at is not null as disabled,
                (select count(*)::int from videos where owner_id = u.id and state = any($4)) as videos,
                (select count(*)::int from playlists where owner_id = u.id) as playlists,
                (select count(*)::int from channels where owner_id = u.id) as channels,
                (select count(*)::int from group_members where user_id = u.id and group_id <> all($2)) as other_groups
            from users u where closed_at is null
                and id = any($1 || array(select user_id from group_members where group_id = any($2) and role = 'member'))
            order by lower(email) limit $3
            """,
            [userIds, groupIds, most, VideoLifecycle.VisibleNames],
            row => row.Map(rows => rows.GetRowParser<SelectedAccount>()),
            ct
        );
}
