using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Lti;

/// <summary>Keeps the hashes of one-time codes. An account's new code replaces its last one for that purpose.</summary>
public sealed class LtiCodes(LifecycleDatabase database)
{
    public const string Register = "register";
    public const string Connect = "connect";

    private const string IsValid = """
        c.purpose = $1 and c.hash = $2 and c.expires_at > now() and u.id = c.user_id and u.api_key_version = c.key_version
        and (u.role = 'admin' or (u.role = 'user' and c.purpose = 'connect'))
        """;

    public async Task<string> CreateAsync(Guid userId, string purpose, TimeSpan life, CancellationToken ct)
    {
        var code = AccountLink.NewToken();
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync(
            """
            insert into lti_codes (user_id, purpose, hash, key_version, expires_at)
            select id, $2, $3, api_key_version, now() + $4 from users where id = $1 and disabled_at is null
            on conflict (user_id, purpose) do update set hash = $3, key_version = excluded.key_version, expires_at = excluded.expires_at
            """,
            [userId, purpose, AccountLink.HashOf(code), life],
            ct
        );
        await transaction.AuditAsync("user.create_lti_code", userId, [("purpose", purpose)], ct);
        await transaction.CommitAsync(ct);
        return code;
    }

    /// <returns>The account that has made the code, if that is still valid.</returns>
    public Task<Guid?> FindAsync(string purpose, string code, CancellationToken ct) =>
        database.Source.ScalarAsync<Guid?>(
            $"select u.id from lti_codes c, users u where {IsValid}",
            [purpose, AccountLink.HashOf(code)],
            ct
        );

    /// <summary>Uses a code up, and makes its account the transaction's actor.</summary>
    internal static async Task<Guid?> UseAsync(LifecycleTransaction transaction, string purpose, string code, CancellationToken ct)
    {
        var userId = await transaction.Connection.ScalarAsync<Guid?>(
            $"delete from lti_codes c using users u where {IsValid} returning u.id",
            [purpose, AccountLink.HashOf(code)],
            ct
        );
        if (userId is { } id)
        {
            transaction.ActingAs(id);
        }

        return userId;
    }
}
