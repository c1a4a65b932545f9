using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;

namespace Media.Tests;

public sealed class PlanningTests
{
    [Theory]
    [InlineData(new[] { 0, 1, 30, 3, 2, 4, 32, 31 }, 0)] // the frame after a still, stored early
    [InlineData(new[] { 0, 1, 30, 2, 32, 31 }, 0)] // the frame before a still, stored late
    [InlineData(new[] { 0, 1, 3600, 3, 4 }, 1)]
    [InlineData(new[] { 30, 31, 0, 33, 34 }, 1)]
    [InlineData(new[] { 0, 1, 3600, 3, 4, 3605, 6 }, 2)]
    public void A_far_time_is_wrong_unless_reordering_explains_it(int[] seconds, int strays)
    {
        var times = new StreamTimes(new(1, 1), seconds.Length);
        foreach (var time in seconds)
        {
            times.Add(time, 1, keep: true);
        }
        times.Complete();
        Assert.Equal((strays, seconds.Length - strays), (times.Strays, times.Count));
    }

    [Theory]
    [InlineData(3840, 2160, "2160p 1440p 1080p 720p 480p 360p 240p")]
    [InlineData(1920, 1080, "1080p 720p 480p 360p 240p")]
    [InlineData(1080, 1920, "1080p 720p 480p 360p 240p")]
    [InlineData(1920, 1036, "1036p 720p 480p 360p 240p")]
    [InlineData(1920, 800, "720p 480p 360p 240p")]
    [InlineData(854, 480, "480p 360p 240p")]
    [InlineData(427, 241, "240p")]
    [InlineData(320, 180, "180p")]
    [InlineData(101, 51, "51p")]
    [InlineData(1, 1, "1p")]
    public void The_ladder_never_exceeds_the_source(int width, int height, string names)
    {
        var ladder = LadderPlanner.Plan(width, height, 30, new());
        Assert.Equal(names, string.Join(' ', ladder.Select(rendition => rendition.Name)));
        Assert.All(ladder, rendition =>
        {
            Assert.True(rendition.Width <= Math.Max(2, width) && rendition.Height <= Math.Max(2, height));
            Assert.True(rendition.Width % 2 == 0 && rendition.Height % 2 == 0);
        });
        Assert.All(ladder.Zip(ladder.Skip(1)), pair => Assert.InRange((double)pair.First.MaxKbps / pair.Second.MaxKbps, 1.5, 2));
    }

    [Theory]
    [InlineData(1920, 1080, 30, "4.0")]
    [InlineData(1920, 1080, 60, "4.2")]
    [InlineData(1280, 720, 30, "3.1")]
    [InlineData(3840, 2160, 60, "5.2")]
    public void The_level_fits_size_and_rate(int width, int height, double rate, string level) =>
        Assert.Equal(level, LadderPlanner.Plan(width, height, rate, new())[0].Level);

    private static FrameTimes Frames(double rate, double seconds) =>
        new(
            [.. Enumerable.Range(0, (int)Math.Round(rate * seconds)).Select(i => (long)Math.Round(i * 90_000 / rate))],
            (long)(seconds * 90_000),
            0
        );

    [Theory]
    [InlineData(29.97002997, 29.97)]
    [InlineData(23.976024, 23.976)]
    [InlineData(25, 25)]
    [InlineData(59.94006, 59.94)]
    [InlineData(7, 7)]
    public void The_rate_of_even_frames_is_exact(double rate, double expected) => Assert.Equal(expected, Frames(rate, 20).Rate());

    [Fact]
    public void Milliseconds_do_not_make_a_rate_variable() =>
        Assert.Equal(
            29.97,
            new FrameTimes([.. Enumerable.Range(0, 300).Select(i => (long)Math.Round(i * 1001 / 30.0) * 90)], 901_000, 0).Rate()
        );

    [Theory]
    [InlineData(0.5, 1)]
    [InlineData(6.5, 1)]
    [InlineData(7.5, 2)]
    [InlineData(60, 10)]
    [InlineData(61.5, 11)]
    public void Segments_cover_every_frame_once(double seconds, int count)
    {
        var frames = Frames(29.97, seconds);
        var segments = SegmentPlanner.Plan(frames, 0, 6, 3003);
        Assert.Equal(count, segments.Count);
        Assert.Equal(frames.Count, segments.Sum(segment => segment.Frames));
        Assert.All(segments, segment => Assert.Contains(segment.Start, frames.Ticks));
        Assert.All(segments.Skip(1), segment => Assert.InRange(segment.Cut, (segment.Start * 100 / 9) - 33_000, segment.Start * 100 / 9));
    }

    [Theory]
    [InlineData(1, 30_000, 1001, 3003)]
    [InlineData(1, 1000, 33, 2970)]
    [InlineData(1, 48_000, -7, -13)]
    [InlineData(1, 90_000, (1L << 44) - 1, (1L << 44) - 1)]
    [InlineData(1, 1_000_000_000, -1_800_000_000_000_000_000, -162_000_000_000_000)]
    public void Ticks_round_as_ffmpeg_rounds(long numerator, long denominator, long timestamp, long ticks) =>
        Assert.Equal(ticks, new TimeBase(numerator, denominator).ToTicks(timestamp));

    [Fact]
    public void Jpegs_in_a_row_are_told_apart() =>
        Assert.Equal(
            3,
            JpegSequence
                .Split(new byte[] { 0xFF, 0xD8, 1, 0xFF, 0xD9, 0xFF, 0xD8, 2, 0xFF, 0, 0xFF, 0xD9, 0xFF, 0xD8, 3, 0xFF, 0xD9 })
                .Count
        );
}
