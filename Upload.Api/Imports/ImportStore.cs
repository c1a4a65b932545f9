using Dapper;
using Lifecycle.Contracts.Videos;
using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store;
using Lifecycle.Store.Database;
using Lifecycle.Store.Webhooks;
using Npgsql;

[module: DapperAot]
[module: TypeHandler(typeof(DateTimeOffset), typeof(TimeColumn))]

namespace Upload.Api.Imports;

/// <summary>The import of a video from a URL.</summary>
/// <param name="Status">queued, fetching, completed, failed or cancelled.</param>
/// <param name="Host">The rest of the URL is never shown, because it can contain credentials.</param>
/// <param name="TotalSize">Bytes, once they are known.</param>
/// <param name="Reason">Why the import failed, or why it waits for another attempt.</param>
/// <param name="VideoId">Present once the import is completed.</param>
public sealed record ImportDetails(
    Guid Id,
    string Status,
    string Host,
    string? Filename,
    long? TotalSize,
    long ReceivedBytes,
    string? Reason,
    Guid? VideoId,
    DateTimeOffset CreatedAt
);

/// <param name="Token">The fencing token of the video's upload.</param>
/// <param name="Url">Encrypted.</param>
public sealed record NewImport(
    Guid Id,
    Guid OwnerId,
    Guid VideoId,
    long Token,
    byte[] Url,
    string Host,
    string? FileName,
    string? IdempotencyKey,
    string RequestHash
);

public sealed record RepeatedImport(ImportDetails Import, string RequestHash);

/// <summary>Stores imports for their owners. An import's row is locked before its video.</summary>
public sealed class ImportStore(LifecycleDatabase database)
{
    public const string Completed = "completed",
        Failed = "failed",
        Cancelled = "cancelled";

    private const string Columns = """
        id, state as status, host, file_name, total_size, received as received_bytes, reason, created_at,
        case state when 'completed' then video_id end as video_id
        """;

    private static readonly TimeSpan _keptFor = TimeSpan.FromDays(7);

    /// <param name="life">After it, upload cleanup removes the unfinished video.</param>
    /// <returns>Null if the key is in use, or the owner has <paramref name="maxOpen"/> unfinished imports.</returns>
    public async Task<ImportDetails?> CreateAsync(NewImport import, int maxOpen, TimeSpan life, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(import.OwnerId, ct);
        var created = await transaction.Connection.FirstAsync(
            $"""
            with extended as (update videos set upload_lease = now() + $11 where id = $3 and upload_token = $4)
            insert into imports (id, owner_id, video_id, token, url, host, file_name, idempotency_key, request_hash)
            select $1, $2, $3, $4, $5, $6, $7, $8, $9 where (select count(*) from imports where owner_id = $2 and due is not null) < $10
            on conflict do nothing returning {Columns}
            """,
            [
                import.Id,
                import.OwnerId,
                import.VideoId,
                import.Token,
                import.Url,
                import.Host,
                import.FileName,
                import.IdempotencyKey,
                import.RequestHash,
                maxOpen,
                life,
            ],
            Map,
            ct
        );
        if (created is not null)
        {
            await transaction.AuditAsync("import.create", import.Id, [("host", import.Host), ("video", $"{import.VideoId}")], ct);
            await transaction.CommitAsync(ct);
        }

        return created;
    }

    /// <param name="ownerId">Null for any owner.</param>
    public Task<ImportDetails?> FindAsync(Guid id, Guid? ownerId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {Columns} from imports where id = $1 and ($2::uuid is null or owner_id = $2)",
            [id, ownerId],
            Map,
            ct
        );

    public Task<RepeatedImport?> FindByKeyAsync(Guid ownerId, string key, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {Columns}, request_hash from imports where owner_id = $1 and idempotency_key = $2",
            [ownerId, key],
            row => new RepeatedImport(Map(row), (string)row["request_hash"]),
            ct
        );

    /// <param name="below">The last id of the previous page, or null for the first page.</param>
    public Task<List<ImportDetails>> ListAsync(Guid ownerId, Guid? below, int limit, CancellationToken ct) =>
        database.Source.ListAsync(
            $"select {Columns} from imports where owner_id = $1 and id < $2 order by id desc limit $3",
            [ownerId, below ?? Guid.AllBitsSet, limit],
            Map,
            ct
        );

    /// <returns>False if the import has ended, or all its bytes have arrived.</returns>
    public async Task<bool> CancelAsync(Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (!await AbortAsync(transaction, id, null, Cancelled, null, ct))
        {
            return false;
        }

        await transaction.AuditAsync("import.cancel", id, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    public Task ForgetEndedAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from imports where ended_at < now() - $1", [_keptFor], ct);

    /// <summary>Ends an import without a video, fences its transfer and leaves the stored parts to upload cleanup.</summary>
    /// <param name="token">Null for any lease.</param>
    /// <returns>False if it is too late. The transaction must then be rolled back.</returns>
    internal static async Task<bool> AbortAsync(
        LifecycleTransaction transaction,
        Guid id,
        long? token,
        string state,
        string? reason,
        CancellationToken ct
    )
    {
        var ended = await transaction.Connection.FirstAsync(
            """
            update imports set state = $3, reason = $4, url = null, due = null, ended_at = now()
            where id = $1 and ($2::bigint is null or token = $2) and due is not null returning video_id, owner_id, host, file_name
            """,
            [id, token, state, reason],
            row => new
            {
                VideoId = row.GetGuid(0),
                OwnerId = row.GetGuid(1),
                Data = new ImportEventData(id, row.GetString(2), row.GetNullable<string>(3), reason ?? ""),
            },
            ct
        );
        if (
            ended is null
            || await transaction.LockVideoAsync(ended.VideoId, ct) is { State: not (VideoState.Uploading or VideoState.Aborting) }
        )
        {
            return false;
        }

        await transaction.Connection.ExecuteAsync(
            """
            update videos set upload_token = nextval('lease_tokens'), upload_lease = now(), source_bytes = null
            where id = $1 and state = 'UPLOADING'
            """,
            [ended.VideoId],
            ct
        );
        if (state == Failed)
        {
            await WebhookOutbox.PublishAsync(
                transaction,
                ended.OwnerId,
                WebhookEvents.ImportFailed,
                ended.Data,
                WebhookJson.Default.ImportEventData,
                ct
            );
        }

        return true;
    }

    private static ImportDetails Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<ImportDetails>());
}
