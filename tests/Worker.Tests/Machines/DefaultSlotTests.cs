using Processing.Worker.Tasks;

namespace Worker.Tests.Machines;

public sealed class DefaultSlotTests
{
    [Theory]
    [InlineData(2, 8, 2, 1, 1)]
    [InlineData(2, 8, 1, 1, 2)]
    [InlineData(16, 64, 2, 1, 8)]
    [InlineData(16, 64, 2, 4, 2)]
    [InlineData(16, 6, 2, 1, 3)]
    [InlineData(1, 1, 3, 1, 1)]
    [InlineData(192, 768, 1, 1, 64)]
    public void Workers_share_the_cores_and_the_memory(int cores, long gibibytes, int workers, int threads, int slots) =>
        Assert.Equal(slots, new WorkerOptions { WorkersPerMachine = workers, Threads = threads }.SlotsFor(cores, gibibytes << 30));

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    public void Configured_slots_win(int slots) =>
        Assert.Equal(slots, new WorkerOptions { Slots = slots, WorkersPerMachine = 2 }.SlotsFor(16, 64L << 30));
}
