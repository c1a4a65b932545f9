using System.Xml.Linq;
using Lifecycle.Contracts.Media;
using Lifecycle.Tests.Access;
using Media.Tests;
using VideoPlatform.Media.Boxes;

namespace Lifecycle.Tests.Delivery;

public sealed partial class DeliveryTests
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task Ffmpeg_reads_the_same_packets_from_DASH_and_the_MP4_of_a_private_video_and_seeks_in_both()
    {
        var (dash, mp4) = await CompareAsync(await _lecture.Value);

        Assert.Equal(["en", "de"], (await Tool.ProbeAsync(dash, "a", "stream_tags=language")).Distinct());
        // ffmpeg 9 can read a text track twice, however the manifest addresses it.
        var cues = (await Tool.CheckedAsync("ffmpeg", "-v", "error", "-copyts", "-i", dash, "-f", "webvtt", "-")).Trim().Split("\n\n");
        Assert.Equal(["WEBVTT", "00:00.000 --> 00:01.500\nHello"], cues.Distinct());
        Assert.Equal(["1,eng", "0,deu"], await Tool.ProbeAsync(mp4, "a", "stream_disposition=default:stream_tags=language"));
        Assert.Equal(["6.000000,60"], await Tool.ProbeAsync(mp4, "v", "stream=duration,nb_frames"));
        Assert.Equal(["4.000000"], await Tool.ProbeAsync(["-read_intervals", "5%+#1", "-i", mp4], "v:0", "packet=pts_time"));
        Assert.Equal(["4.000000"], await Tool.ProbeAsync(["-read_intervals", "4%+#1", "-i", dash], "v:0", "packet=pts_time"));
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("audio-only")]
    [InlineData("no-audio")]
    [InlineData("29.97")]
    [InlineData("vfr")]
    [InlineData("mov-offset")]
    [InlineData("one-frame")]
    public async Task DASH_and_the_MP4_have_the_same_packets_for_every_kind_of_source(string source) =>
        await CompareAsync(await Pipeline.OfAsync(source));

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_MP4_can_have_samples_beyond_4_GiB_and_a_track_that_begins_late()
    {
        const long Hole = 5L << 30;
        var rendition = (await _lecture.Value).Catalogue.Video[0];
        ProgressiveTrack track = new(TrackInit.Parse(await File.ReadAllBytesAsync(rendition.Init.Key, Ct)), rendition.Segments[1].Start);
        var segment = await File.ReadAllBytesAsync(rendition.Segments[1].Object.Key, Ct);
        var (start, length) = track.Add(segment, Hole);
        var path = await Sources.WriteAsync(ProgressiveHeader.Write([track], Hole + length), "mp4");
        await using (var sparse = File.OpenWrite(path))
        {
            sparse.Seek(Hole, SeekOrigin.End);
            await sparse.WriteAsync(segment.AsMemory((int)start), Ct);
        }

        Assert.Equal(["2.000000,20"], await Tool.ProbeAsync(["-count_frames", "-i", path], "v", "stream=start_time,nb_read_frames"));
        File.Delete(path);
    }

    [Fact]
    public async Task A_token_opens_DASH_only_for_its_renditions()
    {
        var id = await PublishAsync("private");
        using var player = LocalClient.Create(_streaming);
        await player.ExpectAsync($"GET /stream/{id}/manifest.mpd", null, "404 unknown-video");

        using var response = await player.GetAsync($"/stream/{id}/manifest.mpd?token={await TokenAsync(id, new { max_height = 150 })}", Ct);

        Assert.Equal(
            ("application/dash+xml", true),
            (response.Content.Headers.ContentType?.MediaType, response.Headers.CacheControl!.NoStore)
        );
        var offered = XElement
            .Parse(await response.Content.ReadAsStringAsync(Ct))
            .Descendants()
            .Where(each => each.Name.LocalName == "Representation");
        Assert.Equal(["120p", "audio-1", "audio-2"], offered.Select(each => (string?)each.Attribute("id")));
    }

    /// <summary>Compares the time, key flag and checksum of every packet with those of HLS, and decodes everything.</summary>
    private async Task<(string Dash, string Mp4)> CompareAsync(Published media)
    {
        var id = await PublishAsync("private", media, version: 2);
        using var captions = await _owner.Http.PutAsync(
            $"/api/v1/videos/{id}/captions/en",
            new StringContent("WEBVTT\n\n00:00.000 --> 00:01.500\nHello\n"),
            Ct
        );
        captions.EnsureSuccessStatusCode();
        var query = $"?token={await TokenAsync(id, new { download = true })}";
        var (dash, mp4) = (
            $"{_streaming}stream/{id}/manifest.mpd{query}",
            $"{apis.Host.Http.BaseAddress}api/v1/videos/{id}/download{query}"
        );
        var (video, audio) = (media.Catalogue.Video, media.Catalogue.Audio);
        foreach (var track in video.Take(1).Concat<Track>(audio.TakeLast(1)))
        {
            var expected = await PacketsAsync($"{_streaming}stream/{id}/manifest/{track.Name}{query}", "0");
            var stream = track is VideoRendition ? "v:0" : $"a:{audio.Count - 1}";
            Assert.Equal(track.Segments.Sum(segment => segment.Samples), expected.Count);
            Assert.Equal(expected, await PacketsAsync(dash, stream));
            // Only in a file without fragments does ffmpeg mark what the edit list skips.
            Assert.Equal(expected.Select(each => each[0] == '-' ? each.Replace(",K_", ",KD") : each), await PacketsAsync(mp4, stream));
        }

        await Tool.CheckedAsync(
            "ffmpeg",
            ["-v", "error", "-i", dash, "-i", mp4, .. "-map 0 -map 1 -sn -enc_time_base 1/90000 -f null -".Split(' ')]
        );
        return (dash, mp4);

        static Task<List<string>> PacketsAsync(string address, string stream) =>
            Tool.ProbeAsync(["-show_data_hash", "crc32", "-i", address], stream, "packet=pts_time,flags,data_hash");
    }
}
