using Storage.Node.Log.Files;
using Storage.Node.Log.Superblocks;
using Storage.Protocol.Consensus;
using Storage.Tests.Nodes.Disks;

namespace Storage.Tests.Nodes.Logs;

/// <summary>Tests the large chunks that are written during the fsync of others. Each fsync ends only when the test lets it.</summary>
public sealed class OverlapTests : IAsyncDisposable
{
    private const int Large = 256 << 10;
    private const long Superblock = 4 << 20;

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    private readonly MemoryDisk _disk = new();
    private readonly SemaphoreSlim _begun = new(0);
    private readonly SemaphoreSlim _ends = new(0);
    private readonly LogHost _host;
    private volatile Exception? _flushFailure;
    private volatile Exception? _writeFailure;

    public OverlapTests() => _host = new(_disk, Superblock);

    [Fact]
    public async Task A_chunk_that_is_written_during_an_fsync_waits_for_the_next_and_no_power_cut_loses_an_acknowledged_one()
    {
        var (first, second) = await OneFlushingAndOneWrittenAsync();
        var unflushed = _disk.Steps.Count;
        _ends.Release();
        Assert.True(await first);
        Assert.True(await _begun.WaitAsync(_within, Ct));
        Assert.False(second.IsCompleted);
        Assert.Null(_host.Log.Find("c2"));
        _ends.Release();
        Assert.True(await second);
        Assert.Equal(Bytes(2), _host.Read("c2"));

        // The first fsync began before the second write, so it may not have covered that.
        List<Step> steps = [.. _disk.Steps];
        (steps[unflushed - 1], steps[unflushed]) = (steps[unflushed], steps[unflushed - 1]);
        foreach (var survivors in Enum.GetValues<Survivors>())
        {
            foreach (var (cut, kept) in ((IReadOnlyList<Step>, int)[])[([.. _disk.Steps.Take(unflushed)], 0), (steps[..^1], 1), (steps, 2)])
            {
                await using LogHost again = new(PowerCut.After(cut, cut.Count, survivors, new(kept)), Superblock);
                Assert.All(Enumerable.Range(0, kept + 1), number => Assert.Equal(Bytes(number), again.Read($"c{number}")));
                Assert.Equal(0, again.Damaged);
            }
        }
    }

    [Fact]
    public async Task A_failed_fsync_also_refuses_what_was_written_meanwhile()
    {
        var (first, second) = await OneFlushingAndOneWrittenAsync();
        _flushFailure = new IOException("Input/output error");
        _ends.Release(100);

        await Assert.ThrowsAsync<IOException>(() => first);
        await Assert.ThrowsAsync<IOException>(() => second);
        await using LogHost again = new(_disk.Copy(), Superblock);
        Assert.Equal(["c0"], again.Log.Chunks().Select(chunk => chunk.Id));
        Assert.True(await PutAsync(2));
    }

    [Fact]
    public async Task A_full_disk_refuses_what_was_written_during_an_fsync_but_not_the_chunks_of_that_fsync()
    {
        var (first, second) = await OneFlushingAndOneWrittenAsync();
        _writeFailure = new DiskFullException("No space left on device", new IOException());
        var third = PutAsync(3);
        await Poll.UntilAsync(() => _writeFailure is null, isThrown => isThrown, _within, "the third write");
        _ends.Release(100);

        Assert.True(await first);
        await Assert.ThrowsAsync<DiskFullException>(() => second);
        await Assert.ThrowsAsync<DiskFullException>(() => third);
        Assert.Equal(_host.Log.Superblocks.Single().End, _disk.Content(LogFolder.FileOf(1)).Length);
        Assert.True(await PutAsync(3));
        Assert.Equal(Bytes(3), _host.Read("c3"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_chunk_that_is_not_yet_durable_is_not_written_again(int number)
    {
        var (first, second) = await OneFlushingAndOneWrittenAsync();
        var again = _host.PutAsync($"c{number}", Bytes(9));
        _ends.Release(100);

        Assert.Equal((true, true, false), (await first, await second, await again));
        Assert.Equal(Bytes(number), _host.Read($"c{number}"));
    }

    /// <summary>A later frame must show that the state was durable. Otherwise its loss would pass for an interrupted write.</summary>
    [Fact]
    public async Task Nothing_is_written_during_the_fsync_of_an_acceptors_state()
    {
        var (_, second) = await OneFlushingAndOneWrittenAsync();
        var state = _host.Log.WriteAcceptorStateAsync("c1", new AcceptorState(1, 1, "value"), Ct);
        _ends.Release();
        Assert.True(await _begun.WaitAsync(_within, Ct));
        var third = PutAsync(3);
        _ends.Release(100);
        await Task.WhenAll(second, state, third);

        var disk = _disk.Copy();
        var chunk = _host.Log.Find("c2")!;
        disk.Flip(LogFolder.FileOf(1), chunk.PayloadAt + chunk.Length);
        await using LogHost again = new(disk, Superblock);
        Assert.Throws<InvalidDataException>(() => again.Log.AcceptorStateOf("c1"));
    }

    [Fact]
    public async Task Chunks_that_never_stop_coming_still_fill_one_superblock_after_the_other()
    {
        await using LogHost host = new(new MemoryDisk(), superblockBytes: 2 * Large);
        await Parallel.ForAsync(0, 40, new ParallelOptions { MaxDegreeOfParallelism = 3 }, async (number, _) =>
            await host.PutAsync($"c{number}", Bytes(number))
        );

        Assert.All(host.Log.Superblocks, superblock => Assert.InRange(superblock.End, Large, 5 * Large));
        Assert.All(Enumerable.Range(0, 40), number => Assert.Equal(Bytes(number), host.Read($"c{number}")));
    }

    public async ValueTask DisposeAsync()
    {
        _disk.Fault = null;
        _ends.Release(100);
        await _host.DisposeAsync();
        _begun.Dispose();
        _ends.Dispose();
    }

    private static byte[] Bytes(int number) => LogHost.Bytes(number, Large);

    private Task<bool> PutAsync(int number) => _host.PutAsync($"c{number}", Bytes(number));

    private async Task<(Task<bool> First, Task<bool> Second)> OneFlushingAndOneWrittenAsync()
    {
        await PutAsync(0);
        _disk.Fault = Disturb;
        var first = PutAsync(1);
        Assert.True(await _begun.WaitAsync(_within, Ct));
        var steps = _disk.Steps.Count;
        var second = PutAsync(2);
        await Poll.UntilAsync(() => _disk.Steps.Count, count => count > steps, _within, "the second write");
        return (first, second);
    }

    private void Disturb(Step step)
    {
        if (step is Step.Flushed)
        {
            _begun.Release();
            _ends.Wait(_within);
        }

        var failure =
            step is Step.Flushed ? Interlocked.Exchange(ref _flushFailure, null)
            : step is Step.Written ? Interlocked.Exchange(ref _writeFailure, null)
            : null;
        if (failure is not null)
        {
            throw failure;
        }
    }
}
