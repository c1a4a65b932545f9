using VideoPlatform.Data;
using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

/// <summary>Tests the ends of a task's run that are not the video's fault, and so cost no attempt.</summary>
public sealed class InterruptedTaskTests(Servers servers) : IAsyncLifetime
{
    private static readonly TimeSpan _patience = Timely.Within(30);

    private TestStore _store = null!;

    public async ValueTask InitializeAsync() => _store = await servers.CreateStoreAsync(Ct);

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_worker_that_is_asked_to_stop_releases_its_task()
    {
        await using var worker = await BusyWorkerAsync();
        await Signals.SendAsync("TERM", worker.Pid);
        await worker.ExitedAsync().WaitAsync(_patience, Ct);
        Assert.Equal("Preempted", await _store.ScalarAsync<string>("select outcome from task_runs"));
        Assert.Equal("runnable 1", await TaskAsync());
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from workers"));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_worker_whose_lease_is_another_s_stops_and_leaves_the_task_alone()
    {
        await using var worker = await BusyWorkerAsync();
        await _store.ExecuteAsync("update tasks set lease_token = nextval('lease_tokens'), lease_until = now() + interval '1 hour'");
        await Poll.UntilAsync(
            () => _store.ScalarAsync<long>("select count(*) from sweeps"),
            sweeps => sweeps == 1,
            _patience,
            "the request to clean up after the run"
        );
        Assert.Equal("leased 1", await TaskAsync());
    }

    private Task<string> TaskAsync() => _store.ScalarAsync<string>("select state || ' ' || attempt from tasks");

    private async Task<WorkerProcess> BusyWorkerAsync()
    {
        var worker = WorkerProcess.Start(_store, ("Leases:Seconds", "5"));
        FaultFile.Arm(worker.Faults, nameof(FaultPoint.TaskPlan), "delay 600");
        await _store.UploadAsync(await Sources.GetAsync("tiny"));
        await Poll.UntilAsync(() => Directory.GetFiles(worker.Faults, "*.hit").Length > 0, _patience, "the plan's start");
        return worker;
    }
}
