using Lifecycle.Contracts;

namespace Lifecycle.Tests;

public sealed class OrderedIdTests
{
    [Fact]
    public void Ids_are_in_the_order_in_which_they_were_given_out()
    {
        Guid[] ids = [.. Enumerable.Range(0, 20_000).Select(_ => OrderedIds.Next())]; // far more than fit into one millisecond
        Assert.All(ids, id => Assert.Equal((7, 0b10), (id.Version, id.Variant >> 2)));
        Assert.Equal(ids, ids.Order());
        Assert.Equal(ids.Length, ids.Distinct().Count());
    }

    [Fact]
    public void An_id_begins_with_the_time()
    {
        var before = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        var milliseconds = Convert.ToInt64($"{OrderedIds.Next():N}"[..12], 16);

        // A full counter continues in the next millisecond, so ids can be slightly ahead of the clock.
        Assert.InRange(milliseconds, before, TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() + 1000);
    }
}
