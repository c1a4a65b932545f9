using System.Globalization;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Archiving;

/// <summary>Shows that this ffmpeg still decodes a file. Key frames are enough, because its bytes have been encoded whole before.</summary>
public sealed class DecodingTrial(FfmpegRunner ffmpeg)
{
    /// <param name="path">The file that the plan's tasks would read.</param>
    /// <exception cref="MediaFailureException">It cannot be decoded.</exception>
    public async Task RunAsync(MediaPlan plan, string path, string scratchDir, CancellationToken ct)
    {
        var frames = 0L;
        string[] arguments =
        [
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(plan.Demuxer),
            "-threads",
            "1",
            "-skip_frame:v",
            "nokey",
            "-i",
            FfmpegArguments.FileUrl(path),
            .. plan.Video is { } video ? (string[])["-map", $"0:{video.StreamIndex}", "-fps_mode", "passthrough"] : [],
            .. plan.Audio.SelectMany(track => track.Inputs).SelectMany(input => (string[])["-map", $"0:{input.StreamIndex}"]),
            "-f",
            "null",
            "-",
        ];
        await ffmpeg.RunAsync(FfmpegCommand.Of(plan.Settings, arguments, scratchDir, path) with { OnLine = Count }, ct);
        if (plan.Video is not null && frames == 0)
        {
            throw new MediaFailureException(new(FailureCategory.Media, "The file's video can no longer be decoded.", ""));
        }

        bool Count(string line)
        {
            frames = line.Split('=') is ["frame", var count] ? long.Parse(count, CultureInfo.InvariantCulture) : frames;
            return true;
        }
    }
}
