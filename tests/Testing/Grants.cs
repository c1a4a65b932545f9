namespace Testing;

public static class Grants
{
    /// <summary>Puts the account into a new group that has the role.</summary>
    /// <param name="kind">video, playlist or channel.</param>
    public static Task GrantAsync(this TestStore store, string kind, object id, Guid userId, string role) =>
        store.ExecuteAsync(
            $"""
            with class as (insert into groups (id, name) values ($1, $1::text)),
            member as (insert into group_members (group_id, user_id, role) values ($1, $2, 'member'))
            insert into grants (id, {kind}_id, group_id, role) values ($1, $3, $1, $4)
            """,
            Guid.NewGuid(),
            userId,
            id,
            role
        );
}
