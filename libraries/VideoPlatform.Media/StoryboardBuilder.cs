using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media;

/// <summary>Joins the storyboard frames of all chunks into one sprite. Part of the finalizing task.</summary>
public sealed class StoryboardBuilder(FfmpegRunner ffmpeg)
{
    private const string InputName = "tiles.mjpeg";
    private const string OutputName = "storyboard.jpg";

    /// <param name="tilePaths">Local copies of <see cref="ChunkResult.Tiles"/> in chunk order. Chunks without tiles are left out.</param>
    /// <returns>The sprite, or <see langword="null"/> if the plan has no storyboard or frames are missing.</returns>
    public async Task<StoryboardResult?> BuildAsync(
        MediaPlan plan,
        IReadOnlyList<string> tilePaths,
        string scratchDir,
        CancellationToken ct
    )
    {
        var chunks = plan.Chunks.Where(chunk => chunk.TileTicks.Count > 0).ToList();
        if (plan.Video?.Storyboard is not { } layout || tilePaths.Count != chunks.Count)
        {
            return null;
        }
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            if (!await JoinAsync(chunks, tilePaths, Path.Combine(workDir, InputName), ct))
            {
                return null;
            }
            await ffmpeg.RunAsync(
                FfmpegCommand.Of(plan.Settings, Arguments(layout), workDir, sourcePath: null) with
                {
                    TotalTimeout = TimeSpan.FromSeconds(plan.Settings.StallTimeoutSeconds),
                },
                ct
            );
            var content = await OutputFile.ReadAsync(Path.Combine(workDir, OutputName), ct)
                ?? throw new MediaFailureException(new(FailureCategory.Unknown, "The storyboard was not written."));
            var sprite = await MediaFile.WriteAsync(scratchDir, OutputName, content, "image/jpeg", ct);
            return new StoryboardResult(sprite, layout);
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }

    private static IReadOnlyList<string> Arguments(StoryboardPlan layout) =>
        [
            .. FfmpegArguments.Quiet,
            "-filter_threads",
            "1",
            "-protocol_whitelist",
            "file",
            "-f",
            "mjpeg",
            "-framerate",
            "1",
            "-i",
            FfmpegArguments.FileUrl(InputName),
            "-vf",
            $"tile={layout.Columns}x{layout.Rows}:nb_frames={layout.Count}",
            "-frames:v",
            "1",
            .. EncoderProfile.Jpeg(4),
            OutputName,
        ];

    /// <summary>Writes one image for each tile. A frame that covers several tiles was encoded once and is repeated here.</summary>
    /// <returns><see langword="false"/> if images are missing.</returns>
    private static async Task<bool> JoinAsync(List<ChunkPlan> chunks, IReadOnlyList<string> tilePaths, string path, CancellationToken ct)
    {
        await using var output = File.Create(path);
        for (var i = 0; i < chunks.Count; i++)
        {
            var images = JpegSequence.Split(await File.ReadAllBytesAsync(tilePaths[i], ct));
            var frames = chunks[i].TileTicks.Distinct().ToList();
            if (images.Count != frames.Count)
            {
                return false;
            }
            foreach (var tick in chunks[i].TileTicks)
            {
                await output.WriteAsync(images[frames.IndexOf(tick)], ct);
            }
        }
        return true;
    }
}
