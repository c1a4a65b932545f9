using Microsoft.Extensions.Logging.Abstractions;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;

namespace Bench.Quality;

/// <summary>Runs the plan and chunk tasks of the media engine as a worker does, without a platform.</summary>
internal sealed class EngineRun(string folder) : IDisposable
{
    public FfmpegRunner Ffmpeg { get; } = new(TimeProvider.System, FfmpegPrograms.OnPath, NullLogger<FfmpegRunner>.Instance);

    /// <summary>The CPU seconds of all programs that have ended so far.</summary>
    public static double CpuSeconds => ProcessTimes.CpuSeconds(Environment.ProcessId).Children;

    public Task<MediaPlan> PlanAsync(string source, MediaSettings settings, CancellationToken ct) =>
        new MediaPlanner(Ffmpeg).PlanAsync(new(source), folder, settings, null, ct);

    /// <summary>Writes each rendition as it is served to one file, which has its name and the extension mp4.</summary>
    public async Task<List<TrackPart>> EncodeAsync(string source, MediaPlan plan, CancellationToken ct)
    {
        List<TrackPart> parts = [];
        foreach (var chunk in plan.Chunks)
        {
            parts.AddRange((await new ChunkEncoder(Ffmpeg).EncodeAsync(plan, chunk.Index, new(source), folder, null, ct)).Renditions);
        }

        var tracks = plan.Video!.Renditions.Select(each => TrackPart.Join(parts.FindAll(part => part.Name == each.Name))).ToList();
        foreach (var track in tracks)
        {
            await using var joined = File.Create(Path.Combine(folder, $"{track.Name}.mp4"));
            foreach (var file in track.Files)
            {
                await joined.WriteAsync(await File.ReadAllBytesAsync(file.PathIn(folder), ct), ct);
            }
        }
        return tracks;
    }

    public void Dispose() => Ffmpeg.Dispose();
}
