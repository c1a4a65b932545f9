using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Jobs;

namespace Lifecycle.Store.Uploads;

/// <summary>Stores what tus recordings have beyond other uploads (ADR 89). Several can make one video.</summary>
public sealed class Recordings(LifecycleDatabase database)
{
    /// <summary>How long an ended recording can be continued or discarded. It covers a school's summer holidays.</summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromDays(120);

    /// <summary>Marks a new upload as a recording, before anything of it is in the object store.</summary>
    /// <param name="continues">The video whose file it will replace, if any.</param>
    public async Task BeginAsync(Guid videoId, Guid? continues, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync(
            "update videos set is_tus_recording = true, privacy = 'private', replaces = $2, source_key = $3 where id = $1",
            [videoId, continues, continues is null ? null : ObjectKeys.Upload(videoId, continues)],
            ct
        );
        await (continues is { } replaced ? PendingEdits.MarkEditedAsync(transaction, replaced, ct) : Task.CompletedTask);
        await transaction.CommitAsync(ct);
    }

    /// <summary>Lists the recordings for the same video, the newest first.</summary>
    public Task<List<UploadSession>> ListAsync(UploadSession recording, CancellationToken ct) =>
        database.Source.ListAsync(
            $"{UploadSessions.Select} and s.owner_id = $1 and $2 in (v.id, v.replaces) and v.is_tus_recording order by s.created_at desc",
            [recording.OwnerId, recording.TargetId],
            UploadSessions.Map,
            ct
        );

    /// <summary>Whether the recording's video exists, and has not been given to another account.</summary>
    public Task<bool> HasVideoAsync(UploadSession recording, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            "select exists (select from videos where id = $1 and owner_id = $2 and state = any($3))",
            [recording.TargetId, recording.OwnerId, VideoLifecycle.VisibleNames],
            ct
        );

    /// <summary>Whether the video has been given a file that is not of its recording. A continuation would undo that.</summary>
    public Task<bool> WasReplacedAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(PendingEdits.WasReplaced, [videoId], ct);

    /// <summary>Removes the notice that a video's recording was interrupted, and its mail if that is unsent.</summary>
    /// <returns>The number of notices.</returns>
    internal static Task<int> WithdrawNoticesAsync(NpgsqlConnection connection, Guid ownerId, Guid videoId, CancellationToken ct) =>
        connection.ExecuteAsync(
            """
            update upload_sessions s set interrupted_at = null, mail_due = null from videos v
            where s.owner_id = $1 and s.interrupted_at is not null and v.id = s.video_id and $2 in (v.id, v.replaces)
            """,
            [ownerId, videoId],
            ct
        );
}
