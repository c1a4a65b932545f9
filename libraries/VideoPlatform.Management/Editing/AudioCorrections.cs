using Lifecycle.Contracts.Media;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Versions;

namespace VideoPlatform.Management.Editing;

/// <summary>Starts the versions that correct a video's audio, or undo that (ADR 76).</summary>
public sealed class AudioCorrections(LifecycleDatabase database)
{
    /// <summary>Keeps an unfinished trim, because that can be cutting out something confidential.</summary>
    /// <param name="corrects">Whether the served version's faults are corrected. Otherwise the file's own audio returns.</param>
    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    public async Task<EditOutcome> SetAsync(Guid videoId, bool corrects, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (await VersionStore.CheckAsync(transaction, video, changesContent: true, ct) is not EditOutcome.Accepted and var refusal)
        {
            return refusal;
        }

        var open = await PendingEdits.FindAsync(transaction, videoId, ct) is { IsOpen: true } pending ? pending : null;
        if (open?.Kind == EditKind.Replace)
        {
            return EditOutcome.Busy;
        }

        var (served, levels) = await connection.FirstAsync(
            $"""
            select {VersionContent.ColumnsOf("p")}, coalesce(p.media -> 'levels', '[]')
            from video_versions p where p.video_id = $1 and p.version = $2
            """,
            [videoId, video!.Version],
            row => (VersionContent.Read(row, 0), JsonSerializer.Deserialize(row.GetString(5), MediaJson.Default.IReadOnlyListTrackLevels)!),
            ct
        );
        var coming = open?.Content ?? served;
        var wanted = coming with { Audio = corrects ? served.Audio.Mending(levels) : AudioCorrection.None };
        if (wanted == coming)
        {
            return EditOutcome.Accepted;
        }

        var removesOlder =
            open is not null && await connection.ScalarAsync<bool>("select removes_older from jobs where id = $1", [open.JobId], ct);
        if (wanted == served)
        {
            await VersionJobs.DiscardAsync(transaction, video, ct);
            await (removesOlder ? VersionSwitch.RemoveOlderAsync(transaction, video, ct) : Task.CompletedTask);
        }
        else
        {
            var kind = wanted.Range == served.Range ? EditKind.Audio : EditKind.Trim;
            var jobId = await VersionJobs.StartAsync(transaction, video, kind, wanted, ct);
            await connection.ExecuteAsync("update jobs set removes_older = $2 where id = $1", [jobId, removesOlder], ct);
            await transaction.EnforceStorageQuotaAsync(video.OwnerId, 1, ct);
        }

        await transaction.AuditAsync(corrects ? "video.correct_audio" : "video.undo_audio_correction", videoId, ct);
        await transaction.CommitAsync(ct);
        return EditOutcome.Accepted;
    }
}
