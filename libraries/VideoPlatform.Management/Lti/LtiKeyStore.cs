namespace VideoPlatform.Management.Lti;

public sealed record StoredLtiKey(Guid Id, byte[] Encrypted);

/// <summary>Keeps the key with which the tool signs its messages.</summary>
public sealed class LtiKeyStore(LifecycleDatabase database)
{
    public Task<StoredLtiKey?> FindAsync(CancellationToken ct) =>
        database.Source.FirstAsync(
            "select id, private_key from lti_key",
            [],
            row => new StoredLtiKey(row.GetGuid(0), row.GetFieldValue<byte[]>(1)),
            ct
        );

    /// <summary>Does nothing if another replica has replaced <paramref name="known"/> first.</summary>
    public Task ReplaceAsync(StoredLtiKey? known, StoredLtiKey key, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            insert into lti_key (id, private_key) values ($1, $2)
            on conflict (is_only) do update set id = $1, private_key = $2 where lti_key.id = $3::uuid
            """,
            [key.Id, key.Encrypted, known?.Id],
            ct
        );
}
