using System.Security.Cryptography;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Versions;

/// <param name="Seconds">The position in that version.</param>
public sealed record PosterFrame(int Version, double Seconds);

/// <summary>Stores the poster that an owner chose. It belongs to the served file, not to a version.</summary>
public sealed class PosterStore(LifecycleDatabase database, ObjectStore objects)
{
    /// <summary>SQL: the poster of video <c>v</c> as JSON, unless it is a frame that version <c>p</c> does not show.</summary>
    internal const string ShownSql = """
        case when v.poster_at is null then v.poster::text
            when shown_seconds(p.range_start, p.range_end, p.range_cuts) @> v.poster_at::numeric then v.poster::text end
        """;

    /// <param name="frame"><see langword="null"/> for an uploaded image.</param>
    /// <returns>NotAllowed if the frame's version was replaced meanwhile, or the object took too long to write.</returns>
    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    public async Task<TransitionOutcome> SetAsync(Guid videoId, byte[] jpeg, PosterFrame? frame, CancellationToken ct)
    {
        var key = $"{ObjectKeys.Posters(videoId)}{Guid.CreateVersion7():N}.jpg";
        StoredObject poster = new(key, jpeg.Length, Convert.ToHexStringLower(SHA256.HashData(jpeg)), "image/jpeg");
        if (!await ReserveAsync(videoId, poster, ct))
        {
            return TransitionOutcome.Missing;
        }

        using MemoryStream content = new(jpeg);
        await objects.PutAsync(key, content, ct);
        return await ChangeAsync(videoId, poster, frame, ct);
    }

    /// <summary>Returns to the poster that the encoding chose.</summary>
    public Task<TransitionOutcome> ResetAsync(Guid videoId, CancellationToken ct) => ChangeAsync(videoId, null, null, ct);

    /// <summary>Takes a lost poster from the served file, or from one that a job still reads.</summary>
    public async Task<bool> ForgetAsync(Guid videoId, string key, CancellationToken ct)
    {
        const string OfOthers = "update video_sources set poster = null where video_id = $1 and poster ->> 'key' = $2";
        return await database.Source.ScalarAsync<bool>("select poster ->> 'key' = $2 from videos where id = $1", [videoId, key], ct)
            ? await ResetAsync(videoId, ct) == TransitionOutcome.Moved
            : await database.Source.ExecuteAsync(OfOthers, [videoId, key], ct) > 0;
    }

    /// <summary>Keeps object cleanup away until before the later of the two sweeps, which removes the object after a crash.</summary>
    private async Task<bool> ReserveAsync(Guid videoId, StoredObject poster, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return false;
        }

        await PendingEdits.MarkEditedAsync(transaction, videoId, ct);
        await transaction.Connection.ExecuteAsync(
            "insert into poster_uploads (video_id, key, until) values ($1, $2, now() + interval '5 minutes')",
            [videoId, poster.Key],
            ct
        );
        await transaction.SweepAsync(videoId, ct);
        await transaction.EnforceStorageQuotaAsync(video.OwnerId, poster.Bytes, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    private async Task<TransitionOutcome> ChangeAsync(Guid videoId, StoredObject? poster, PosterFrame? frame, CancellationToken ct)
    {
        const string Take = "delete from poster_uploads where video_id = $1 and key = $2 and until > now() + interval '2 minutes'";
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return TransitionOutcome.Missing;
        }

        if (
            (frame is not null && frame.Version != video.Version)
            || (poster is not null && await transaction.Connection.ExecuteAsync(Take, [videoId, poster.Key], ct) == 0)
        )
        {
            return TransitionOutcome.NotAllowed;
        }

        var changed = await transaction.Connection.ExecuteAsync(
            """
            with copies as ( -- a removed image must not return with an earlier file
                update video_sources set poster = null
                where video_id = $1 and $2::jsonb is null and poster = (select poster from videos where id = $1))
            update videos set poster = $2::jsonb, poster_at = $3 where id = $1 and poster is distinct from $2::jsonb
            """,
            [
                videoId,
                poster is null ? null : JsonSerializer.Serialize(poster, MediaJson.Default.StoredObject),
                frame is null ? null : (await transaction.RangeOfAsync(video, ct)).ToSource(frame.Seconds),
            ],
            ct
        );
        if (changed == 0)
        {
            return TransitionOutcome.AlreadyThere;
        }

        await transaction.ContentChangedAsync(video, ct);
        await transaction.SweepAsync(videoId, ct);
        await transaction.AuditAsync(poster is null ? "video.remove_poster" : "video.set_poster", videoId, ct);
        await transaction.CommitAsync(ct);
        return TransitionOutcome.Moved;
    }
}
