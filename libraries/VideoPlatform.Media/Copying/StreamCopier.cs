using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Copying;

/// <summary>Copies a source's picture and sound into segments without encoding them.</summary>
internal sealed class StreamCopier(FfmpegRunner ffmpeg)
{
    /// <param name="plan">Has the segments from <see cref="CutIndex"/>.</param>
    /// <returns><see langword="null"/> if the content does not match the index and must be encoded.</returns>
    /// <exception cref="MediaFailureException">A transient failure.</exception>
    public async Task<CopiedTracks?> CopyAsync(
        MediaPlan plan,
        FrameTimes frames,
        string path,
        string workDir,
        string scratchDir,
        CancellationToken ct
    )
    {
        try
        {
            await ffmpeg.RunAsync(FfmpegCommand.Of(plan.Settings, CopyArguments.Build(plan, path), workDir, path), ct);
            var video = await CopiedVideo.SplitAsync(plan, frames, Path.Combine(workDir, CopyArguments.Picture), scratchDir, ct);
            if (plan.Audio is not [var track])
            {
                return new(video, null);
            }
            await using var file = OutputFile.OpenRead(Path.Combine(workDir, CopyArguments.Sound));
            var sound = await AudioSegmenter
                .SplitAsync(plan, track, AudioPart.Whole, plan.OriginTicks, file, scratchDir, ct)
                .ToListAsync(ct);
            return sound.Count > 0 ? new(video, new AudioResult { Tracks = [TrackPart.Join(sound)] }) : null;
        }
        catch (Exception exception) when (exception is InvalidDataException or MediaFailureException { Failure.IsPermanent: true })
        {
            return null;
        }
    }
}
