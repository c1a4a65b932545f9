using Lifecycle.Store.Workers;
using Worker.Tests.Live;

namespace Worker.Tests;

/// <summary>Tests that a worker that cannot work claims no tasks, so that its faults do not spend their attempts.</summary>
public sealed class FitnessTests(Servers servers) : LiveTest(servers)
{
    private const string Healthy = "select count(*) from workers where last_seen > now() - interval '7 s'";

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("transcoder:ffmpegPath", "/nowhere/ffmpeg", "cannot run ffmpeg")]
    [InlineData("Worker:ReserveBytes", "9000000000000000000", "its scratch disk has")]
    public async Task A_worker_that_cannot_work_is_not_in_the_pool_and_says_why(string setting, string value, string reason)
    {
        var id = await Store.ProvisionAsync(Ingest.UrlOf("match"));
        await using var unfit = WorkerProcess.Start(Store, (setting, value));
        await Poll.UntilAsync(
            () => unfit.Output,
            output => output.Contains("This worker accepts no work", StringComparison.Ordinal),
            Patience,
            "its own word"
        );
        Assert.Contains(reason, unfit.Output, StringComparison.Ordinal);
        Assert.Equal("reserved", await Store.SessionAsync(id, "state"));
        await Poll.UntilAsync(() => Store.ScalarAsync<long>(Healthy), healthy => healthy == 0, Patience, "its place in the pool");
    }

    /// <param name="argument">Occurs only in the command that fails: that of a chunk, of the live encoder, or of the audio.</param>
    [Theory]
    [InlineData("-enc_time_base", 234, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("separate_moof", 1, Traits = ["Category", "Thorough"])]
    [InlineData("min_hard_comp", 0, Traits = ["Category", "Thorough"])]
    public async Task A_worker_whose_ffmpeg_cannot_encode_takes_no_work_and_its_health_says_why(string argument, int exitCode)
    {
        const string Reason = "its ffmpeg cannot encode a test clip";
        var stream = await Store.ProvisionAsync(Ingest.UrlOf("match"));
        await Store.UploadAsync(await Sources.GetAsync("short"));
        var ffmpeg = await Sources.WrapAsync("ffmpeg", $"case $* in *{argument}*) exit {exitCode}; esac");
        var address = $"http://127.0.0.1:{FreePorts.Tcp()}";
        await using var worker = WorkerProcess.Start(Store, ("transcoder:ffmpegPath", ffmpeg), ("ASPNETCORE_URLS", address));

        await Poll.UntilAsync(() => Store.Get<WorkerRegistry>().FaultsAsync(Ct), faults => faults is [Reason], Patience, "its fault");
        using var http = LocalClient.Create();
        Assert.Equal(
            $$"""{"status":"degraded","reason":"This worker accepts no work: {{Reason}}."}""",
            await http.GetStringAsync($"{address}/health", Ct)
        );
        Assert.Equal("reserved", await Store.SessionAsync(stream, "state"));
        Assert.Equal(0, await Store.ScalarAsync<long>("select count(*) from task_runs"));
        Assert.Equal(0, await Store.ScalarAsync<long>(Healthy));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    [Trait("Ffmpeg", "Sample")]
    public async Task A_worker_whose_ffmpeg_has_no_SRT_tells_the_owner_of_such_an_input()
    {
        var id = await Store.ProvisionAsync($"srt://127.0.0.1:{FreePorts.Udp()}");
        var ffmpeg = await Sources.WrapAsync("ffmpeg", "set -- -hide_banner \"$@\""); // the banner has the build's options
        await using var worker = WorkerProcess.Start(Store, ("transcoder:ffmpegPath", ffmpeg));
        var error = await Poll.UntilAsync(() => Store.SessionAsync(id, "input_error"), error => error is not null, Patience, "the refusal");
        Assert.Contains("built without SRT", error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_drained_worker_finishes_its_broadcast_and_claims_nothing_more()
    {
        var first = await Store.ProvisionAsync(Ingest.UrlOf("first"));
        await using var worker = WorkerProcess.Start(Store, ("Worker:Slots", "2"));
        await Poll.UntilAsync(() => Store.SessionAsync(first, "state"), state => state == "encoding", Patience, "the first claim");
        await Signals.SendAsync("USR1", worker.Pid);
        await SaysAsync("it is being drained");

        var second = await Store.ProvisionAsync(Ingest.UrlOf("second"));
        Assert.Equal("encoding", await Store.SessionAsync(first, "state"));
        await Store.ExecuteAsync("update streams set status = 'COMPLETE', ended_at = now() where id = $1", first);
        await SaysAsync("This worker is drained and can be stopped");
        Assert.Equal("reserved", await Store.SessionAsync(second, "state"));

        Task SaysAsync(string text) =>
            Poll.UntilAsync(() => worker.Output, output => output.Contains(text, StringComparison.Ordinal), Patience, text);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_worker_that_loses_the_store_leaves_the_pool_and_comes_back()
    {
        await using TcpProxy proxy = new("127.0.0.1", Store.Storage.Port);
        await using var worker = WorkerProcess.Start(Store, Store.StorageAt(proxy.Port));
        await Poll.UntilAsync(() => Store.ScalarAsync<long>(Healthy), healthy => healthy == 1, Patience, "the worker");
        var closed = proxy.CutForAsync(TimeSpan.FromSeconds(70));
        await Poll.UntilAsync(() => Store.ScalarAsync<long>(Healthy), healthy => healthy == 0, TimeSpan.FromSeconds(69), "its leave");
        Assert.Contains("cannot reach the object store", worker.Output, StringComparison.Ordinal);
        await closed;
        await Poll.UntilAsync(() => Store.ScalarAsync<long>(Healthy), healthy => healthy == 1, Patience, "its return");
    }
}
