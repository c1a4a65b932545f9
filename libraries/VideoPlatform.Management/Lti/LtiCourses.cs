namespace VideoPlatform.Management.Lti;

/// <summary>Keeps a group for each course. No launch makes a manager, who could add people that the course does not have.</summary>
internal static class LtiCourses
{
    private static readonly TimeSpan _lapsesAfter = TimeSpan.FromDays(30);

    /// <returns>The course's group.</returns>
    public static async Task<Guid> JoinAsync(LifecycleTransaction transaction, LtiLaunch launch, Guid userId, CancellationToken ct)
    {
        var groupId = await FindAsync(transaction, launch, ct) ?? await CreateAsync(transaction, launch, ct);
        if (launch.IsGuest)
        {
            return groupId;
        }

        if (
            !await transaction.Connection.ScalarAsync<bool>(
                "select exists (select from group_members where group_id = $1 and user_id = $2)",
                [groupId, userId],
                ct
            )
        )
        {
            await transaction.AuditAsync("group.set_member", groupId, [("user_id", $"{userId}"), ("role", "member"), ("by", "lti")], ct);
        }

        await transaction.Connection.ExecuteAsync(
            """
            with noted as (update lti_courses set shares_results = $4::boolean where group_id = $1 and shares_results <> $4::boolean)
            insert into group_members as m (group_id, user_id, role, lapses_at) values ($1, $2, 'member', now() + $3)
            on conflict (group_id, user_id) do update set lapses_at = excluded.lapses_at where m.lapses_at is not null
            """,
            [groupId, userId, _lapsesAfter, launch.LineItem is null ? null : launch.SharesResults],
            ct
        );
        return groupId;
    }

    /// <summary>Whether the course, or one from which it was copied, has had a graded link.</summary>
    public static Task<bool> HasGradesAsync(LifecycleTransaction transaction, LtiLaunch launch, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<bool>(
            """
            select exists (
                select from lti_courses c join lti_uses u on u.group_id = c.group_id
                where c.platform_id = $1 and c.deployment_id = $2 and c.context_id = any($3) and u.is_graded)
            """,
            [launch.PlatformId, launch.DeploymentId, launch.History.Append(launch.ContextId).ToArray()],
            ct
        );

    private static Task<Guid?> FindAsync(LifecycleTransaction transaction, LtiLaunch launch, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<Guid?>(
            """
            select g.id from lti_courses c join groups g on g.id = c.group_id
            where c.platform_id = $1 and c.deployment_id = $2 and c.context_id = $3 for key share of g
            """,
            [launch.PlatformId, launch.DeploymentId, launch.ContextId],
            ct
        );

    private static async Task<Guid> CreateAsync(LifecycleTransaction transaction, LtiLaunch launch, CancellationToken ct)
    {
        var connection = transaction.Connection;
        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended($1, 0))", [$"lti course {launch.ContextId}"], ct);
        if (await FindAsync(transaction, launch, ct) is { } meanwhile)
        {
            return meanwhile;
        }

        // People share with a group by its name. The suffix keeps a course from taking that of a class, or of its own original.
        var id = Guid.CreateVersion7();
        var name = $"{launch.CourseName} (LTI {$"{id}"[^8..]})";
        await connection.ExecuteAsync(
            """
            with named as (insert into groups (id, name) values ($1, $2))
            insert into lti_courses (group_id, platform_id, deployment_id, context_id) values ($1, $3, $4, $5)
            """,
            [id, name, launch.PlatformId, launch.DeploymentId, launch.ContextId],
            ct
        );
        await transaction.AuditAsync("group.create", id, [("name", name), ("by", "lti")], ct);
        return id;
    }
}
