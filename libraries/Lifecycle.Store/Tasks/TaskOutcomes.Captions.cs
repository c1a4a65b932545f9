using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Tasks;

/// <summary>Ends the runs of tasks that make caption tracks.</summary>
public sealed partial class TaskOutcomes
{
    /// <summary>Keeps the cues of one piece of audio and releases the task, so that more urgent work runs before the next piece.</summary>
    /// <param name="piece">In milliseconds of the source. If it does not continue the earlier ones, it replaces them.</param>
    public Task<RunEnd> CompletePieceAsync(
        ClaimedTask task,
        string language,
        IReadOnlyList<Cue> cues,
        (int Start, int End) piece,
        double progress,
        CancellationToken ct
    ) =>
        EndPieceAsync(
            task,
            null,
            progress,
            async connection =>
            {
                await connection.ExecuteAsync(
                    """
                    update caption_jobs set done_from = $2, starts = '{}', ends = '{}', texts = '{}' where job_id = $1 and done_until <> $2
                    """,
                    [task.JobId, piece.Start],
                    ct
                );
                await connection.ExecuteAsync(
                    """
                    update caption_jobs set done_until = $2, starts = starts || $3, ends = ends || $4, texts = texts || $5, language = $6
                    where job_id = $1
                    """,
                    [task.JobId, piece.End, .. CaptionRows.ArraysOf(cues), language],
                    ct
                );
            },
            ct
        );

    /// <summary>Stores a track under the task's lease, unless the language has one from a better origin. The run continues.</summary>
    public Task<RunEnd> OfferCaptionsAsync(ClaimedTask task, StoredCaptions captions, CancellationToken ct) =>
        EndAsync(
            task,
            async run =>
            {
                var connection = run.Transaction.Connection;
                if (await CaptionRows.RefusalAsync(connection, task.VideoId, captions.Track.Language, captions.Origin, ct) is null)
                {
                    if (
                        captions.Origin == CaptionOrigin.Automatic
                        && await CaptionRows.FindAsync(connection, task.VideoId, captions.Track.Language, ct) is { } old
                    )
                    {
                        var range = await run.Transaction.RangeOfAsync(run.Video, ct); // only this part was transcribed
                        captions = captions with { Cues = [.. captions.Cues.ShownIn(range).Replacing(old.Cues, range)] };
                    }

                    await CaptionRows.WriteAsync(connection, task.VideoId, captions, ct);
                    await run.Transaction.ContentChangedAsync(run.Video, ct);
                }
            },
            ct
        );

    public Task<RunEnd> CompleteCaptionsAsync(ClaimedTask task, CancellationToken ct) =>
        EndJobAsync(
            task,
            async run =>
            {
                await run.Transaction.Connection.ExecuteAsync("delete from caption_jobs where job_id = $1", [task.JobId], ct);
                await TranscribeAfterSubtitlesAsync(run, ct);
            },
            ct
        );

    /// <summary>Automatic captions wait until the extraction of subtitles has completed or failed.</summary>
    private Task TranscribeAfterSubtitlesAsync(LockedRun run, CancellationToken ct) =>
        run.Job.Kind == JobKind.Subtitles && transcription.Value.NewUploads
            ? CaptionJobs.TranscribeIfMissingAsync(run.Transaction, run.Video, ct)
            : Task.CompletedTask;
}
