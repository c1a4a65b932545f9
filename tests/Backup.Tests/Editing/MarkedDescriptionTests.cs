using System.Xml.Linq;
using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Audio descriptions within a video's file, with a real worker.</summary>
[Trait("Category", "Long")]
public sealed class MarkedDescriptionTests(Studio studio) : IClassFixture<Studio>
{
    private const string Described =
        "NAME=\"English (audio description)\",LANGUAGE=\"en\"," + "CHARACTERISTICS=\"public.accessibility.describes-video\"";

    [Fact]
    public async Task A_marked_track_is_kept_and_signalled_and_is_the_default_only_if_it_is_alone()
    {
        studio.Platform.StartWorker();
        foreach (var (container, tracks, marked) in new[] { ("mp4", 2, 0), ("ts", 9, 8), ("mkv", 9, 8) })
        {
            var video = await UploadAsync(container, tracks, marked);
            var playlist = await studio.Viewer.GetStringAsync($"/stream/{video}/manifest", Ct);
            Assert.Contains($"{Described},DEFAULT=NO,AUTOSELECT=YES", playlist);
            Assert.Contains("NAME=\"English\",LANGUAGE=\"en\",DEFAULT=YES", playlist);

            await studio.CallAsync(video, "PUT /trim", 202, new { start = 1 });
            await studio.StatusAsync(video, "manifest/v2-audio-1", 200);
            var sets = XElement.Parse(await studio.Viewer.GetStringAsync($"/stream/{video}/manifest.mpd", Ct)).Elements().Elements();
            Assert.Equal(
                ["Label ", "Accessibility 1", "Role alternate", "Role description", "Representation "],
                sets.Last().Elements().Select(each => $"{each.Name.LocalName} {each.Attribute("value")?.Value}")
            );
        }

        var alone = await UploadAsync("mkv", 1, 0);
        Assert.Contains($"{Described},DEFAULT=YES", await studio.Viewer.GetStringAsync($"/stream/{alone}/manifest", Ct));
    }

    private async Task<Guid> UploadAsync(string container, int tracks, int marked)
    {
        var clip = await Sources.ClipAsync(
            $"described-{container}-{tracks}",
            container,
            Sources.Picture("10", 3, size: "160x90"),
            Sources.Sine(3),
            $"-map 0{string.Concat(Enumerable.Repeat(" -map 1", tracks))} -c:v libx264 -pix_fmt yuv420p -c:a aac "
                + $"-metadata:s:a language=eng -disposition:a:{marked} default+visual_impaired"
        );
        var video = await Studio.SendFormAsync(studio.Owner, await File.ReadAllBytesAsync(clip, Ct), $"film.{container}");
        await Poll.UntilAsync(() => studio.VersionsAsync(video), seen => seen == "1 current", Timely.Within(120), "the first version");
        await studio.StatusAsync(video, "conformance", 200);
        return video;
    }
}
