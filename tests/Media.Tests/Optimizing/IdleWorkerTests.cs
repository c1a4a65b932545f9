using System.ComponentModel.DataAnnotations;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;

namespace Media.Tests.Optimizing;

public sealed class IdleWorkerTests
{
    [Fact]
    public void Tasks_and_live_streams_take_the_slots_of_idle_work_the_newest_first()
    {
        PoolSlots slots = new(new() { Slots = 3 });
        Assert.Equal(0, slots.FreeForIdleWork);
        slots.LivePixelsPerSecond = 1;
        using var older = slots.BeginIdleWork(1, Ct);
        using var newer = slots.BeginIdleWork(1, Ct);
        Assert.Equal((3, 1, true), (slots.FreeForTasks, slots.FreeForIdleWork, slots.IsIdle));

        using var task = slots.Begin(2, priority: 0, Ct);
        Assert.Equal((false, true), (older.Stop.IsCancellationRequested, newer.Stop.IsCancellationRequested));
        using var live = slots.ReserveForLive(1);
        live.Take();
        Assert.Equal((true, false), (older.Stop.IsCancellationRequested, task.Stop.IsCancellationRequested));
        using var late = slots.BeginIdleWork(1, Ct);
        Assert.True(late.Stop.IsCancellationRequested);
    }

    [Theory]
    [InlineData("", 2800)]
    [InlineData("1080=4000,720=2000", 2000)]
    [InlineData("721=2000", null)]
    [InlineData("720=0", null)]
    [InlineData("720", null)]
    public void Operators_set_caps_by_rung(string caps, int? expected)
    {
        EncodingOptions options = new() { MaxKbps = caps };
        var isValid = Validator.TryValidateObject(options, new(options), null, validateAllProperties: true);
        Assert.Equal(expected, isValid ? options.WithCaps(new()).Ladder.Single(rung => rung.ShortSide == 720).MaxKbps : null);
    }
}
