using VideoPlatform.Management.Sharing;

namespace VideoPlatform.Management.Lti;

/// <summary>A course that can watch something of yours.</summary>
/// <param name="Uses">How many of your videos, playlists and channels it can watch.</param>
public sealed record LtiCourse(Guid Id, string Name, string Platform, string DeploymentId, string ContextId, int Uses);

/// <summary>Gives an imported course what an earlier one has. Unlike a copy, it does not name its original, so the owner does.</summary>
internal sealed class LtiImports(LifecycleDatabase database)
{
    public const int MaxUses = 500;

    /// <summary>Newest first.</summary>
    public Task<List<LtiCourse>> ListCoursesAsync(Guid ownerId, Guid? below, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select n.id, n.name, p.name as platform, c.deployment_id, c.context_id, count(*)::int as uses
            from {LtiUses.Owned}
            join groups n on n.id = u.group_id join lti_courses c on c.group_id = u.group_id join lti_platforms p on p.id = c.platform_id
            where u.owner_id = $1 and {LtiUses.IsGranted} and ($2::uuid is null or u.group_id < $2)
            group by n.id, p.name, c.deployment_id, c.context_id order by n.id desc limit $3
            """,
            [ownerId, below, most],
            row => row.Map(rows => rows.GetRowParser<LtiCourse>()),
            ct
        );

    /// <summary>Lets a course that has asked the owner watch what the uses name: all of it, or nothing.</summary>
    /// <returns>TargetChanged if the course has not asked, or a use is not an active one of the owner.</returns>
    public async Task<GrantOutcome> AllowAsync(Guid ownerId, Guid courseId, Guid[] useIds, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await GrantStore.LockGranteeAsync(transaction, courseId, ct) is null)
        {
            return GrantOutcome.TargetChanged;
        }

        await transaction.LockAccountAsync(ownerId, ct);
        var earlier = await connection.ListAsync(
            $"""
            select kind, content_id, is_graded from {LtiUses.Owned}
            where id = any($1) and owner_id = $2 and {LtiUses.IsGranted}
                and exists (select from {LtiUses.Owned} where group_id = $3 and owner_id = $2)
            order by kind desc, content_id
            """,
            [useIds, ownerId, courseId],
            row => (LtiUses.TargetOf(row.GetString(0), new(ownerId, Visibility.Private, row.GetString(1))), row.GetBoolean(2)),
            ct
        );
        if (earlier.Count != useIds.Length)
        {
            return GrantOutcome.TargetChanged;
        }

        foreach (var (target, isGraded) in earlier)
        {
            var outcome = await target.LockAsync(transaction, ct)
                ? await LtiUses.DecideAsync(transaction, await UseAsync(connection, target, courseId, isGraded, ct), LtiUses.Allow, ct)
                : GrantOutcome.TargetChanged;
            if (outcome != GrantOutcome.Saved)
            {
                return outcome;
            }
        }

        await transaction.CommitAsync(ct);
        return GrantOutcome.Saved;
    }

    private static Task<Guid> UseAsync(
        NpgsqlConnection connection,
        GrantTarget target,
        Guid courseId,
        bool isGraded,
        CancellationToken ct
    ) =>
        connection.ScalarAsync<Guid>(
            $"""
            insert into lti_uses as u (id, {target.Column}, group_id, is_graded) values ($1, $2, $3, $4)
            on conflict ({target.Column}, group_id) do update set is_graded = u.is_graded or $4 returning id
            """,
            [Guid.CreateVersion7(), target.Key, courseId, isGraded],
            ct
        );
}
