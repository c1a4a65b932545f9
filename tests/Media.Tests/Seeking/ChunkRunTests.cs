using Media.Tests.Kinds;
using VideoPlatform.Media;

namespace Media.Tests.Seeking;

public sealed class ChunkRunTests
{
    [Fact]
    public async Task Renditions_that_are_made_one_by_one_are_those_of_one_run_and_of_the_outline()
    {
        var source = await Clips.MakeAsync("mp4", Clips.H264, Sources.Picture("5", 2, size: "320x180"));
        var plan = await Pipeline.PlanAsync(source, Clips.Settings with { Ladder = [new(180, 600), new(120, 330), new(72, 100)] });
        ChunkResult? joined = null;
        foreach (var (wanted, made) in ((string, string)[])[("120p", "120p"), ("72p", "72p"), ("120p", "180p")])
        {
            var (run, isLast) = ChunkRuns.Next(plan, 1, joined, [wanted]);
            var result = await EncodeAsync(run);
            Assert.Equal((made, made == "180p"), (Assert.Single(result.Renditions).Name, isLast));
            joined = ChunkRuns.Join(plan, joined, result);
        }

        var together = await EncodeAsync(plan);
        Assert.NotNull(together.Poster);
        Assert.Equal(together.Files, joined!.Files);
        Assert.Equal(
            together.Renditions.Select(part => (part.Name, part.Codecs, VideoPlan.SecondsOf(part.Segments[0].Duration), 3)),
            OutlineBuilder.Build(plan, 1).Tracks.Select(track => (track.Name, track.Codecs, track.Seconds[1], track.Tasks[1]))
        );

        Task<ChunkResult> EncodeAsync(MediaPlan run) =>
            new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(run, 1, new(source), Sources.NewFolder("chunk"), null, Ct);
    }
}
