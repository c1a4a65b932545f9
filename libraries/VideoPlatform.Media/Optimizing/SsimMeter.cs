using System.Globalization;
using System.Text;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Optimizing;

/// <summary>Compares a chunk's renditions with the frames that their encoders get. Every supported ffmpeg has SSIM, unlike VMAF.</summary>
internal sealed class SsimMeter(FfmpegRunner ffmpeg)
{
    /// <param name="workDir">Has a file for each of the plan's renditions, named by <see cref="ChunkArguments.OutputName"/>.</param>
    /// <returns>Their mean SSIM in the plan's order, or 0 where not all frames could be compared.</returns>
    public async Task<double[]> MeasureAsync(MediaPlan plan, ChunkPlan chunk, string sourcePath, string workDir, CancellationToken ct)
    {
        await ColourFilters.PrepareAsync(plan.Video!.Picture, workDir, ct);
        var scores = await RunAsync(chunk.SeekSeconds);
        return scores.Contains(0) && chunk.SeekSeconds is not null ? await RunAsync(chunk.SafeSeekSeconds) : scores;

        async Task<double[]> RunAsync(double? seek)
        {
            var command = FfmpegCommand.Of(plan.Settings, Arguments(plan, chunk, sourcePath, seek), workDir, sourcePath);
            await ffmpeg.RunAsync(command with { OnLine = new FfmpegProgress("frame", 0, 0, null).Accept }, ct);
            return await Task.WhenAll(plan.Video.Renditions.Select((_, i) => MeanAsync(Path.Combine(workDir, $"{i}.ssim"), chunk, ct)));
        }
    }

    private static string[] Arguments(MediaPlan plan, ChunkPlan chunk, string sourcePath, double? seek)
    {
        const string ByNumber = "settb=1/25,setpts=N";
        var video = plan.Video!;
        var comparisons = video.Renditions.Select(
            (_, i) =>
                $";[{FilterGraph.RenditionLabel(i)}]{ByNumber}[ideal{i}];"
                + $"[{i + 1}:v]{ColourFilters.Declare(video.Picture.Colours)},{ByNumber}[made{i}];"
                + $"[made{i}][ideal{i}]ssim=stats_file={i}.ssim:shortest=1[compared{i}]"
        );
        return
        [
            .. FfmpegArguments.Quiet,
            .. ChunkArguments.Input(plan, sourcePath, seek),
            .. video.Renditions.SelectMany(each =>
                (string[])["-threads", "1", .. FfmpegArguments.Input("mov"), "-i", ChunkArguments.OutputName(each)]
            ),
            "-filter_complex",
            FilterGraph.Build(plan, chunk, coversHoles: false) + string.Concat(comparisons),
            .. video.Renditions.SelectMany((_, i) => $"-map [compared{i}] -fps_mode passthrough -f null -".Split(' ')),
        ];
    }

    private static async Task<double> MeanAsync(string path, ChunkPlan chunk, CancellationToken ct)
    {
        var frames = Encoding
            .ASCII.GetString(await OutputFile.ReadAsync(path, ct) ?? [])
            .Split(' ')
            .Where(field => field.StartsWith("All:", StringComparison.Ordinal))
            .Select(field => double.TryParse(field.AsSpan(4), CultureInfo.InvariantCulture, out var ssim) ? ssim : double.NaN)
            .Where(double.IsFinite)
            .ToList();
        return frames.Count == chunk.Frames ? frames.Average() : 0;
    }
}
