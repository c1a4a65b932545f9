using Processing.Worker.Tasks;
using Processing.Worker.Transcoding;
using VideoPlatform.Media.Live;

namespace Processing.Worker;

/// <summary>Sends ten small frames and a tone through the live encoder, and its output through the tasks of an upload.</summary>
internal sealed class TestClip(FfmpegRunner ffmpeg, MediaPlanner planner, ChunkEncoder video, AudioEncoder audio, WorkerOptions options)
{
    private const int Frames = 10;
    private const int TimeoutSeconds = 60;

    public async Task EncodeAsync(string folder, CancellationToken ct)
    {
        var settings = JobSettings.Ingest(options) with { StallTimeoutSeconds = TimeoutSeconds, TaskTimeoutSeconds = TimeoutSeconds };
        var source = await new LiveTrial(ffmpeg, options.LivePreset, folder).EncodeAsync(Frames, settings, ct);
        var plan = await planner.PlanAsync(source, folder, settings, null, ct);
        var chunk = await video.EncodeAsync(plan, 0, source, folder, null, ct);
        var tracks = await audio.EncodeAsync(plan, source, folder, null, offer: null, ct);
        var (_, report) = MediaFinalizer.Finalize(plan, 1, [chunk], tracks, null, file =>
            new(file.Name, file.Bytes, file.Sha256, file.ContentType)
        );
        if (!report.Passed || chunk is not { Frames: Frames, HasHoles: false, Poster: not null })
        {
            throw new InvalidDataException(
                $"The result has {chunk.Frames} of {Frames} frames, holes: {chunk.HasHoles}, a poster: {chunk.Poster is not null}. "
                    + string.Join("; ", report.Checks.Where(check => !check.Passed).Select(check => $"{check.Name}: {check.Detail}"))
            );
        }
    }
}
