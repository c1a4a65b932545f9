namespace Media.Tests;

[Trait("Ffmpeg", "Sample")]
public sealed class ColourTests
{
    /// <summary>The expected values are what zimg, an independent library, makes of the same colour.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("bt2020nc", "bt2020", "smpte2084", 119, 105, 172)]
    [InlineData("bt2020nc", "bt2020", "arib-std-b67", 113, 115, 148)]
    [InlineData("bt2020nc", "bt2020", "bt709", 119, 115, 148)]
    [InlineData("bt709", "smpte432", "bt709", 120, 114, 143)]
    public async Task Wide_colours_become_BT_709(string matrix, string primaries, string transfer, int y, int u, int v)
    {
        var video = await EncodeAsync(
            "64x64",
            $"y=120:u=116:v=140,setparams=range=tv:colorspace={matrix}:color_primaries={primaries}:color_trc={transfer}"
        );
        await AssertVideoAsync(video, "bt709,bt709,bt709", [y, u, v]);
    }

    /// <summary>The poster's values follow from the matrix that players assume for this size.</summary>
    [Theory]
    [InlineData("720x720", "bt709,bt709,bt709", 227, 68, 18)]
    [InlineData("64x64", "smpte170m,bt709,smpte170m", 213, 54, 21)]
    public async Task Untagged_video_keeps_its_values_and_its_poster_looks_the_same(string size, string tags, int red, int green, int blue)
    {
        var video = await EncodeAsync(size, "y=100:u=90:v=200");
        await AssertVideoAsync(video, tags, [100, 90, 200]);
        await AssertColourAsync(video.Catalogue.Poster!.Key, "rgb24", [red, green, blue], tolerance: 4);
    }

    private static async Task<Published> EncodeAsync(string size, string colour) =>
        await Pipeline.RunAsync(
            await Sources.ClipAsync(
                "colour",
                "mp4",
                $"color=s={size}:r=5:d=0.4,format=yuv420p",
                "",
                $"-vf lutyuv={colour} -c:v libx264 -qp 0"
            ),
            Pipeline.Quick
        );

    private static async Task AssertVideoAsync(Published video, string tags, int[] colour)
    {
        var smallest = video.PlaylistOf(video.Catalogue.Video[^1]);
        Assert.Equal(tags, (await Tool.ProbeAsync(smallest, "v:0", "stream=color_space,color_transfer,color_primaries"))[0]);
        await AssertColourAsync(smallest, "yuv444p", colour, tolerance: 1);
    }

    private static async Task AssertColourAsync(string path, string format, int[] expected, int tolerance)
    {
        var pixel = await Sources.MakeAsync(
            "pixel",
            "raw",
            ["-i", path, .. $"-vf format={format},crop=1:1 -frames:v 1 -f rawvideo".Split(' ')]
        );
        Assert.Equal(expected, (await File.ReadAllBytesAsync(pixel, Ct)).Select(value => (int)value), (one, other) =>
            Math.Abs(one - other) <= tolerance
        );
    }
}
