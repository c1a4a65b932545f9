namespace VideoPlatform.Management.Videos;

/// <summary>All that viewers learn about an account.</summary>
public sealed record Author(Guid Id, string DisplayName);

/// <summary>Keeps display names. An account without one stays anonymous: no name is derived from its email address.</summary>
public sealed class AuthorStore(LifecycleDatabase database)
{
    /// <returns>Null if the account has no display name, or is suspended or closed.</returns>
    public async Task<Author?> FindAsync(Guid? userId, CancellationToken ct) => (await FindAllAsync([userId], ct))(userId);

    /// <returns>A function that gives the author of one of the accounts, as <see cref="FindAsync"/> does.</returns>
    public async Task<Func<Guid?, Author?>> FindAllAsync(IEnumerable<Guid?> userIds, CancellationToken ct)
    {
        Guid[] ids = [.. userIds.OfType<Guid>().Distinct()];
        var authors =
            ids.Length == 0
                ? []
                : await database.Source.ListAsync(
                    """
                    select id, display_name from users
                    where id = any($1) and display_name is not null and disabled_at is null and closed_at is null
                    """,
                    [ids],
                    row => new Author(row.GetGuid(0), row.GetString(1)),
                    ct
                );
        return id => authors.Find(author => author.Id == id);
    }

    public async Task SetNameAsync(Guid userId, string? displayName, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("update users set display_name = $2::text where id = $1", [userId, displayName], ct);
        await transaction.AuditAsync("user.update", userId, [("display_name", displayName ?? "")], ct);
        await transaction.CommitAsync(ct);
    }
}
