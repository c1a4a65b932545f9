using VideoPlatform.Media;

namespace Bench.Quality;

/// <summary>Compares the CPU time for a copyable 1080p source with that of release 09ba5978's recipe, which encodes every rung.</summary>
internal static class CopyBench
{
    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var source = Path.Combine(session.Scratch, "copyable.mp4");
        var piece = $"-an -vf setpts=N/30/TB -r 30 -c:v libx264 -preset veryfast -b:v 4M {Sources.Piece}".Split(' ');
        await Tool.RunAsync(session.Scratch, [.. QualityMeter.Ffmpeg, "-i", await QualityClips.FetchAsync("phone", ct), .. piece], ct);
        var loop = $"-stream_loop {(session.Quick ? 0 : 7)} -i {Sources.Piece} -c copy".Split(' ');
        await Tool.RunAsync(session.Scratch, [.. QualityMeter.Ffmpeg, .. loop, source], ct);

        using EngineRun engine = new(session.Scratch);
        return await SecondsAsync(new MediaSettings().ForStreaming()) / await SecondsAsync(new());

        async Task<double> SecondsAsync(MediaSettings settings)
        {
            var before = EngineRun.CpuSeconds;
            var tracks = await engine.EncodeAsync(source, await engine.PlanAsync(source, settings, ct), ct);
            var seconds = EngineRun.CpuSeconds - before;
            var sizes = tracks.Select(each =>
                $"{each.Name}{(each.IsCopied ? " copied" : "")} {each.Files.Sum(file => file.Bytes) / 1000} kB"
            );
            Session.Print($"{seconds:0.0} s of CPU time: {string.Join(", ", sizes)}");
            return seconds;
        }
    }
}
