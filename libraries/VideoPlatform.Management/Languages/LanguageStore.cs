namespace VideoPlatform.Management.Languages;

/// <summary>Keeps the language that an account has chosen, as a BCP 47 tag. Null means no choice.</summary>
public sealed class LanguageStore(LifecycleDatabase database)
{
    public Task<string?> FindAsync(Guid userId, CancellationToken ct) =>
        database.Source.ScalarAsync<string>("select language from users where id = $1", [userId], ct);

    /// <summary>Finds the language for the mail of a link or an offer: the recipient's, else the request's, else the sender's.</summary>
    public Task<string?> FindForMailAsync(Guid id, CancellationToken ct) =>
        database.Source.ScalarAsync<string>(
            $"""
            select coalesce(
                (select language from users where id = l.user_id),
                (select language from users u where {AddressSql.Same("u.email", "l.email")}),
                l.language, (select language from users where id = l.created_by))
            from (select user_id, email, language, created_by from account_links where id = $1
                union all select null, email, language, created_by from offers where id = $1) l
            """,
            [id],
            ct
        );

    public async Task SetAsync(Guid userId, string? language, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("update users set language = $2::text where id = $1", [userId, language], ct);
        await transaction.AuditAsync("user.update", userId, [("language", language ?? "")], ct);
        await transaction.CommitAsync(ct);
    }
}
