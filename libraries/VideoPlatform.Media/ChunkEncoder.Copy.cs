using VideoPlatform.Media.Copying;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media;

/// <summary>Copies the top rendition. The decode that the other renditions need anyway shows whether its frames are intact.</summary>
public sealed partial class ChunkEncoder
{
    /// <returns><see langword="null"/> if the top rendition must be encoded.</returns>
    private async Task<ChunkResult?> TryCopyAsync(
        MediaPlan plan,
        ChunkPlan chunk,
        SourceFile source,
        string scratchDir,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        while (true)
        {
            var wasComplete = source.IsComplete;
            try
            {
                return await CopyAsync(plan, chunk, source.Path, scratchDir, progress, ct);
            }
            catch (InvalidDataException)
            {
                return null;
            }
            catch (MediaFailureException failure)
                when (failure.Failure.Category is not (FailureCategory.Storage or FailureCategory.Resources or FailureCategory.Timeout))
            {
                // A fault of the machine is retried instead, because it must not change the output.
                if (wasComplete)
                {
                    return null;
                }
            }
            await source.FetchAllAsync(ct); // bytes that were not fetched look like damage
        }
    }

    private async Task<ChunkResult> CopyAsync(
        MediaPlan plan,
        ChunkPlan chunk,
        string path,
        string scratchDir,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            await RunCleanlyAsync(CopyArguments.Rendition(plan, chunk, path), null);
            var (part, ticks) = await CopiedRendition.SplitAsync(plan, chunk, Path.Combine(workDir, CopyArguments.Picture), scratchDir, ct);
            await RunCleanlyAsync(ChunkArguments.Build(plan, chunk, path, chunk.SeekSeconds, coversHoles: false), progress);
            return (await DecodedTicksAsync(workDir, ct) ?? []).SequenceEqual(ticks)
                ? await ReadAsync(plan, chunk, [workDir], scratchDir, "", part, ct)
                : throw new MediaUnusableException("The decoded frames differ from the copied ones.");
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }

        async Task RunCleanlyAsync(IReadOnlyList<string> arguments, IProgress<double>? reported)
        {
            var command = FfmpegCommand.Of(plan.Settings, arguments, workDir, path) with
            {
                OnLine = new FfmpegProgress("frame", chunk.Frames, 0, reported).Accept,
            };
            if (await RunFfmpegAsync(command, ct) is { Length: > 0 } messages)
            {
                throw new MediaUnusableException("The source does not decode cleanly.", messages);
            }
        }
    }
}
