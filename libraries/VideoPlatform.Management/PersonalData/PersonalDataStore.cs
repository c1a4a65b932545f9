using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.PersonalData;

public enum ErasureOutcome
{
    Erased,

    /// <summary>The account's videos and streams are still being removed.</summary>
    Unfinished,
    UnknownUser,
    StillOpen,
}

/// <summary>Exports and erases what is stored about a person, by the features' <c>on_export.sql</c> and <c>on_forgetting.sql</c>.</summary>
public sealed class PersonalDataStore(LifecycleDatabase database, ClosedAccounts closed)
{
    private const int FlushBytes = 64 << 10;

    /// <summary>SQL: the account, and those that its launches had made. Connecting deleted these in the same transaction.</summary>
    private const string WithLaunchAccounts = """
        select $1 union select closed.resource_id::uuid from audit_log connected join audit_log closed using (at)
        where connected.resource_id = $1::text and connected.action = 'user.connect_lti'
            and closed.action = 'user.delete' and closed.details ->> 'email' like '%@lti.invalid'
        """;

    public async Task NoteExportAsync(Guid userId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.AuditAsync("user.export", userId, ct);
        await transaction.CommitAsync(ct);
    }

    /// <summary>Writes an object with a list for each kind of data that the account has.</summary>
    public async Task ExportAsync(Guid userId, Stream to, CancellationToken ct)
    {
        await using Utf8JsonWriter json = new(to, new() { Indented = true });
        json.WriteStartObject();
        foreach (var statement in TableEvents.StatementsOf(TableEvent.Export))
        {
            // Read first, so that a slow client holds no connection.
            var rows = await database.Source.ListAsync(statement, [userId], row => (Kind: row.GetString(0), Json: row.GetString(1)), ct);
            foreach (var kind in rows.GroupBy(row => row.Kind, row => row.Json, StringComparer.Ordinal))
            {
                json.WriteStartArray(kind.Key);
                foreach (var row in kind)
                {
                    JsonElement.Parse(row).WriteTo(json);
                    await (json.BytesPending > FlushBytes ? json.FlushAsync(ct) : Task.CompletedTask);
                }

                json.WriteEndArray();
            }
        }

        json.WriteEndObject();
    }

    public async Task<ErasureOutcome> EraseAsync(Guid userId, CancellationToken ct)
    {
        const string IsOpen = """
            select closed_at is null and left_at is null from users where id = $1
            union all (select false from audit_log where resource_id = $1::text and action = 'user.delete' limit 1)
            """;
        if (await database.Source.ScalarAsync<bool?>(IsOpen, [userId], ct) is not false and var isOpen)
        {
            return isOpen is null ? ErasureOutcome.UnknownUser : ErasureOutcome.StillOpen;
        }

        await using (var transaction = await database.BeginAsync(ct))
        {
            foreach (var id in await transaction.Connection.ListAsync(WithLaunchAccounts, [userId], row => row.GetGuid(0), ct))
            {
                var traces = await transaction.Connection.ScalarAsync<string[]>("select erase_from_audit_log($1)", [id], ct);
                await transaction.Connection.RaiseAsync(TableEvent.Forgetting, [id, traces], ct);
            }

            await transaction.AuditAsync("user.erase", userId, ct);
            await transaction.CommitAsync(ct);
        }

        const string IsClosing = "select closed_at is not null from users where id = $1";
        await (await database.Source.ScalarAsync<bool>(IsClosing, [userId], ct) ? closed.RemoveAsync(userId, ct) : Task.CompletedTask);
        return await database.Source.ScalarAsync<bool>(IsClosing, [userId], ct) ? ErasureOutcome.Unfinished : ErasureOutcome.Erased;
    }
}
