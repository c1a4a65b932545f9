using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.YearEnd;

/// <summary>Deletes the accounts that launches have made, if they own nothing and have had no launch for 13 months.</summary>
public sealed class LapsedLmsAccounts(LifecycleDatabase database)
{
    /// <summary>SQL: their ids.</summary>
    /// <remarks>An account with another way to sign in is not one of them, and a suspended one must go on blocking launches.</remarks>
    internal const string Sql = """
        select o.id from users o join lti_identities i on i.user_id = o.id
        where o.disabled_at is null and o.password_hash = '' and o.role <> 'admin' and o.email like '%@lti.invalid'
            and not exists (select from videos where owner_id = o.id and state <> 'DELETED')
            and not exists (select from videos v join restorable_videos r on r.video_id = v.id where owner_id = o.id)
            and not exists (select from playlists where owner_id = o.id) and not exists (select from channels where owner_id = o.id)
            and not exists (select from streams where owner_id = o.id) and not exists (select from trash where owner_id = o.id)
        group by o.id having max(i.launched_on) < current_date - interval '13 months'
        """;

    private const int Batch = 200;

    public async Task PassAsync(CancellationToken ct)
    {
        const string Lapsed = $"select id from ({Sql}) lapsed where (select removes_lms_accounts from site)";
        foreach (var id in await database.Source.ListAsync($"{Lapsed} limit $1", [Batch], row => row.GetGuid(0), ct))
        {
            await using var transaction = await database.BeginAsync(ct);
            if (
                await LockedAccount.LockAsync(transaction, id, ct) is { } account
                && await transaction.Connection.ScalarAsync<Guid?>($"{Lapsed} and id = $1", [id], ct) is not null
            )
            {
                await account.CloseAsync(ct);
                await transaction.CommitAsync(ct);
            }
        }
    }
}
