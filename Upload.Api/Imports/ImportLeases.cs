using Dapper;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Database;
using Lifecycle.Store.Limiting;

namespace Upload.Api.Imports;

/// <summary>One version of a remote file, and the multipart upload that holds only bytes of that version.</summary>
/// <param name="Validator">For If-Range. Without one, a transfer cannot be continued.</param>
public sealed record ImportCopy(string S3UploadId, int PartBytes, string? Validator, long? TotalBytes);

/// <param name="Token">Fences every write, including those to the video's upload.</param>
/// <param name="Copy">What an earlier attempt has begun.</param>
public sealed record ClaimedImport(Guid Id, Guid OwnerId, Guid VideoId, long Token, byte[] Url, ImportCopy? Copy, int Attempt) : IDueItem;

/// <summary>Hands imports to replicas, one attempt at a time.</summary>
public sealed class ImportLeases(LifecycleDatabase database, Quotas quotas, IOptions<LeaseOptions> leases)
{
    /// <summary>In a row without progress.</summary>
    public const int MaxAttempts = 6;

    private const string OwnerMayUpload =
        "exists (select from users u where u.id = i.owner_id and u.closed_at is null and u.disabled_at is null and u.role <> 'viewer')";

    private const string IsHeld = "i.id = $1 and i.token = $2 and i.state = 'fetching'";

    private const string Complete = """
        update imports i set state = 'completed', reason = null, url = null, due = null, ended_at = now(),
            received = coalesce(v.source_bytes, received), total_size = v.source_bytes
        from videos v where i.id = $1 and i.due is not null and v.id = i.video_id
        """;

    public Task<bool> HasOpenAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select exists (select from imports where due is not null)", [], ct);

    /// <summary>Claims the import that has been due the longest. On the way, it ends those that cannot or need not continue.</summary>
    /// <param name="busyOwners">Accounts that have their share of this replica.</param>
    public async Task<ClaimedImport?> ClaimAsync(Guid[] busyOwners, CancellationToken ct)
    {
        while (true)
        {
            await using var transaction = await database.BeginAsync(ct);
            var due = await transaction.Connection.FirstAsync(
                $"""
                select id, video_id, token, attempts, reason, {OwnerMayUpload} as owner_may_upload from imports i
                where due <= now() and owner_id <> all($1) order by due limit 1 for update skip locked
                """,
                [busyOwners],
                row => row.Map(rows => rows.GetRowParser<Due>()),
                ct
            );
            if (due is null)
            {
                return null;
            }

            var claimed = await DecideAsync(transaction, due, ct);
            await transaction.CommitAsync(ct);
            if (claimed is not null)
            {
                return claimed;
            }
        }
    }

    /// <param name="received">Null until the transfer has begun.</param>
    /// <returns>False if the transfer must stop.</returns>
    public async Task<bool> RenewAsync(ClaimedImport import, long? received, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            $"""
            update imports i set due = now() + $3, received = coalesce($4, received)
            where {IsHeld} and {OwnerMayUpload} and exists (select from videos v where v.id = i.video_id and v.upload_token = $2)
            """,
            [import.Id, import.Token, leases.Value.Lease, received],
            ct
        ) == 1;

    /// <summary>Records where this attempt writes. If the attempt before has made progress, attempts are counted from here.</summary>
    /// <returns>False if the lease was lost.</returns>
    public async Task<bool> BeginAsync(ClaimedImport import, ImportCopy copy, long offset, string? fileName, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            $"""
            with begun as (
                update imports i set part_size = $4, validator = $5, total_size = $6, received = $7, file_name = coalesce($8, file_name),
                    reason = null, attempts = case when $7 > resumed_at then 1 else attempts end, resumed_at = greatest(resumed_at, $7)
                where {IsHeld} returning video_id, file_name)
            update videos v set s3_upload_id = $3, file_name = begun.file_name from begun where v.id = video_id and v.upload_token = $2
            """,
            [import.Id, import.Token, copy.S3UploadId, copy.PartBytes, copy.Validator, copy.TotalBytes, offset, fileName],
            ct
        ) == 1;

    /// <summary>Lets this many bytes count towards quotas and the storage budget before they are stored.</summary>
    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    /// <exception cref="QuotaExceededException">The day's bytes were used up while the import was queued.</exception>
    public async Task ReserveAsync(ClaimedImport import, long bytes, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.Connection.ScalarAsync<bool>("select source_bytes is null from videos where id = $1", [import.VideoId], ct))
        {
            await quotas.AdmitAsync(transaction, import.OwnerId, isVideo: false, ct);
        }

        await transaction.Connection.ExecuteAsync(
            "update videos set source_bytes = $3 where id = $1 and upload_token = $2",
            [import.VideoId, import.Token, bytes],
            ct
        );
        await transaction.EnforceStorageQuotaAsync(import.OwnerId, 0, ct);
        await transaction.CommitAsync(ct);
    }

    /// <summary>Schedules the next attempt. After the last one, the next claim ends the import.</summary>
    /// <param name="firstDelay">Doubles with each attempt.</param>
    public Task RetryAsync(ClaimedImport import, string reason, TimeSpan firstDelay, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            $"""
            update imports i set state = 'queued', reason = $3, due = now() + $4 * 2 ^ (attempts - 1) * (attempts < $5)::int
            where {IsHeld}
            """,
            [import.Id, import.Token, reason, firstDelay, MaxAttempts],
            ct
        );

    /// <summary>Gives the import back without spending an attempt.</summary>
    public Task ReleaseAsync(ClaimedImport import, TimeSpan delay, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            $"update imports i set state = 'queued', due = now() + $3, attempts = attempts - 1 where {IsHeld}",
            [import.Id, import.Token, delay],
            ct
        );

    public async Task FailAsync(ClaimedImport import, string reason, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await ImportStore.AbortAsync(transaction, import.Id, import.Token, ImportStore.Failed, reason, ct))
        {
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Records that the video is UPLOADED. After a crash, the next claim does it.</summary>
    public Task CompleteAsync(ClaimedImport import, CancellationToken ct) => database.Source.ExecuteAsync(Complete, [import.Id], ct);

    private async Task<ClaimedImport?> DecideAsync(LifecycleTransaction transaction, Due due, CancellationToken ct)
    {
        var connection = transaction.Connection;
        var video = await transaction.LockVideoAsync(due.VideoId, ct);
        if (video is { State: not (VideoState.Uploading or VideoState.Aborting) })
        {
            const string WaitForRecovery = "update imports set due = now() + interval '2 s' where id = $1";
            await connection.ExecuteAsync(video.State == VideoState.Completing ? WaitForRecovery : Complete, [due.Id], ct);
            return null;
        }

        var failure =
            !due.OwnerMayUpload ? "The account can no longer upload."
            : video?.UploadToken != due.Token ? "The import expired before the file was complete."
            : due.Attempts >= MaxAttempts ? due.Reason ?? "The import was interrupted too often."
            : null;
        if (failure is not null)
        {
            await ImportStore.AbortAsync(transaction, due.Id, null, ImportStore.Failed, failure, ct);
            return null;
        }

        return await connection.FirstAsync(
            """
            with fenced as (update videos set upload_token = nextval('lease_tokens') where id = $2 returning upload_token, s3_upload_id)
            update imports set state = 'fetching', token = upload_token, due = now() + $3, attempts = attempts + 1
            from fenced where id = $1 returning owner_id, token, url, s3_upload_id, part_size, validator, total_size
            """,
            [due.Id, due.VideoId, leases.Value.Lease],
            row => new ClaimedImport(
                due.Id,
                row.GetGuid(0),
                due.VideoId,
                row.GetInt64(1),
                row.GetFieldValue<byte[]>(2),
                row.IsDBNull(3) ? null : new(row.GetString(3), row.GetInt32(4), row.GetNullable<string>(5), row.GetNullable<long?>(6)),
                due.Attempts + 1
            ),
            ct
        );
    }

    internal sealed record Due(Guid Id, Guid VideoId, long Token, int Attempts, string? Reason, bool OwnerMayUpload);
}
