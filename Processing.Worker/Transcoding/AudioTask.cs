using System.Text.Json;
using Lifecycle.Contracts.Jobs;
using Processing.Worker.Tasks;

namespace Processing.Worker.Transcoding;

/// <summary>Encodes a part of all audio tracks. Players can load the very first segments while it continues.</summary>
public sealed partial class AudioTask(
    SourceCache sources,
    TaskFiles files,
    AudioEncoder encoder,
    TaskOutcomes outcomes,
    FaultPoints faults,
    ILogger<AudioTask> logger
) : ITaskHandler
{
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, progress, ct) = context;
        var plan = await files.PlanAsync(task, ct);
        using var source = await sources.OpenAsync(context, plan, ct);
        await faults.PassAsync(FaultPoint.TaskAudio, ct);
        HashSet<string> stored = new(StringComparer.Ordinal);
        var offered = 0;
        var all = OutlineBuilder.AudioTasks(plan.Result);
        var range = all.Single(each => all.Count == 1 || each.Ordinal == task.Ordinal).Part;
        var result = await encoder.EncodePartAsync(
            plan.Result.Awaited(task.IsAwaited),
            range,
            source.File,
            scratch,
            progress,
            task.Job == JobKind.Ingest && range.FirstSegment == 0 ? new SegmentOffer(OfferAsync) : null,
            ct
        );
        await files.PutAsync(context, result.Files.Where(file => !stored.Contains(file.Name)));

        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        var output = JsonSerializer.Serialize(new(task.LeaseToken, result), TaskJson.Default.TaskOutputAudioResult);
        var rest = result.Tracks.Select(track => track with { Segments = [.. track.Segments.Skip(offered)] });
        var early = context.Describe(plan.Result).Early(range.FirstSegment + offered, rest.Where(track => track.Segments.Count > 0));
        return await outcomes.CompletePartAsync(task, output, early, ct);

        async Task<bool> OfferAsync(int first, IReadOnlyList<TrackPart> parts, CancellationToken stop)
        {
            try
            {
                List<MediaFile> added = [.. parts.SelectMany(part => part.Files).Where(file => !stored.Contains(file.Name))];
                await files.PutAsync(context, added);
                stored.UnionWith(added.Select(file => file.Name));
                await outcomes.PublishAsync(task, context.Describe(plan.Result).Early(first, parts), stop);
                offered = first + parts[0].Segments.Count;
                await faults.PassAsync(FaultPoint.TaskPublished, stop);
                return true;
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                Log.NotPublished(logger, task.VideoId, exception.Message); // the encoding can outlast a short outage
                return false;
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The sound of video {VideoId} cannot be played early yet: {Reason}")]
        public static partial void NotPublished(ILogger logger, Guid videoId, string reason);
    }
}
