using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Flv;

namespace Media.Tests.Live;

public sealed class PushRemuxerTests
{
    [Theory]
    [InlineData("170000000001")] // invalid parameters
    [InlineData("120000000001")] // Sorenson H.263
    public async Task A_refused_tag_costs_only_the_frames_up_to_the_next_key_frame(string body)
    {
        var tags = await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 5));
        tags.Insert(tags.FindIndex(tag => tag.Milliseconds >= 2500), new(FlvTag.Picture, 2500, Convert.FromHexString(body)));
        using PushRemuxer remuxer = new(Path.Combine(Sources.NewFolder("remuxed"), "part"));
        tags.ForEach(tag => remuxer.Add(tag.ToBytes()));

        var parts = remuxer.Complete();
        Assert.Equal((2, 1), (parts.Count, remuxer.Refusal?.Parts));
        Assert.Equal(2.5, parts[0].Seconds, 0.1);
        Assert.Equal(0.5, parts[1].SkippedSeconds, 0.1);
        Assert.Equal(50, (await Tool.ProbeAsync(parts[1].Path, "v", "packet=pts")).Count(line => line.Length > 0));
    }
}
