using Microsoft.Extensions.Time.Testing;
using Processing.Worker.Live;

namespace Worker.Tests.Live;

public sealed class InputGaugeTests
{
    [Theory]
    [InlineData(50, 3600, false)]
    [InlineData(51, 600, true)]
    [InlineData(270, 1, false)] // the ingest's whole backlog
    [InlineData(200, 3, true)]
    public void An_input_may_exceed_50_Mbit_per_second_only_in_a_burst(int megabitsPerSecond, int seconds, bool isTooFast)
    {
        FakeTimeProvider time = new();
        InputGauge gauge = new(time);
        time.Advance(TimeSpan.FromHours(1)); // a pause earns no credit

        for (var second = 0; second < seconds; second++)
        {
            gauge.Add(megabitsPerSecond * 1_000_000 / 8);
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(isTooFast, gauge.IsTooFast);
    }
}
