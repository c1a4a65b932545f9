using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;

namespace Media.Tests.Timing;

public sealed class DecodeTimeTests
{
    [Fact]
    public void At_a_constant_rate_the_times_are_those_of_ffmpeg_s_muxer() =>
        Assert.Equal([0, 10, 20, 30, 40, 50], DecodeTimes.Assign([20, 60, 40, 30, 50, 70], 0, 80));

    [Fact]
    public void With_the_planned_delay_each_frame_lasts_until_the_next_is_shown()
    {
        Random random = new(7);
        for (var round = 0; round < 500; round++)
        {
            var (shown, end, maxGap) = Reordered(random);
            GopIndex index = new();
            Array.ForEach(shown, time => index.Add(time, 1, isKey: time == 0, isShown: true));
            var delay = index.ReorderDepth * maxGap;
            var decode = DecodeTimes.Assign([.. shown.Select(time => time + delay)], 0, end + delay);
            var entries = shown.Select(
                (time, i) =>
                    new RunEntry(
                        decode[i],
                        (int)(time + delay - decode[i]),
                        (uint)((i + 1 < shown.Length ? decode[i + 1] : end) - decode[i]),
                        false,
                        0,
                        0
                    )
            );
            Assert.Equal(0, DecodeTimes.Misfit(entries, delay, end + delay));
        }
    }

    [Fact]
    public void Without_a_delay_decode_times_still_rise_and_never_pass_presentation()
    {
        Random random = new(8);
        for (var round = 0; round < 500; round++)
        {
            var (shown, end, _) = Reordered(random);
            var decode = DecodeTimes.Assign(shown, 0, end);
            Assert.All(Enumerable.Range(0, shown.Length), i => Assert.True(decode[i] <= shown[i] && (i == 0 || decode[i] > decode[i - 1])));
        }
    }

    [Theory]
    [InlineData(10, 0, 30, 0)]
    [InlineData(14, 0, 34, 4)]
    [InlineData(10, 3, 30, 3)]
    [InlineData(10, 0, 35, 5)]
    public void A_gap_or_an_overlap_is_measured(uint duration, long start, long end, long misfit) =>
        Assert.Equal(
            misfit,
            DecodeTimes.Misfit(
                [new(0, 0, 10, true, 0, 0), new(10, 10, duration, false, 0, 0), new(10, 0, duration, false, 0, 0)],
                start,
                end
            )
        );

    [Fact]
    public void Repeats_leave_no_gap_at_which_WebKit_stops_and_survive_the_plan()
    {
        Random random = new(9);
        for (var round = 0; round < 300; round++)
        {
            var (origin, usual) = (random.Next(-500_000, 500_000), random.Next(1500, 200_000));
            List<long> ticks = [origin];
            while (ticks.Count < 100)
            {
                ticks.Add(ticks[^1] + (random.Next(4) == 0 ? random.Next(usual, 10 * usual) : usual));
            }

            FrameTimes source = new([.. ticks[..^1]], ticks[^1], 0);
            var (filled, rate) = RepeatedFrames.Fill(source, source.Rate());
            var step = RepeatedFrames.TicksOf(rate);
            Assert.Equal(source.Ticks, filled.Ticks.Except(filled.Again));
            Assert.InRange(filled.MaxGap, 1, 1.8 * step);
            Assert.True(filled.Ticks.Zip(filled.Ticks.Skip(1)).All(pair => pair.Second - pair.First - step <= 0.08 * VideoPlan.Timescale));
            var planned = SegmentPlanner.Plan(filled, origin, 6, step).SelectMany(segment => RepeatMask.TimesOf(segment, step));
            Assert.Equal(filled.Again.Order(), planned.Select(time => time + origin));
        }
    }

    /// <summary>Returns uneven times in a random decode order that begins with the earliest.</summary>
    private static (long[] Shown, long End, long MaxGap) Reordered(Random random)
    {
        List<long> times = [0];
        while (times.Count < 42)
        {
            times.Add(times[^1] + random.Next(100, 9000));
        }

        var groups = times[1..^1].Chunk(random.Next(1, 9)).SelectMany(group => group.OrderBy(_ => random.Next()));
        return ([0, .. groups], times[^1], times.Zip(times.Skip(1), (first, next) => next - first).Max());
    }
}
