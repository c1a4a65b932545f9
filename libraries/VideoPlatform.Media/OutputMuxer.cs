using System.Text;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media;

/// <summary>The output of a transcode job, as probed after muxing.</summary>
/// <param name="Files">The one to download first.</param>
/// <param name="Width">0 without a picture.</param>
public sealed record MuxedOutput(
    IReadOnlyList<MediaFile> Files,
    double DurationSeconds,
    int Width,
    int Height,
    string? VideoCodec,
    string? AudioCodec
);

/// <summary>Runs the last task of a transcode job: muxes the tracks into the requested container and checks the result.</summary>
public sealed class OutputMuxer(FfmpegRunner ffmpeg)
{
    /// <summary>Allows for rounding by the container. A larger difference is a bug unless the source is damaged.</summary>
    private const double MaxDurationDifferenceSeconds = 1;

    /// <param name="format">mp4, webm, mkv or hls.</param>
    /// <param name="write">Writes the tracks into the given folder, with the file names of <see cref="MuxArguments"/>.</param>
    public async Task<MuxedOutput> MuxAsync(
        MediaPlan plan,
        string format,
        IReadOnlyList<ChunkResult> chunks,
        string scratchDir,
        Func<string, Task> write,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            await write(workDir);
            var input = Path.Combine(workDir, MuxArguments.FirstInput(plan));
            await ffmpeg.RunAsync(
                FfmpegCommand.Of(plan.Settings, MuxArguments.Build(plan, format), workDir, input) with
                {
                    // Moving an MP4's index to the front reports no progress.
                    StallTimeout = TimeSpan.FromSeconds(plan.Settings.TaskTimeoutSeconds),
                    OnLine = new FfmpegProgress("out_time_us", plan.DurationSeconds * 1e6, 0, progress).Accept,
                },
                ct
            );
            if (format == "hls")
            {
                await FixPlaylistAsync(Path.Combine(workDir, MuxArguments.Playlist), ct);
            }

            var files = new List<MediaFile>();
            foreach (var (name, contentType) in MuxArguments.Outputs(format))
            {
                File.Move(Path.Combine(workDir, name), Path.Combine(scratchDir, name));
                files.Add(await MediaFile.DescribeAsync(scratchDir, name, contentType, ct));
            }
            return await VerifyAsync(plan, chunks, files, scratchDir, workDir, ct);
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }

    private static async Task FixPlaylistAsync(string path, CancellationToken ct)
    {
        var written = await OutputFile.ReadAsync(path, ct) ?? throw new FileNotFoundException("The playlist was not written.");
        File.Delete(path); // it belongs to the sandbox's user
        await File.WriteAllTextAsync(path, MuxArguments.FixPlaylist(Encoding.UTF8.GetString(written)), ct);
    }

    private async Task<MuxedOutput> VerifyAsync(
        MediaPlan plan,
        IReadOnlyList<ChunkResult> chunks,
        IReadOnlyList<MediaFile> files,
        string scratchDir,
        string workDir,
        CancellationToken ct
    )
    {
        var probe = await new SourceProbe(ffmpeg, plan.Settings, workDir).ProbeAsync(files[^1].PathIn(scratchDir), null, ct);
        var video = probe.Video;
        var audio = probe.Audio.FirstOrDefault();
        var duration = probe.DurationSeconds;
        var damaged = chunks.Sum(chunk => chunk.Frames) != (plan.Video?.Frames ?? 0);
        if (
            (video is null) != (plan.Video is null)
            || (audio is null) != (plan.Audio.Count == 0)
            || (!damaged && Math.Abs(duration - plan.DurationSeconds) > MaxDurationDifferenceSeconds)
        )
        {
            throw new MediaFailureException(
                new(
                    FailureCategory.Unknown,
                    $"The output does not match the request: {duration:0.0} of {plan.DurationSeconds:0.0} s, "
                        + $"picture {video is not null}, sound {audio is not null}."
                )
            );
        }
        return new MuxedOutput(files, duration, video?.Width ?? 0, video?.Height ?? 0, video?.CodecName, audio?.CodecName);
    }
}
