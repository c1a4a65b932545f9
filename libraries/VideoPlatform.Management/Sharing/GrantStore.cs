using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Sharing;

public enum GrantOutcome
{
    Saved,
    UnknownGrantee,
    IsOwner,
    TooMany,

    /// <summary>The content was deleted or transferred after the caller's rights were checked.</summary>
    TargetChanged,
}

/// <summary>Gives people and groups their roles, and removes them.</summary>
public sealed class GrantStore(LifecycleDatabase database)
{
    /// <summary>Grants and pending offers together, so that one page lists them all. A larger audience is a group.</summary>
    public const int MaxPerTarget = 200;

    /// <summary>Courses of learning platforms count separately, because their copies get grants without the owner.</summary>
    public const int MaxCoursesPerTarget = 1000;

    /// <param name="email">The address by which the caller has named the account.</param>
    public async Task<(GrantOutcome Outcome, GrantEntry? Entry)> PutAsync(
        GrantTarget target,
        Guid granteeId,
        GrantRole role,
        string? email,
        CancellationToken ct
    )
    {
        if (granteeId == target.OwnerId)
        {
            return (GrantOutcome.IsOwner, null);
        }

        await using var transaction = await database.BeginAsync(ct);
        if (await LockGranteeAsync(transaction, granteeId, ct) is not { } column)
        {
            return (GrantOutcome.UnknownGrantee, null);
        }

        if (!await target.LockAsync(transaction, ct))
        {
            return (GrantOutcome.TargetChanged, null);
        }

        var isCourse = await DecideCourseAsync(transaction, target, granteeId, ct);
        var isChanged = await WriteAsync(transaction, target, (column, granteeId), role, email, ct);
        if (await IsOverLimitAsync(transaction, target, isCourse, ct))
        {
            return (GrantOutcome.TooMany, null);
        }

        if (await GrantList.ReadAsync(transaction.Connection, target, granteeId, ct) is not [var entry])
        {
            return (GrantOutcome.UnknownGrantee, null);
        }

        if (isChanged)
        {
            await transaction.CommitAsync(ct);
        }

        return (GrantOutcome.Saved, entry);
    }

    /// <summary>Offers a role to an address that no account has verified, or changes the role of its offer.</summary>
    public async Task<(GrantOutcome Outcome, Offer? Offer)> OfferAsync(
        GrantTarget target,
        string email,
        GrantRole role,
        Guid createdBy,
        bool sendsMail,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        if (!await target.LockAsync(transaction, ct))
        {
            return (GrantOutcome.TargetChanged, null);
        }

        var offer = await OfferStore.CreateAsync(transaction, target.ForOffers, email, role.Name(), createdBy, sendsMail, null, ct);
        if (await IsOverLimitAsync(transaction, target, ofCourses: false, ct))
        {
            return (GrantOutcome.TooMany, null);
        }

        await transaction.CommitAsync(ct);
        return (GrantOutcome.Saved, offer);
    }

    /// <returns>False if there is no such grant.</returns>
    public async Task<bool> RevokeAsync(GrantTarget target, Guid granteeId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var isRevoked = await RevokeAsync(transaction, target, granteeId, ct);
        await transaction.CommitAsync(ct);
        return isRevoked;
    }

    internal static async Task<bool> RevokeAsync(LifecycleTransaction transaction, GrantTarget target, Guid granteeId, CancellationToken ct)
    {
        var column = await transaction.Connection.FirstAsync(
            $"""
            with revoked as (delete from grants where {target.Column} = $1 and coalesce(user_id, group_id) = $2 returning user_id),
            trashed as ( -- with its group
                delete from trashed_rows
                where entry_id = $2::text and source = 'grants' and data ->> '{target.Column}' = $1::text returning user_id)
            table revoked union all table trashed
            """,
            [target.Key, granteeId],
            row => row.IsDBNull(0) ? "group_id" : "user_id",
            ct
        );
        if (column is not null)
        {
            await transaction.AuditAsync($"{target.Kind.Name}.revoke_grant", target.Key, [(column, $"{granteeId}")], ct);
        }

        return column is not null;
    }

    /// <summary>Lets a course watch, unless it has a role already. The caller has locked the group and the target.</summary>
    /// <returns>False if there are too many courses. The transaction must then not commit.</returns>
    internal static async Task<bool> AdmitCourseAsync(
        LifecycleTransaction transaction,
        GrantTarget target,
        Guid groupId,
        CancellationToken ct
    )
    {
        if (await GrantList.ReadAsync(transaction.Connection, target, groupId, ct) is [])
        {
            await WriteAsync(transaction, target, ("group_id", groupId), GrantRole.Viewer, null, ct);
        }

        return !await IsOverLimitAsync(transaction, target, ofCourses: true, ct);
    }

    /// <summary>Records that a course was decided, so that no launch brings its grant back once that is removed.</summary>
    /// <returns>False if the grantee is no course.</returns>
    internal static async Task<bool> DecideCourseAsync(
        LifecycleTransaction transaction,
        GrantTarget target,
        Guid granteeId,
        CancellationToken ct
    ) =>
        await transaction.Connection.ExecuteAsync(
            $"""
            insert into lti_uses (id, {target.Column}, group_id, is_decided)
            select $1, $2, group_id, true from lti_courses where group_id = $3
            on conflict ({target.Column}, group_id) do update set is_decided = true
            """,
            [Guid.CreateVersion7(), target.Key, granteeId],
            ct
        ) > 0;

    private static async Task<bool> WriteAsync(
        LifecycleTransaction transaction,
        GrantTarget target,
        (string Column, Guid Id) grantee,
        GrantRole role,
        string? email,
        CancellationToken ct
    )
    {
        var (column, id) = grantee;
        var changed = await transaction.Connection.ExecuteAsync(
            $"""
            insert into grants as g (id, {target.Column}, {column}, role, email) values ($1, $2, $3, $4, $5::text)
            on conflict ({target.Column}, coalesce(user_id, group_id)) do update set role = $4, email = coalesce($5, g.email)
            where (g.role, g.email) is distinct from ($4, coalesce($5, g.email))
            """,
            [Guid.CreateVersion7(), target.Key, id, role.Name(), email],
            ct
        );
        if (changed > 0)
        {
            await transaction.AuditAsync($"{target.Kind.Name}.grant", target.Key, [(column, $"{id}"), ("role", role.Name())], ct);
        }

        return changed > 0;
    }

    /// <returns>The column of <c>grants</c> that names it, or null if there is no such account or group.</returns>
    internal static Task<string?> LockGranteeAsync(LifecycleTransaction transaction, Guid id, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            """
            select 'user_id' from (select from users where id = $1 and closed_at is null for key share) u
            union all select 'group_id' from (select from groups where id = $1 for key share) g
            """,
            [id],
            row => row.GetString(0),
            ct
        );

    private static Task<bool> IsOverLimitAsync(
        LifecycleTransaction transaction,
        GrantTarget target,
        bool ofCourses,
        CancellationToken ct
    ) =>
        transaction.Connection.ScalarAsync<bool>(
            $"""
            select (select count(*) from grants g left join lti_courses c on c.group_id = g.group_id
                    where g.{target.Column} = $1 and (c.group_id is not null) = $3)
                + (select count(*) from offers o where not $3 and o.{target.Column} = $1 and {OfferedRights.IsOpen}) > $2
            """,
            [target.Key, ofCourses ? MaxCoursesPerTarget : MaxPerTarget, ofCourses],
            ct
        );
}
