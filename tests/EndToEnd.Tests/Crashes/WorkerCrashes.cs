using System.Diagnostics;
using Aspire.Hosting.ApplicationModel;
using VideoPlatform.Data;

namespace EndToEnd.Tests.Crashes;

/// <summary>Kills and stops workers at the critical points of a task.</summary>
public sealed class WorkerCrashes(Platform platform)
{
    private static readonly TimeSpan _within = TimeSpan.FromMinutes(3);

    /// <summary>Covers the lease, a pass of task recovery, and the next claim, if another worker is running.</summary>
    private static readonly TimeSpan _runsAgainWithin = TimeSpan.FromSeconds(45);

    [Fact]
    public async Task A_worker_killed_at_any_point_of_any_task_costs_a_lease_and_no_video()
    {
        await Pool.IdleAsync(platform);
        FaultPoint[] all =
        [
            FaultPoint.TaskChunk,
            FaultPoint.TaskBeforeCommit,
            FaultPoint.TaskAfterCommit,
            FaultPoint.TaskPlan,
            FaultPoint.TaskAudio,
            FaultPoint.TaskPublished,
            FaultPoint.TaskFinalize,
        ];
        var points = all[..Amount.Of(usual: 3, full: all.Length)];
        foreach (var point in points)
        {
            platform.Arm(point, "kill");
        }

        var source = await Library.ShortClipAsync();
        Guid[] videos = [await platform.Http.UploadAsync(source), await platform.Http.UploadAsync(source)];
        await Task.WhenAll(points.Select(point => platform.HitAsync(point)));
        foreach (var video in videos)
        {
            await platform.EndsAsync(video, "READY");
        }

        await new CrashChecks(platform).CheckAsync(source, videos);
        // Both workers can be dead together. The wait then includes the start of a process, which has no bound.
        Assert.InRange((await RepeatDelaysAsync(videos)).Count, points.Length - 2, int.MaxValue);
        await platform.HealthyAsync();
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_worker_stopped_past_its_lease_and_woken_changes_nothing()
    {
        await Pool.IdleAsync(platform);
        platform.Arm(FaultPoint.TaskBeforeCommit, "stop");
        var source = await Library.ShortClipAsync();
        var video = await platform.Http.UploadAsync(source);
        var zombie = await platform.HitAsync(FaultPoint.TaskBeforeCommit);
        var worker = Platform.Workers.Single(worker => platform.Pid(worker) == zombie);
        var stopped = (await platform.LogAsync(worker, Ct)).Length;
        try
        {
            await platform.EndsAsync(video, "READY");
            // The worker was stopped in this task, not in another one.
            Assert.InRange(Assert.Single(await RepeatDelaysAsync([video])), TimeSpan.Zero, _runsAgainWithin);
        }
        finally
        {
            await Signals.SendAsync("CONT", zombie);
        }

        // The worker resumes just before its commit, which is refused because of its old lease token.
        await platform.HealthyAsync(worker);
        await Poll.UntilAsync(
            async () => (await platform.LogAsync(worker, Ct))[stopped..],
            SaysThatItsLeaseWasLost,
            _within,
            "the zombie's end"
        );
        await new CrashChecks(platform).CheckAsync(source, video);
        Assert.False(Process.GetProcessById(zombie).HasExited); // it keeps running
    }

    /// <summary>Returns the time from the start of each run that lost its lease to the next run, which must exist.</summary>
    private async Task<IReadOnlyList<TimeSpan>> RepeatDelaysAsync(Guid[] videos) =>
        await platform.Store.QueryAsync(
            """
            select (select min(n.started_at) from task_runs n where n.task_id = r.task_id and n.lease_token > r.lease_token) - r.started_at
            from task_runs r join tasks t on t.id = r.task_id where t.video_id = any($1) and r.outcome = 'LeaseExpired'
            """,
            row => row.GetFieldValue<TimeSpan>(0),
            videos
        );

    private static bool SaysThatItsLeaseWasLost(string told) =>
        told.Contains("the lease was lost", StringComparison.Ordinal) || told.Contains("LeaseLost", StringComparison.Ordinal);
}
