using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Versions;
using Processing.Worker.Tasks;

namespace Processing.Worker.Transcoding;

/// <summary>Joins the results of a job's tasks into a version, checks it, and commits it with the transition to READY.</summary>
public sealed class FinalizeTask(
    ObjectStore objects,
    TaskFiles files,
    StoryboardBuilder storyboards,
    TaskOutcomes outcomes,
    FaultPoints faults
) : ITaskHandler
{
    private const int ParallelReads = 4;

    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (plan, finalized) = await JoinAsync(context);
        var media = JsonSerializer.Serialize(plan.Source with { Warnings = finalized.Report.Warnings }, TaskJson.Default.SourceInfo);
        return await PublishAsync(context, finalized, media);
    }

    internal static FinalizedMedia Read(FinishedVersion documents) =>
        new(
            JsonSerializer.Deserialize(documents.Catalogue, MediaJson.Default.Catalogue)!,
            JsonSerializer.Deserialize(documents.Conformance, MediaJson.Default.ConformanceReport)!
        );

    internal async Task<(MediaPlan Plan, FinalizedMedia Joined)> JoinAsync(TaskContext context)
    {
        var (task, ct) = (context.Task, context.Stop);
        await faults.PassAsync(FaultPoint.TaskFinalize, ct);
        var planned = await files.PlanAsync(task, ct);
        var plan = planned.Result;
        var (chunks, audio) = await files.TracksAsync(task, planned, ct);
        var storyboard = await StoryboardAsync(context, plan, chunks);

        // Maps each file name, which is unique in a version, to the lease token under which the file is stored.
        var leases = chunks
            .SelectMany(chunk => chunk.Result.Files, (chunk, file) => (file.Name, LeaseToken: chunk.LeaseOf(file)))
            .Concat(audio?.Result.Files.Select(file => (file.Name, LeaseToken: audio.LeaseOf(file))) ?? [])
            .Concat(storyboard is null ? [] : [(storyboard.Sprite.Name, task.LeaseToken)])
            .Concat(plan.Files.Select(file => (file.Name, planned.LeaseToken)))
            .DistinctBy(entry => entry.Name)
            .ToDictionary(entry => entry.Name, entry => entry.LeaseToken);
        var encoded = MediaFinalizer.Finalize(
            plan,
            task.Version,
            [.. chunks.Select(chunk => chunk.Result)],
            audio?.Result,
            storyboard,
            file => context.Stored(file, leases[file.Name])
        );
        plan = plan with { Source = plan.Source with { Levels = audio?.Result.Levels } };
        // What players could load before is part of the version. It differs from the results only where a task was repeated.
        return (plan, encoded with { Catalogue = (await outcomes.EarlyAsync(task.JobId, ct)).KeepIn(encoded.Catalogue) });
    }

    /// <param name="media">The source's properties, as JSON.</param>
    internal async Task<RunEnd> PublishAsync(TaskContext context, FinalizedMedia finalized, string media)
    {
        var (task, ct) = (context.Task, context.Stop);
        var report = await CheckStoredAsync(context, finalized);
        if (!report.Passed)
        {
            var failed = string.Join("; ", report.Checks.Where(check => !check.Passed).Select(check => $"{check.Name}: {check.Detail}"));
            // A retry gets the same task results, but the state of the store can change.
            var category = finalized.Report.Passed ? FailureCategory.Storage : FailureCategory.Media;
            throw new MediaFailureException(new(category, $"The encoded video failed its checks. {failed}", ""));
        }

        await faults.PassAsync(FaultPoint.TaskBeforeCommit, ct);
        return await outcomes.CompleteFinalAsync(
            task,
            new(
                JsonSerializer.Serialize(finalized.Catalogue, MediaJson.Default.Catalogue),
                JsonSerializer.Serialize(report, MediaJson.Default.ConformanceReport),
                media
            ),
            ct
        );
    }

    private async Task<StoryboardResult?> StoryboardAsync(
        TaskContext context,
        MediaPlan plan,
        IReadOnlyList<TaskOutput<ChunkResult>> chunks
    )
    {
        var tiles = chunks.Where(chunk => chunk.Result.Tiles is not null).ToList();
        await Parallel.ForEachAsync(
            tiles,
            new ParallelOptions { MaxDegreeOfParallelism = ParallelReads, CancellationToken = context.Stop },
            async (chunk, ct) =>
            {
                if (!await objects.DownloadAsync(context.Stored(chunk.Result.Tiles!, chunk.LeaseToken).Key, PathOf(chunk), ct))
                {
                    throw new MediaFailureException(
                        new(FailureCategory.Storage, "A finished chunk's images are missing from the store.", "")
                    );
                }
            }
        );
        var storyboard = await storyboards.BuildAsync(plan, [.. tiles.Select(PathOf)], context.Scratch, context.Stop);
        if (storyboard is not null)
        {
            await files.PutAsync(context, [storyboard.Sprite]);
        }

        return storyboard;

        string PathOf(TaskOutput<ChunkResult> chunk) => Path.Combine(context.Scratch, $"tiles-{chunk.Result.Index}");
    }

    /// <summary>Compares sizes only. The store has verified the contents, because each PUT is signed with their SHA-256.</summary>
    private async Task<ConformanceReport> CheckStoredAsync(TaskContext context, FinalizedMedia finalized)
    {
        Dictionary<string, long> stored = [];
        await foreach (var entry in objects.ListAsync(ObjectKeys.Outputs(context.Task.VideoId), context.Stop))
        {
            stored[entry.Key] = entry.Bytes;
        }

        var expected = finalized.Catalogue.Objects.ToList();
        var wrong = expected.Where(each => stored.GetValueOrDefault(each.Key, -1) != each.Bytes).Select(each => each.Key).ToList();
        ConformanceCheck check = new(
            "stored objects",
            wrong.Count == 0,
            wrong.Count == 0
                ? $"{expected.Count} objects, sizes as written"
                : $"missing or with a different size: {string.Join(", ", wrong.Take(5))}"
        );
        return finalized.Report with { Checks = [.. finalized.Report.Checks.Where(each => each.Name != check.Name), check] };
    }
}
