using System.Text.Json;
using System.Text.Json.Nodes;
using Processing.Worker.Tasks;
using VideoPlatform.Media;

namespace Media.Tests;

/// <summary>Tests that codec and quality belong to a rendition, also in the plans that releases have stored.</summary>
public sealed class RenditionEncodingTests
{
    [Theory]
    [InlineData("libx264", 22, "avc1.")]
    [InlineData("libx265", 26, "hvc1.")]
    [InlineData("libvpx-vp9", 33, "vp09.")]
    [InlineData("libsvtav1", 38, "av01.")]
    public async Task A_job_of_a_release_continues_with_its_codec_and_quality(string codec, double crf, string codecs)
    {
        foreach (var release in (string[])["3dc216e", "09ba5978"])
        {
            var plan = Read(await StoredAsync(release, codec));
            Assert.Equal(new(codec, "yuv420p", "veryfast", crf), Assert.Single(plan.Video!.Renditions).Encoding);
            var chunk = await EncodeAsync(plan);
            Assert.Equal(10, chunk.Frames);
            Assert.StartsWith(codecs, chunk.Renditions[0].Codecs, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_last_segment_that_a_release_planned_in_halves_is_encoded_whole()
    {
        var plan = Read(await StoredAsync("09ba5978", "libx264"));
        var halved = plan with { Chunks = [plan.Chunks[0] with { SecondHalf = new(new(18_000, 180_000, 5), null) }] };
        Assert.Equal((await EncodeAsync(plan)).Files, (await EncodeAsync(halved)).Files);
    }

    [Fact]
    public async Task One_plan_has_renditions_of_two_codecs_and_each_must_conform_to_its_own()
    {
        var settings = Pipeline.Quick with { Ladder = [new(72, 200), new(72, 150, new("libx265", "yuv420p10le", "ultrafast", 30))] };
        var (plan, chunks, _, files) = await Pipeline.EncodeAsync(await ClipAsync(), settings);
        List<string> found = [];
        foreach (var track in Assert.Single(chunks).Renditions)
        {
            var path = Path.Combine(Sources.NewFolder("codecs"), "track.mp4");
            await Pipeline.JoinAsync(path, track.Files, files);
            found.Add($"{track.Name} {(await Tool.ProbeAsync(path, "v", "stream=codec_name,pix_fmt"))[0]}");
        }
        Assert.Equal(["72p h264,yuv420p", "72p-hvc1 hevc,yuv420p10le"], found);

        Assert.Empty(Failed(chunks[0]));
        var h264 = chunks[0].Renditions[0];
        Assert.Equal(["codecs"], Failed(chunks[0] with { Renditions = [h264, h264 with { Name = "72p-hvc1" }] }));

        IEnumerable<string> Failed(ChunkResult chunk) =>
            MediaFinalizer
                .Finalize(plan, 1, [chunk], null, null, file => new(file.Name, file.Bytes, file.Sha256, file.ContentType))
                .Report.Checks.Where(check => !check.Passed)
                .Select(check => check.Name);
    }

    private static Task<string> ClipAsync() =>
        Sources.ClipAsync(
            "ten-frames",
            "mp4",
            Sources.Picture("25", 0.4, size: "128x72"),
            "",
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p"
        );

    /// <summary>Returns the plan that a release wrote for the clip. Those for other codecs differ only in the encoder's name.</summary>
    private static async Task<string> StoredAsync(string release, string codec) =>
        (await File.ReadAllTextAsync(Repository.PathOf($"tests/Media.Tests/ReleasedPlans/{release}.json"), Ct)).Replace("libx265", codec);

    private static MediaPlan Read(string plan) =>
        JsonSerializer.Deserialize($$"""{"leaseToken":1,"result":{{plan}}}""", TaskJson.Default.TaskOutputMediaPlan)!.Result;

    private static async Task<ChunkResult> EncodeAsync(MediaPlan plan) =>
        await new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, 0, new(await ClipAsync()), Sources.NewFolder("stored"), null, Ct);
}
