using Lifecycle.Store.Accounts;

namespace Lifecycle.Store.Moderation;

public sealed record AccountName(Guid Id, string Email);

/// <summary>Translates between the ids and email addresses of accounts, for admins' lists.</summary>
public sealed class AccountNames(LifecycleDatabase database)
{
    /// <param name="account">An id or an email address.</param>
    /// <returns>Null for a blank text. For an unknown address, an id that no account has.</returns>
    public async Task<Guid?> ResolveAsync(string? account, CancellationToken ct) =>
        string.IsNullOrWhiteSpace(account) ? null
        : Guid.TryParse(account, out var id) ? id
        : account.Contains('\0') ? Guid.AllBitsSet
        : await database.Source.ScalarAsync<Guid?>(
            $"""select id from users u where {AddressSql.Same("u.email", "$1")}""",
            [account.Trim()],
            ct
        ) ?? Guid.AllBitsSet;

    /// <returns>A lookup that knows these accounts.</returns>
    public async Task<Func<Guid?, AccountName?>> ReadAsync(IEnumerable<Guid?> accounts, CancellationToken ct)
    {
        Guid[] ids = [.. accounts.OfType<Guid>().Distinct()];
        var names =
            ids.Length == 0
                ? []
                : await database.Source.ListAsync(
                    "select id, email from users where id = any($1)",
                    [ids],
                    row => new AccountName(row.GetGuid(0), row.GetString(1)),
                    ct
                );
        return id => names.Find(name => name.Id == id);
    }
}
