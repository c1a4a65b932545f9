namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <param name="Secret">Encrypted.</param>
internal sealed record SecondFactor(Guid UserId, Guid Id, byte[] Secret, int RecoveryCodesLeft);

/// <summary>A new app, whose first code has been seen.</summary>
/// <param name="Secret">Encrypted.</param>
/// <param name="LoginId">The login that stays. Without one, an account that has a second factor keeps that.</param>
internal sealed record NewFactor(byte[] Secret, long Step, string[] RecoveryCodes, Guid? LoginId, bool ReplacesKeys)
{
    /// <summary>Set if single sign-on needs no code. An intruder with the password could have connected their own identity.</summary>
    public bool DistrustsIdentity { get; init; }
}

/// <summary>Stores second factors. Each change is audited and gets its mail in the same transaction.</summary>
internal sealed class SecondFactorStore(LifecycleDatabase database)
{
    // The changes, as the audit log names them.
    public const string SetUp = "user.set_up_totp";
    public const string Removed = "user.remove_totp";
    public const string Reset = "user.reset_totp";
    public const string NewCodes = "user.replace_recovery_codes";
    public const string UsedCode = "user.use_recovery_code";

    private const string Select = "select user_id, id, secret, cardinality(recovery_hashes) from second_factors";

    private static readonly GuardedFeature _feature = new("second factors", 5);

    public Task<SecondFactor?> FindAsync(Guid userId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where user_id = $1", [userId], Map, ct);

    public Task<List<Guid>> WhichHaveAsync(Guid[] userIds, CancellationToken ct) =>
        database.Source.ListAsync("select user_id from second_factors where user_id = any($1)", [userIds], row => row.GetGuid(0), ct);

    /// <summary>Also ends what an intruder with the password may hold: the other logins, and links to this or an admin's account.</summary>
    /// <param name="user">As it was when the password was checked.</param>
    /// <returns>The account, or null if it has changed since, or the login has ended.</returns>
    public async Task<User?> SetUpAsync(User user, NewFactor factor, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (
            (await UserStore.LockAsync(transaction.ActingAs(user.Id), user.Id, ct))?.ApiKeyVersion != user.ApiKeyVersion
            || !await connection.ScalarAsync<bool>(
                """
                select case when $2::uuid is null then not exists (select from second_factors where user_id = $1)
                    else exists (select from logins where id = $2 and user_id = $1) end
                """,
                [user.Id, factor.LoginId],
                ct
            )
        )
        {
            return null;
        }

        await transaction.UseAsync(_feature, ct);
        await connection.ExecuteAsync(
            """
            with ended as (delete from logins where user_id = $1 and id is distinct from $6::uuid),
                withdrawn as (delete from account_links where user_id = $1 or (created_by = $1 and (kind = 'reset' or role = 'admin'))),
                disconnected as (
                    delete from identities i using users u where $7 and u.id = $1 and i.user_id = $1 and u.password_hash <> ''
                        and not exists (select from second_factors where user_id = $1)),
                unused as (delete from lti_codes where user_id = $1),
                relocked as (
                    update lti_sessions set has_code = false where identity_id in (select id from lti_identities where user_id = $1))
            insert into second_factors (user_id, id, secret, last_step, recovery_hashes) values ($1, $2, $3, $4, $5)
            on conflict (user_id) do update set id = $2, secret = $3, last_step = $4, recovery_hashes = $5, created_at = now()
            """,
            [
                user.Id,
                Guid.NewGuid(),
                factor.Secret,
                factor.Step,
                HashesOf(user.Id, factor.RecoveryCodes),
                factor.LoginId,
                factor.DistrustsIdentity,
            ],
            ct
        );
        if (factor.ReplacesKeys)
        {
            await connection.ExecuteAsync(
                """
                with revoked as (delete from api_keys where user_id = $1)
                update users set api_key_version = api_key_version + 1 where id = $1
                """,
                [user.Id],
                ct
            );
            await transaction.AuditAsync("user.replace_keys", user.Id, ct);
            user = user with { ApiKeyVersion = user.ApiKeyVersion + 1 };
        }

        await RecordAndCommitAsync(transaction, SetUp, user.Id, ct);
        return user;
    }

    /// <returns>False if a code of this step or a later one has been used, on any replica.</returns>
    public async Task<bool> UseStepAsync(SecondFactor factor, long step, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            "update second_factors set last_step = $3 where user_id = $1 and id = $2 and last_step < $3",
            [factor.UserId, factor.Id, step],
            ct
        ) == 1;

    public Task<bool> UseRecoveryCodeAsync(Guid userId, string code, CancellationToken ct) =>
        ChangeAsync(
            UsedCode,
            """
            update second_factors set recovery_hashes = array_remove(recovery_hashes, $2)
            where user_id = $1 and $2 = any(recovery_hashes)
            """,
            [userId, Codes.HashOf(userId, code)],
            ct
        );

    /// <returns>False if the account has no second factor.</returns>
    public Task<bool> ReplaceRecoveryCodesAsync(Guid userId, string[] codes, CancellationToken ct) =>
        ChangeAsync(NewCodes, "update second_factors set recovery_hashes = $2 where user_id = $1", [userId, HashesOf(userId, codes)], ct);

    /// <param name="change"><see cref="Removed"/>, or <see cref="Reset"/>, which also ends the logins: a lost phone can have one.</param>
    /// <returns>False if the account has no second factor.</returns>
    public Task<bool> RemoveAsync(Guid userId, string change, CancellationToken ct) =>
        ChangeAsync(
            change,
            """
            with ended as (delete from logins l using second_factors f where $2 and l.user_id = $1 and f.user_id = $1)
            delete from second_factors where user_id = $1
            """,
            [userId, change == Reset],
            ct
        );

    /// <param name="parameters">The first is the account's id.</param>
    private async Task<bool> ChangeAsync(string change, string sql, object?[] parameters, CancellationToken ct)
    {
        var userId = (Guid)parameters[0]!;
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(userId, ct);
        if (await transaction.Connection.ExecuteAsync(sql, parameters, ct) == 0)
        {
            return false;
        }

        await RecordAndCommitAsync(change == Reset ? transaction : transaction.ActingAs(userId), change, userId, ct);
        return true;
    }

    private static async Task RecordAndCommitAsync(LifecycleTransaction transaction, string change, Guid userId, CancellationToken ct)
    {
        await transaction.AuditAsync(change, userId, ct);
        await transaction.Connection.ExecuteAsync(
            """
            insert into second_factor_mails (id, user_id, email, change)
            select $1, id, email, $3 from users where id = $2 and email not like '%.invalid'
            """,
            [Guid.CreateVersion7(), userId, change],
            ct
        );
        await transaction.CommitAsync(ct);
    }

    private static byte[][] HashesOf(Guid userId, string[] codes) => Array.ConvertAll(codes, code => Codes.HashOf(userId, code));

    private static SecondFactor Map(NpgsqlDataReader row) =>
        new(row.GetGuid(0), row.GetGuid(1), row.GetFieldValue<byte[]>(2), row.GetInt32(3));
}
