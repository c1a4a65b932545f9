using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace Media.Tests;

/// <summary>Tests where chunks start to read their source. Segments have 2 s.</summary>
public sealed class SeekTests
{
    private const string H264 = "-c:v libx264 -preset veryfast -sc_threshold 0";

    private static readonly MediaSettings _settings = Pipeline.Quick with { SegmentSeconds = 2 };

    /// <summary>The expected positions are those of the chunks at 4 s and 6 s.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("at-key", "mp4", $"{H264} -g 50", 4.001, 6.001)]
    [InlineData("after-key", "mp4", $"{H264} -g 45", 3.601, 5.401)]
    [InlineData("far-from-key", "mp4", $"{H264} -g 110", 3, 5)]
    [InlineData("open-groups", "mp4", $"{H264} -g 50 -x264-params open-gop=1:b-adapt=0", 4.001, 6.001)]
    [InlineData("hevc", "mp4", "-c:v libx265 -preset ultrafast -x265-params log-level=error:keyint=50:scenecut=0", 3, 5)]
    [InlineData("no-index", "mkv", $"{H264} -g 50", 3, 5)]
    public async Task A_chunk_starts_at_its_key_frame_and_has_the_same_bytes_as_from_the_beginning(
        string name,
        string extension,
        string encoder,
        double third,
        double fourth
    )
    {
        var source = await Sources.ClipAsync($"seek-{name}", extension, Sources.Picture("25", 8), "", $"{encoder} -pix_fmt yuv420p");
        var plan = await Pipeline.PlanAsync(source, _settings);
        Assert.Equal([third, fourth], plan.Chunks.Skip(2).Select(chunk => chunk.SeekSeconds));

        // Not ChunkEncoder, whose second attempt would hide a wrong position.
        var chunk = plan.Chunks[2];
        Assert.Equal(await EncodeAsync(null), await EncodeAsync(chunk.SeekSeconds));

        async Task<byte[]> EncodeAsync(double? seekSeconds)
        {
            var folder = FfmpegRunner.CreateWorkDir(Sources.NewFolder("seek"));
            var arguments = ChunkArguments.Build(plan, chunk, source, seekSeconds, coversHoles: false);
            await Pipeline.Ffmpeg.RunAsync(FfmpegCommand.Of(_settings, arguments, folder, source), Ct);
            return await File.ReadAllBytesAsync(Path.Combine(folder, ChunkArguments.OutputName(plan.Video!.Renditions[0])), Ct);
        }
    }
}
