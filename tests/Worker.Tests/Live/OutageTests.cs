using Lifecycle.Store.Objects;
using Npgsql;

namespace Worker.Tests.Live;

/// <summary>Tests broadcasts while a store is unavailable for seconds, and with a hung encoder.</summary>
public sealed class OutageTests(Servers servers) : LiveTest(servers)
{
    [Theory]
    [InlineData(8, 1, Traits = ["Category", "Long"])] // late, but without a gap
    [InlineData(30, 3, Traits = ["Category", "Long"])] // longer than the buffer lasts, so there is a discontinuity
    public async Task While_S3_is_away_nothing_is_listed_and_the_broadcast_goes_on_afterwards(int seconds, int mostGenerations)
    {
        await using TcpProxy proxy = new("127.0.0.1", Store.Storage.Port);
        await using var worker = WorkerProcess.Start(Store, Store.StorageAt(proxy.Port));
        var id = await BroadcastAsync();
        await proxy.CutForAsync(TimeSpan.FromSeconds(seconds));
        Assert.InRange((await ListedAsync(id)).Count, 3, 5);
        // After the long outage, 20 s of the broadcast are left.
        await Poll.UntilAsync(async () => (await ListedAsync(id)).Count, count => count >= 10, Patience, "the broadcast to continue");
        var listed = await ListedAsync(id);
        Assert.InRange(listed[^1].Generation, 1, mostGenerations);
        await AssertWholeAsync(id, listed);
        Assert.InRange(worker.PeakMebibytes, 1, 500);
    }

    /// <summary>If a part of the recording is lost, the broadcast must declare a discontinuity.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_store_that_refuses_a_piece_of_the_recording_ends_the_generation_and_the_next_goes_on()
    {
        await using var store = await S3Proxy.OpenAsync(Store.Storage);
        await using var worker = WorkerProcess.Start(Store, Store.StorageAt(store.Address.Port));
        var id = await BroadcastAsync();
        var refusals = 0;
        store.Refuses = request =>
            request.Method == "PUT"
            && request.Path.Value!.Contains("/input-", StringComparison.Ordinal)
            && Interlocked.Increment(ref refusals) == 1;
        await Store.UntilSegmentsAsync(id, 2, 3, Patience);
        Assert.InRange(refusals, 1, int.MaxValue);
        Assert.Contains("ended, StoreRefused", worker.Output, StringComparison.Ordinal);
        await AssertWholeAsync(id, await ListedAsync(id));
    }

    /// <summary>The broadcaster is still connected, but time without a working encoder counts as time without input.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_broadcast_that_every_worker_fails_at_once_is_over_all_the_same()
    {
        await using var worker = WorkerProcess.Start(Store);
        var id = await BroadcastAsync();
        worker.BreakScratch();
        await Signals.SendAsync("KILL", Assert.Single(worker.Encoders()));
        await Store.UntilStatusAsync(id, "COMPLETE", Patience);
        Assert.Equal("recording", await Store.SessionAsync(id, "state"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_recording_that_no_scratch_disk_can_hold_spends_its_attempts_and_says_what_to_do()
    {
        await using var worker = WorkerProcess.Start(
            Store,
            ("Worker:ReserveBytes", $"{new DriveInfo(Path.GetTempPath()).TotalSize - 100_000}")
        );
        var id = await Store.ProvisionAsync(Ingest.UrlOf("match"));
        await Ingest.UntilPlayedAsync(Patience);
        Ingest.Push("match", await LiveSources.PushAsync("25", 7));
        await Store.ReadyAsync(id, Patience);
        await Poll.UntilAsync(
            () => Store.SessionAsync(id, "attempt"),
            attempt => attempt == "2",
            Patience,
            "the recording's first attempt"
        );
        Assert.Contains("Use a larger disk.", await Store.SessionAsync(id, "recording_error"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task While_Postgres_is_away_for_less_than_a_lease_the_broadcast_goes_on()
    {
        NpgsqlConnectionStringBuilder database = new(Store.ConnectionStrings["ConnectionStrings:videodb"]);
        await using TcpProxy proxy = new("127.0.0.1", database.Port);
        (database.Host, database.Port) = ("127.0.0.1", proxy.Port);
        await using var worker = WorkerProcess.Start(Store, ("ConnectionStrings:videodb", database.ConnectionString));
        var id = await BroadcastAsync();
        await proxy.CutForAsync(TimeSpan.FromSeconds(3));
        var before = (await ListedAsync(id)).Count;
        await Poll.UntilAsync(async () => (await ListedAsync(id)).Count >= before + 6, Patience, "the broadcast to continue");
        var listed = await ListedAsync(id);
        // There is a second generation if the outage hits a heartbeat and the lease expires.
        Assert.InRange(listed.Select(each => each.Generation).Distinct().Count(), 1, 2);
        Assert.All(listed.Zip(listed.Skip(1)), pair =>
            Assert.InRange(
                (pair.Second.At - pair.First.At).TotalSeconds - pair.First.Duration,
                -0.001,
                pair.First.Generation == pair.Second.Generation ? 0.001 : 15
            )
        );
        await AssertWholeAsync(id, listed);
        Assert.InRange(worker.PeakMebibytes, 1, 500);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_encoder_that_stands_still_is_given_up_and_a_new_generation_goes_on()
    {
        await using var worker = WorkerProcess.Start(Store);
        var id = await BroadcastAsync();
        var encoder = Assert.Single(worker.Encoders());
        await Signals.SendAsync("STOP", encoder);
        await Store.UntilSegmentsAsync(id, 2, 2, TimeSpan.FromSeconds(30));
        Assert.Contains("is replaced by one with fewer rungs", worker.Output, StringComparison.Ordinal);
        Assert.False(Directory.Exists($"/proc/{encoder}"));
        Assert.Single(worker.Encoders());
        await AssertWholeAsync(id, await ListedAsync(id));
    }

    /// <summary>Starts a broadcast of one minute and waits for three listed segments.</summary>
    private async Task<string> BroadcastAsync()
    {
        var id = await Store.ProvisionAsync(Ingest.UrlOf("match"));
        await Ingest.UntilPlayedAsync(Patience);
        Ingest.Push("match", await LiveSources.PushAsync("25", 60));
        await Store.ReadyAsync(id, Patience);
        await Store.UntilSegmentsAsync(id, 1, 3, Patience);
        return id;
    }

    private async Task<List<SegmentRow>> ListedAsync(string id) => [.. (await Store.SegmentsAsync(id)).Where(each => each.Track == "180p")];

    /// <summary>Checks that sequence numbers have no gaps, and that everything listed is stored and complete.</summary>
    private async Task AssertWholeAsync(string id, List<SegmentRow> listed)
    {
        Assert.Equal(Enumerable.Range(0, listed.Count).Select(each => (long)each), listed.Select(each => each.Sequence));
        foreach (var segment in await Store.SegmentsAsync(id))
        {
            Assert.Equal(segment.Bytes, await Store.Get<ObjectStore>().SizeAsync(segment.Key, Ct));
        }

        foreach (var generation in listed.Select(each => each.Generation).Distinct())
        {
            double frames = await LiveFiles.DecodeAsync(await Store.JoinAsync(id, generation, "180p"));
            Assert.InRange(
                frames,
                (listed.Where(each => each.Generation == generation).Sum(each => each.Duration) * 25) - 0.5,
                double.MaxValue
            );
        }
    }
}
