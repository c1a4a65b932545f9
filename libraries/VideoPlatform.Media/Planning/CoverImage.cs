using FFMpegCore;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Planning;

/// <summary>Makes the poster of a source without video from its cover.</summary>
internal sealed class CoverImage(FfmpegRunner ffmpeg, MediaSettings settings)
{
    private const string Name = "cover.jpg";
    private const double MaxSide = 1280;

    /// <returns><see langword="null"/> if no poster is needed, or there is no cover that can be decoded.</returns>
    public async Task<MediaFile?> ExtractAsync(string path, IMediaAnalysis probe, string workDir, string scratchDir, CancellationToken ct)
    {
        if (settings.PosterCandidates == 0 || probe is not { Video: null, Cover: { Width: > 0, Height: > 0 } cover })
        {
            return null;
        }
        var scale = Math.Min(1, MaxSide / Math.Max(cover.Size.Width, cover.Size.Height));
        var size = FilterGraph.Scale((int)Math.Ceiling(cover.Size.Width * scale), (int)Math.Ceiling(cover.Size.Height * scale));
        var filters = GeometryFilters.Upright(PicturePlanner.Plan(cover)).Append($"{size}:{ColourFilters.ToJpeg}");
        string[] arguments =
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(probe.Demuxer),
            "-i",
            FfmpegArguments.FileUrl(path),
            .. $"-map 0:{cover.Index} -frames:v 1 -vf sidedata=delete,{string.Join(',', filters)}".Split(' '),
            .. EncoderProfile.Jpeg(3),
            Name,
        ];
        try
        {
            await ffmpeg.RunAsync(FfmpegCommand.Of(settings, arguments, workDir, path), ct);
        }
        catch (MediaFailureException failure) when (failure.Failure.Category is FailureCategory.Media or FailureCategory.Unknown)
        {
            return null;
        }
        return await OutputFile.ReadAsync(Path.Combine(workDir, Name), ct) is { Length: > 0 } image
            ? await MediaFile.WriteAsync(scratchDir, $"poster/{Name}", image, "image/jpeg", ct)
            : null;
    }
}
