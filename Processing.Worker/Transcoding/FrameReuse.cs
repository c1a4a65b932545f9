using System.Text.Json;
using System.Text.Json.Nodes;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Versions;
using Processing.Worker.Rewriting;
using Processing.Worker.Tasks;
using VideoPlatform.Media.AudioFaults;
using VideoPlatform.Media.Rewriting;

namespace Processing.Worker.Transcoding;

/// <summary>Publishes a job's version without reading its source, if another version has its frames (ADR 67).</summary>
public sealed partial class FrameReuse(
    BaseVersions versions,
    ObjectStore objects,
    FfmpegRunner ffmpeg,
    FinalizeTask finalizer,
    EncodingOptions options,
    ILogger<FrameReuse> logger
)
{
    /// <summary>Each cut of reused frames can move the audio after it by 12 ms. The source puts it in step again.</summary>
    private const int MaxCutGenerations = 4;

    /// <returns><see langword="null"/> if the version must be encoded.</returns>
    public async Task<RunEnd?> TryAsync(TaskContext context)
    {
        var (task, scratch, progress, ct) = context;
        if (task.Edit is null || await versions.FindAsync(task.JobId, ct) is not var (documents, range))
        {
            return null;
        }

        RewriteOrder order = new(FinalizeTask.Read(documents), range.PartOf(task.Range), task.Version, options.Preset);
        var media = JsonNode.Parse(documents.Media)!;
        if (order.Part.Cuts.Count > 0 && (int)(media["cutGenerations"] = ((int?)media["cutGenerations"] ?? 0) + 1) > MaxCutGenerations)
        {
            Log.Refused(logger, task.Version, task.VideoId, $"Its frames have been cut {MaxCutGenerations} times already.");
            return null;
        }

        FinalizedMedia version;
        try
        {
            version = await new VersionRewriter(ffmpeg).RewriteAsync(
                order,
                new StoredVersionFiles(objects, context),
                scratch,
                progress,
                ct
            );
        }
        catch (Exception exception) when (VersionRewriter.IsRefusal(exception))
        {
            Log.Refused(logger, task.Version, task.VideoId, exception.Message);
            return null;
        }

        if (order.Part != SourceRange.Whole)
        {
            var whole = (double)(media["untrimmedSeconds"] ??= order.Old.Catalogue.DurationSeconds);
            media["durationSeconds"] = Math.Round(task.Range.SecondsOf(whole), 6);
        }

        if (task.AudioCorrection is { } correction)
        {
            var levels = media["levels"].Deserialize(MediaJson.Default.IReadOnlyListTrackLevels) ?? [];
            version = CorrectedAudio.WithDefault(version, correction, levels);
            media["warnings"] = JsonSerializer.SerializeToNode(version.Report.Warnings!, MediaJson.Default.IReadOnlyListMediaWarning);
        }

        return await finalizer.PublishAsync(context, version, media.ToJsonString());
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Version {Version} of video {VideoId} is encoded from its source: {Reason}")]
        public static partial void Refused(ILogger logger, int version, Guid videoId, string reason);
    }
}
