using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;

namespace Media.Tests.Ladders;

public sealed class LadderTests
{
    private static readonly MediaSettings _settings = new MediaSettings().ForStreaming();

    [Theory]
    [InlineData(1440, 900, 9000, "900p 720p 480p 360p 240p")]
    [InlineData(1920, 800, 9000, "800p 480p 360p 240p")]
    [InlineData(1080, 1920, 4000, "1080p 720p 480p 360p 240p")]
    [InlineData(1920, 1080, 1500, "1080p 480p 360p 240p")]
    [InlineData(1920, 1080, 200, "1080p 360p")]
    [InlineData(640, 360, 10, "360p 240p")]
    [InlineData(427, 241, 500, "240p")]
    public void The_top_has_the_size_of_the_source_and_each_rung_adds_something(int width, int height, int peakKbps, string names)
    {
        var ladder = RungFilter.Needed(LadderPlanner.Plan(width, height, 30, _settings), peakKbps);
        Assert.Equal(names, string.Join(' ', ladder.Select(each => each.Name)));
        Assert.Equal((width / 2 * 2, height / 2 * 2), (ladder[0].Width, ladder[0].Height));
    }

    [Theory]
    [InlineData(1, 3333)]
    [InlineData(24, 5000)]
    [InlineData(30, 5000)]
    [InlineData(60, 7500)]
    public void Caps_follow_the_frame_rate(double rate, int kbps) =>
        Assert.Equal(kbps, LadderPlanner.Plan(1920, 1080, rate, _settings)[0].MaxKbps);

    [Theory]
    [InlineData(new[] { 0, 2, 4, 6, 8, 10, 12.0 }, new[] { 0, 3, 6 })]
    [InlineData(new[] { 0, 4, 8, 12.0 }, new[] { 0, 1, 2, 3 })]
    [InlineData(new[] { 0, 10.4, 20.8, 20.9 }, new[] { 0, 1, 3 })]
    [InlineData(new[] { 0, 0.1 }, new[] { 0, 1 })]
    [InlineData(new[] { 0, 6, 19, 25.0 }, null)]
    public void Segments_begin_at_the_key_frames_that_fit_best(double[] seconds, int[]? chosen) =>
        Assert.Equal(chosen, KeyFrameCuts.Choose([.. seconds.Select(each => (long)(each * VideoPlan.Timescale))], 6)?.ToArray());

    [Fact]
    public void A_damaged_parameter_set_is_refused_and_never_passed_on()
    {
        var set = Convert.FromHexString("67640028ACD940780227E5C044000003000400000300F03C60C658");
        AvcConfiguration configuration = new(1, set, new byte[] { 0x68, 1 });
        Assert.True(SequenceParameters.Parse(set) is (40, 1920, 1088){ FrameNumberBits: 4, OrderBits: 6, AllowsSplice: true });
        Assert.Equal([2, 0x65, 9], SlicesAfter(set));
        Random random = new(55);
        for (var round = 0; round < 500; round++)
        {
            var damaged = set[..random.Next(2, set.Length)];
            damaged[random.Next(1, damaged.Length)] = (byte)random.Next(256);
            Assert.True(Record.Exception(() => SequenceParameters.Parse(damaged)) is null or InvalidDataException);
            Assert.Throws<InvalidDataException>(() => SlicesAfter(damaged));
        }

        byte[] SlicesAfter(byte[] unit) => configuration.SlicesOf([(byte)unit.Length, .. unit, 2, 0x06, 7, 2, 0x65, 9]);
    }
}
