using System.Security.Cryptography;
using Lifecycle.Store.Archiving;
using Lifecycle.Store.Versions;
using Processing.Worker.Tasks;
using Processing.Worker.Transcoding;
using VideoPlatform.Media.Archiving;

namespace Processing.Worker.Archiving;

/// <summary>Publishes a version with only the smallest rendition, once it is certain that the others can be made again.</summary>
internal sealed class ArchiveTask(
    ArchiveJobs jobs,
    BaseVersions versions,
    ObjectStore objects,
    SourceCache sources,
    MediaPlanner planner,
    FfmpegRunner ffmpeg,
    FinalizeTask finalizer,
    WorkerOptions options
) : ITaskHandler
{
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, scratch, progress, ct) = context;
        if (
            await versions.FindAsync(task.JobId, ct) is not var (documents, _)
            || await jobs.SourceOfAsync(task.JobId, ct) is not { } stored
        )
        {
            throw Refusal("The video has changed, so it was not archived.");
        }

        await VerifyAsync(task.SourceKey, stored, ct);
        progress.Report(0.3);
        using var source = await sources.OpenAsync(task, ct);
        var settings = JobSettings.Ingest(options) with { FollowsContent = false };
        var plan = await planner.PlanAsync(source.File, scratch, settings, progress: null, ct);
        await source.File.FetchAllAsync(ct);
        progress.Report(0.6);
        await new DecodingTrial(ffmpeg).RunAsync(plan, plan.Normalized?.PathIn(scratch) ?? source.File.Path, scratch, ct);

        var served = FinalizeTask.Read(documents);
        var removed = served.Catalogue.Video.SkipLast(1).Concat(served.Catalogue.Alternatives ?? []);
        var catalogue = served.Catalogue with
        {
            Version = task.Version,
            Video = [.. served.Catalogue.Video.TakeLast(1)],
            Alternatives = null,
            Optimization = null,
            IsArchived = true,
            RemovedRenditions = [.. removed.Select(rendition => rendition.Name)],
        };
        return await finalizer.PublishAsync(context, served with { Catalogue = catalogue }, documents.Media);
    }

    private static MediaFailureException Refusal(string reason) => new(new(FailureCategory.Media, reason, ""));

    /// <summary>Reads the object itself, because this worker's cache can have a copy from before it was damaged.</summary>
    private async Task VerifyAsync(string key, StoredSource stored, CancellationToken ct)
    {
        using var sha256 = SHA256.Create();
        await using CryptoStream hashing = new(Stream.Null, sha256, CryptoStreamMode.Write);
        var isWhole = await objects.SizeAsync(key, ct) == stored.Bytes && await objects.CopyToAsync(key, hashing, ct);
        await hashing.FlushFinalBlockAsync(ct);
        if (!isWhole || stored.Sha256?.AsSpan().SequenceEqual(sha256.Hash) == false)
        {
            throw Refusal("The video's file is missing or damaged, so it was not archived.");
        }
    }
}
