using VideoPlatform.Media.Boxes;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class ColourKindTests
{
    /// <summary>In P3, (100, 189, 84) is about (48, 192, 64) of BT.709.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("1280x536", "30C040", "bt709", "unknown:color_primaries=unknown")]
    [InlineData("64x48", "64BD54", "bt601", "smpte170m:color_primaries=smpte432")]
    [InlineData("64x48", "64BD54", "bt2020", "bt2020nc:color_primaries=smpte432", Traits = ["Category", "Long"])]
    [InlineData("540x1280", "30C040", "bt709", "unknown:color_primaries=unknown", Traits = ["Category", "Long"])]
    [InlineData("64x48", "30C040", "bt709", "bt709:color_primaries=bt709", Traits = ["Category", "Long"])]
    [InlineData("64x48", "30C040", "smpte240m", "smpte240m:color_primaries=bt709", Traits = ["Category", "Long"])]
    public async Task Video_poster_and_storyboard_have_the_source_s_colour(string size, string colour, string matrix, string tags)
    {
        var options = $"{H264} -vf scale=out_color_matrix={matrix},format=yuv420p,setparams=colorspace={tags}";
        var video = await PublishAsync(await MakeAsync("mov", options, $"color=0x{colour}:s={size}:d=0.04,format=rgb24"));
        (await Frames.OfAsync(video)).AssertColour([48, 192, 64]);
        (await Frames.OfAsync(video.Catalogue.Poster!.Key)).AssertColour([48, 192, 64]);
        (await Frames.OfAsync(video.Catalogue.Storyboard!.Sprite.Key)).AssertColour([48, 192, 64]);
    }

    /// <param name="displayPeak">In 0.0001 cd/m².</param>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp4", 1000, 0, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("mkv", 10_000_000, 1, Traits = ["Category", "Long"])]
    public async Task An_impossible_HDR_peak_is_ignored_and_no_HDR_box_is_passed_on(string container, uint displayPeak, uint contentPeak)
    {
        var plain = await MakeAsync("mp4", $"{H264} -vf setparams=color_primaries=bt2020:color_trc=smpte2084:colorspace=bt2020nc", Gray);
        var source = await AddAsync(plain, "mdcv", Box.Fields(0x33C286C4, 0x1D4C0BB8, 0x84D03E80, 0x3D134042, displayPeak, 1));
        var video = await PublishAsync(await RemuxAsync(await AddAsync(source, "clli", Box.Fields(contentPeak * 0x10001)), container));
        (await Frames.OfAsync(video)).AssertColour((await Frames.OfAsync(await PublishAsync(plain))).At(0));
        Assert.DoesNotMatch("mdcv|clli", await File.ReadAllTextAsync(video.Catalogue.Video[0].Init.Key, Ct));
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp3", "mjpeg")]
    [InlineData("m4a", "png -pix_fmt rgba", Traits = ["Category", "Long"])]
    [InlineData("flac", "png", Traits = ["Category", "Long"])]
    public async Task A_cover_is_the_poster(string container, string codec)
    {
        var source = await MakeAsync(
            container,
            $"-map 0 -map 1 -c:v {codec} -disposition:v attached_pic",
            Tones(1, 440),
            "color=0x2040C0:s=64x64:d=0.04"
        );
        (await Frames.OfAsync((await PublishAsync(source)).Catalogue.Poster!.Key)).AssertColour([32, 64, 192]);
    }
}
