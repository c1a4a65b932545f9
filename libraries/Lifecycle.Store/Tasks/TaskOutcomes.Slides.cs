using System.Globalization;
using Lifecycle.Contracts.Slides;
using Lifecycle.Store.Slides;

namespace Lifecycle.Store.Tasks;

/// <summary>Ends the runs of tasks that find slides.</summary>
public sealed partial class TaskOutcomes
{
    /// <summary>Keeps the slides of one piece of a video and releases the task, so that a crash or other work costs one piece.</summary>
    /// <param name="continued">A stored slide that the first of <paramref name="found"/> replaces.</param>
    /// <param name="doneUntil">Seconds of the file. The next run gets them as <see cref="ClaimedTask.EarlierOutput"/>.</param>
    public Task<RunEnd> CompleteSlidesAsync(
        ClaimedTask task,
        Guid? continued,
        IReadOnlyList<PicturedSlide> found,
        double doneUntil,
        double progress,
        CancellationToken ct
    ) =>
        EndPieceAsync(
            task,
            doneUntil.ToString(CultureInfo.InvariantCulture),
            progress,
            async connection =>
            {
                // A slide that was approved or removed meanwhile stays so.
                const string Take = "delete from slides where id = $1 and not is_approved";
                var isDecided = continued is not null && await connection.ExecuteAsync(Take, [continued], ct) == 0;
                foreach (var slide in found.Skip(isDecided ? 1 : 0))
                {
                    await SlideRows.InsertAsync(connection, task.VideoId, task.ReplacementKey ?? "", slide, ct);
                }
            },
            ct
        );
}
