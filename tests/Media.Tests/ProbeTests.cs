using FFMpegCore;
using VideoPlatform.Media;
using VideoPlatform.Media.Planning;

namespace Media.Tests;

/// <summary>The metadata of a file is untrusted, so FFMpegCore gets only the fields that are needed.</summary>
public sealed class ProbeTests
{
    /// <summary>FFMpegCore 6.0.0 throws on each of these if it is given all tags.</summary>
    [Theory]
    [InlineData("ROTATE=ninety")]
    [InlineData("é=1", "É=2")]
    public async Task Tags_that_are_not_read_do_no_harm(params string[] tags)
    {
        var path = await Sources.MakeAsync(
            $"tags-{tags[0][..2]}",
            "mkv",
            [.. Sources.Inputs(Sources.Picture("25", 1)), "-c:v", "ffv1", .. tags.SelectMany(tag => new[] { "-metadata:s:v:0", tag })]
        );
        var (all, _) = await Tool.RunAsync("ffprobe", "-v", "error", "-show_format", "-show_streams", "-of", "json", path);
        Assert.ThrowsAny<Exception>(() => FFProbe.FromJson(all));

        var plan = await Pipeline.PlanAsync(path, Pipeline.Quick);
        Assert.Equal((25, 0), (plan.Video!.Frames, plan.Source.Rotation));
    }

    [Fact]
    public void Times_keep_their_sign_and_their_microseconds()
    {
        var source = FFProbe.FromJson("""{ "format": { "start_time": "-0.021333", "duration": "59.976542" } }""");
        Assert.Equal((-0.021333, 59.976542), (source.StartSeconds, source.DurationSeconds));
    }

    [Fact]
    public void A_cover_is_no_video()
    {
        var source = FFProbe.FromJson(
            """
            {
              "streams": [
                { "index": 0, "codec_type": "video", "codec_name": "mjpeg", "width": 600, "height": 600,
                  "disposition": { "attached_pic": 1 } },
                { "index": 1, "codec_type": "video", "codec_name": "h264", "width": 640, "height": 360,
                  "disposition": { "attached_pic": 0 } }
              ],
              "format": {}
            }
            """
        );
        Assert.Equal(1, source.Video?.Index);
    }
}
