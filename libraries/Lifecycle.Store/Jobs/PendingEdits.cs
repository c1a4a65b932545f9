using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Jobs;

/// <param name="SourceKey"><see langword="null"/> for the first upload.</param>
internal sealed record VersionContent(string? SourceKey, SourceRange Range, AudioCorrection Audio)
{
    /// <summary>SQL: the five columns that <see cref="Read"/> reads, of a version or a job.</summary>
    public static string ColumnsOf(string row) =>
        $"{row}.source_key, {row}.range_start, {row}.range_end, {row}.range_cuts, {row}.audio_correction";

    public static VersionContent Read(NpgsqlDataReader row, int first) =>
        new(row.GetNullable<string>(first), ServedRange.Read(row, first + 1), AudioCorrection.Parse(row.GetNullable<string>(first + 4)));
}

/// <summary>The job of a version that can still be published: it is open, or it failed and can be replayed.</summary>
internal sealed record PendingEdit(Guid JobId, int Version, EditKind Kind, bool IsOpen, VersionContent Content);

/// <summary>What every change of a READY video needs to know and note about its edits.</summary>
internal static class PendingEdits
{
    /// <summary>Whether the video has been given a file that is not of its recording.</summary>
    internal const string WasReplaced = """
        select exists (select from videos v join jobs j on j.video_id = $1 and j.source_key = v.source_key and j.state <> 'cancelled'
            where v.replaces = $1 and not v.is_tus_recording)
        """;

    /// <summary>SQL: whether job <c>j</c> makes a version that can still be published.</summary>
    public const string IsPendingSql = $"(j.kind = 'ingest' or j.edit is not null) and {ObjectReferences.KeepsResultsSql}";

    /// <summary>Finds the latest. There is a second one only while a paused or failed edit waits behind a repair.</summary>
    public static async Task<PendingEdit?> FindAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        (await ListAsync(transaction, videoId, ct)).FirstOrDefault();

    /// <returns>The latest first.</returns>
    public static Task<List<PendingEdit>> ListAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.ListAsync(
            $"""
            select j.id, j.version, j.edit, j.state <> 'failed', {VersionContent.ColumnsOf("j")}
            from jobs j where j.video_id = $1 and {IsPendingSql} order by j.version desc, j.sequence desc
            """,
            [videoId],
            row => new PendingEdit(
                row.GetGuid(0),
                row.GetInt32(1),
                EditKinds.Of(row.GetNullable<string>(2)),
                row.GetBoolean(3),
                VersionContent.Read(row, 4)
            ),
            ct
        );

    /// <summary>Cancels pending versions. A failed one loses its dead letter, because a replay would undo later edits.</summary>
    /// <returns>Whether there was one.</returns>
    public static async Task<bool> DiscardAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        Predicate<PendingEdit> isUnwanted,
        CancellationToken ct
    )
    {
        var unwanted = (await ListAsync(transaction, video.Id, ct)).FindAll(isUnwanted);
        foreach (var jobId in unwanted.Select(edit => edit.JobId))
        {
            TaskFailure failure = new(FailureCategory.Cancelled, "The version is no longer wanted.", null, IsPermanent: true);
            await transaction.MoveAsync((await transaction.LockJobAsync(jobId, ct))!, video, JobTrigger.Cancelled, failure, ct);
            await transaction.Connection.ExecuteAsync("delete from dead_letters where job_id = $1", [jobId], ct);
            await transaction.CloseTasksAsync([jobId], ct);
            await transaction.SweepAsync(video.Id, ct);
        }

        return unwanted.Count > 0;
    }

    /// <summary>Cancels the repair behind which a job has waited, if that job is an edit that continues or is published.</summary>
    public static async Task OvertakeAsync(LifecycleTransaction transaction, LockedVideo video, Guid jobId, CancellationToken ct)
    {
        const string Version = "select version from jobs where id = $1 and edit is not null";
        if (await transaction.Connection.ScalarAsync<int?>(Version, [jobId], ct) is { } version)
        {
            await DiscardAsync(transaction, video, edit => edit.Kind == EditKind.Repair && edit.Version < version, ct);
        }
    }

    /// <summary>Must be committed before an edit writes an object. Only then does object cleanup look for its references.</summary>
    public static Task MarkEditedAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            """
            with marked as (update videos set is_edited = true where id = $1 and not is_edited returning *)
            insert into video_sources (video_id, file_name, bytes, sha256)
            select id, file_name, coalesce(source_bytes, 0), source_sha256 from marked
            """,
            [videoId],
            ct
        );
}
