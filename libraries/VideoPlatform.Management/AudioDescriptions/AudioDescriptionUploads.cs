using System.Security.Cryptography;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Objects;

namespace VideoPlatform.Management.AudioDescriptions;

public enum DescriptionOutcome
{
    Stored,
    NotReady,
    TooManyLanguages,

    /// <summary>The video was deleted or got another file meanwhile, or the upload took too long.</summary>
    Outdated,
}

/// <param name="MadeFor">Default: what the video shows now.</param>
public sealed record NewAudioDescription(string Language, string? FileName, long Bytes, SourceRange? MadeFor);

/// <summary>Stores the file of an audio description, and starts its job.</summary>
public sealed class AudioDescriptionUploads(LifecycleDatabase database, ObjectStore objects)
{
    public const int MaxLanguages = 8;

    private static readonly TimeSpan _abandonTimeout = TimeSpan.FromSeconds(10);

    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    public async Task<DescriptionOutcome> ReceiveAsync(Guid videoId, NewAudioDescription file, Stream content, CancellationToken ct)
    {
        var id = Guid.CreateVersion7();
        if (await ReserveAsync(videoId, id, file, ct) is { } refusal)
        {
            return refusal;
        }

        using var sha256 = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        await using HashedStream hashed = new(content, sha256);
        DescriptionOutcome? outcome = null;
        try
        {
            await objects.PutStreamAsync(ObjectKeys.AudioDescription(videoId, id), hashed, file.Bytes, ct);
            outcome = await CompleteAsync(videoId, id, file, sha256.GetHashAndReset(), ct);
            return outcome.Value;
        }
        finally
        {
            if (outcome != DescriptionOutcome.Stored)
            {
                await AbandonAsync(videoId, id);
            }
        }
    }

    /// <summary>A refused file counts against the quota, and its owner cannot delete it. A late one has also missed its sweep.</summary>
    private async Task AbandonAsync(Guid videoId, Guid id)
    {
        using CancellationTokenSource within = new(_abandonTimeout);
        var ct = within.Token;
        try
        {
            await using var transaction = await database.BeginAsync(ct);
            await transaction.LockVideoAsync(videoId, ct);
            await transaction.Connection.ExecuteAsync("delete from audio_descriptions where id = $1 and state = 'receiving'", [id], ct);
            await transaction.SweepAsync(videoId, ct);
            await transaction.CommitAsync(ct);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            // Left to the sweep of the reservation.
        }
    }

    private static Task<bool> IsFullAsync(LifecycleTransaction transaction, Guid videoId, string language, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<bool>(
            $"""
            select count(distinct d.language) >= {MaxLanguages} from {DescribedTracks.OfServedSql}
            where v.id = $1 and d.language <> $2 and d.state <> 'receiving'
            """,
            [videoId, language],
            ct
        );

    /// <summary>Keeps object cleanup away for a while, and has it remove the object afterwards unless the upload was completed.</summary>
    private async Task<DescriptionOutcome?> ReserveAsync(Guid videoId, Guid id, NewAudioDescription file, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { State: VideoState.Ready } video)
        {
            return DescriptionOutcome.NotReady;
        }

        if (await IsFullAsync(transaction, videoId, file.Language, ct))
        {
            return DescriptionOutcome.TooManyLanguages;
        }

        await PendingEdits.MarkEditedAsync(transaction, videoId, ct);
        var range = file.MadeFor ?? await transaction.RangeOfAsync(video, ct);
        await (range.Cuts.Count > 0 ? transaction.UseAsync(SourceCut.Feature, ct) : Task.CompletedTask);
        await transaction.Connection.ExecuteAsync(
            $"""
            with swept as (insert into sweeps (video_id, due) values ($1, now() + {EditedObjects.ReceivingTime}) on conflict do nothing)
            insert into audio_descriptions (
                video_id, id, source_key, language, file_name, object_key, bytes, range_start, range_end, range_cuts)
            select id, $2, source_key, $3, $4, $5, $6, $7, $8, $9 from videos where id = $1
            """,
            [
                videoId,
                id,
                file.Language,
                file.FileName,
                ObjectKeys.AudioDescription(videoId, id),
                file.Bytes,
                range.Start,
                range.End,
                range.Cuts.ToColumn(),
            ],
            ct
        );
        await transaction.EnforceStorageQuotaAsync(video.OwnerId, file.Bytes, ct);
        await transaction.CommitAsync(ct);
        return null;
    }

    private async Task<DescriptionOutcome> CompleteAsync(
        Guid videoId,
        Guid id,
        NewAudioDescription file,
        byte[] sha256,
        CancellationToken ct
    )
    {
        const string IsCurrent = $"""
            select d.created_at + {EditedObjects.ReceivingTime} > now() + interval '5 minutes'
            from {DescribedTracks.OfServedSql} where d.id = $1
            """;
        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.LockVideoAsync(videoId, ct) is not { State: VideoState.Ready } video
            || !await transaction.Connection.ScalarAsync<bool>(IsCurrent, [id], ct)
        )
        {
            return DescriptionOutcome.Outdated;
        }

        if (await IsFullAsync(transaction, videoId, file.Language, ct))
        {
            return DescriptionOutcome.TooManyLanguages;
        }

        await DescribeJobs.RemoveAsync(transaction, video, file.Language, ["pending"], ct);
        // The file counts from this transaction, because the quota cannot wait for a listing.
        await transaction.Connection.ExecuteAsync(
            """
            with counted as (update video_usage set source = source + $4, due = now() where video_id = $1)
            update audio_descriptions set state = 'pending', sha256 = $3 where id = $2
            """,
            [videoId, id, sha256, file.Bytes],
            ct
        );
        await DescribeJobs.StartAsync(transaction, video, id, ct);
        await transaction.AuditAsync("video.set_audio_description", videoId, [("language", file.Language)], ct);
        await transaction.EnforceStorageQuotaAsync(video.OwnerId, 0, ct);
        await transaction.CommitAsync(ct);
        return DescriptionOutcome.Stored;
    }

    private sealed class HashedStream(Stream inner, IncrementalHash hash) : ForwardOnlyReadStream
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var read = await inner.ReadAsync(buffer, cancellationToken);
            hash.AppendData(buffer.Span[..read]);
            return read;
        }
    }
}
