using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;
using Microsoft.Extensions.Time.Testing;
using Processing.Worker.Live;

namespace Worker.Tests.Live;

public sealed class InputDrainTests
{
    [Theory]
    [InlineData(false, true, true, 0)] // the broadcaster is still sending
    [InlineData(true, true, false, 3)] // the ingest has nothing more
    [InlineData(true, true, true, 60)]
    [InlineData(true, false, false, 60)] // the ingest is unavailable
    public void The_end_waits_for_a_bounded_time(bool hasLeft, bool isAtIngest, bool isFlowing, int seconds)
    {
        FakeTimeProvider time = new();
        InputDrain drain = new(time);
        SessionHeartbeat beat = new(StreamStatus.Complete, null, null, null, "", isAtIngest) { HasPublisherLeft = hasLeft };
        var waited = 0;
        for (; waited < 100 && drain.DelaysEnd(beat, isFlowing); waited++)
        {
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(seconds, waited);
    }

    [Fact]
    public void A_broadcast_whose_input_was_read_long_ago_ends_immediately()
    {
        FakeTimeProvider time = new();
        InputDrain drain = new(time);
        SessionHeartbeat beat = new(StreamStatus.Live, null, null, null, "", true) { HasPublisherLeft = true };
        Assert.False(drain.DelaysEnd(beat, isFlowing: false));
        time.Advance(TimeSpan.FromSeconds(10));
        Assert.False(drain.DelaysEnd(beat with { Status = StreamStatus.Complete }, isFlowing: false));
    }
}
